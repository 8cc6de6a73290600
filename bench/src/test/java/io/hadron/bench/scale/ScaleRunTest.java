package io.hadron.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.bench.compare.Findings;
import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScaleRunTest {
    private static final NodeId FIRST = new NodeId(1);
    private final Findings findings =
            new Findings(new PrintStream(OutputStream.nullOutputStream()));

    private static Sizes sizes(int nodes, int partitions) {
        Sizes sizes = new Sizes();
        sizes.nodes = nodes;
        sizes.partitions = partitions;
        sizes.rackSize = 2;
        sizes.streamSize = 10;
        sizes.leaders = 50;
        return sizes;
    }

    @Test
    void allLossesAreDecidedCorrectly() throws Exception {
        Sizes sizes = sizes(12, 240);
        sizes.groups = true;
        new ScaleRun(sizes, findings).play();

        assertThat(findings.summary().problems()).isEmpty();
        assertThat(figure("node: lost leaders")).isEqualTo(20);
        assertThat(figure("busy node: lost leaders")).isEqualTo(50);
        assertThat(figure("rack: lost leaders")).isEqualTo(40);
    }

    @Test
    void theBytesOfALossFollowItsLeadersAndNotTheCluster() {
        for (int nodes : List.of(12, 120)) {
            new Loss(
                            new Section(findings, "n" + nodes),
                            LargeCluster.of(sizes(nodes, 10 * nodes)),
                            List.of(FIRST))
                    .play();
        }

        for (String bytes :
                List.of("commands to one node, kB", "stored by one node, kB", "these pushes, kB")) {
            assertThat(figure("n120: " + bytes))
                    .as(bytes)
                    .isPositive()
                    .isLessThan(1.5 * figure("n12: " + bytes));
        }
    }

    @Test
    void aLossThatNobodyHandledIsAProblem() {
        MetadataState state = LargeCluster.of(sizes(6, 30));
        new Loss(new Section(findings, "node"), state, List.of(FIRST)).check(new Follower(state));

        assertThat(findings.summary().problems())
                .hasSize(2)
                .first()
                .asString()
                .startsWith("node: 5 control groups have a wrong leader");
    }

    @Test
    void streamsArePlacedAsTheMachineWouldPlaceThem() {
        Sizes sizes = sizes(14, 75);
        MetadataState made = LargeCluster.of(sizes);
        MetadataState applied = LargeCluster.withoutStreams(sizes);
        for (StreamInfo stream : made.streams()) {
            var document =
                    new DesiredObject(stream.name(), Labels.NONE, stream.spec(), Origin.NONE);
            applied =
                    LargeCluster.apply(
                            applied,
                            ApplyChangeSet.of(
                                    ChangeSet.apply("", List.of(document), ChangeSet.Options.NONE),
                                    0));
        }

        assertThat(applied.controlGroups().stream().map(ControlGroup::established))
                .containsExactlyElementsOf(made.controlGroups());
    }

    private double figure(String name) {
        return findings.summary().figures().stream()
                .filter(figure -> figure.name().equals(name))
                .findAny()
                .orElseThrow()
                .median();
    }
}
