package io.hadron.server.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.CompletedRequest;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.SourceFile;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.server.node.StartedNodes;
import io.hadron.server.peer.PeerVersions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChangeEventsTest {
    private static final NodeId NODE = new NodeId(1);

    private MetadataState state = StartedNodes.of(List.of(NODE));
    private final List<SystemRecord> stream = new ArrayList<>();

    private void run(MetadataCommand command) {
        var step = MetadataMachine.apply(state, state.version() + 1, command);
        assertThat(step.outcome()).isNotInstanceOf(MetadataOutcome.Rejected.class);
        state = step.state();
    }

    private void upgrade() {
        run(
                new MetadataCommand.NodeStarted(
                        new UUID(1, 1),
                        NODE,
                        new NodeProfile(
                                "localhost:7401", "", "", new TreeMap<>(), PeerVersions.of("test")),
                        new UUID(2, 1),
                        2,
                        1,
                        true,
                        false,
                        1));
        run(new MetadataCommand.RaiseLevel(state.clusterId(), FeatureLevel.NEWEST, 1));
    }

    private void create(List<String> names) {
        List<DesiredObject> objects = new ArrayList<>();
        names.forEach(name ->
                objects.add(
                        new DesiredObject(
                                name, Labels.NONE, NamespaceSpec.UNLIMITED, Origin.NONE)));
        run(
                MetadataCommand.ApplyChangeSet.of(
                        ChangeSet.apply("r" + state.version(), objects, ChangeSet.Options.NONE),
                        1_000));
    }

    private void fillTheTableWithRepetitions(String name) {
        for (int i = 0; i < CompletedRequest.MAX_REMEMBERED; i++) {
            create(List.of(name));
        }
    }

    /** As a new leader does, starts from nothing but the last record. */
    private boolean writeBatch() {
        EventPosition last =
                stream.isEmpty()
                        ? EventPosition.START
                        : EventPosition.parse(header(stream.getLast(), EventPosition.HEADER));
        return stream.addAll(new ChangeEvents(state, "/test", 5_000).after(last));
    }

    private List<String> written() {
        for (int batches = 0; writeBatch(); batches++) {
            assertThat(batches).isLessThan(100);
        }
        assertThat(stream).map(record -> header(record, "ce_id")).doesNotHaveDuplicates();
        return stream.stream()
                .map(record ->
                        header(record, "ce_type").endsWith(".gap")
                                ? "gap"
                                : header(record, "ce_subject").replace("Namespace/", ""))
                .toList();
    }

    private static String header(SystemRecord record, String name) {
        RecordHeader found =
                record.headers().stream()
                        .filter(header -> header.key().equals(name))
                        .findFirst()
                        .orElseThrow();
        return new String(found.value(), StandardCharsets.UTF_8);
    }

    private static List<String> many() {
        return IntStream.range(1_000, 1_300).mapToObj(i -> "n" + i).toList();
    }

    @Test
    void aLargeChangeSetContinuesInTheMiddle() {
        upgrade();
        create(many());
        writeBatch();
        assertThat(stream).hasSizeBetween(1, 299);
        assertThat(written()).isEqualTo(many());
    }

    @Test
    void theForgottenRestOfAChangeSetIsAGap() {
        upgrade();
        create(many());
        writeBatch();
        fillTheTableWithRepetitions("n1000");
        assertThat(written()).endsWith("gap").containsOnlyOnce("gap");
    }

    @Test
    void onlyAForgottenChangeIsAGap() {
        upgrade();
        create(List.of("a"));
        assertThat(written()).containsExactly("a");
        fillTheTableWithRepetitions("a");
        create(List.of("a", "b"));
        assertThat(written()).containsExactly("a", "b");
        create(List.of("missed"));
        fillTheTableWithRepetitions("a");
        create(List.of("c"));
        assertThat(written()).containsExactly("a", "b", "gap", "c");
    }

    @Test
    void aChangeThatABusyNamespaceLosesEarlyIsAGap() {
        upgrade();
        String yaml = "{kind: Namespace, metadata: {name: quiet}}";
        for (String document :
                List.of(yaml, "{kind: Stream, metadata: {namespace: quiet, name: s}}")) {
            run(
                    MetadataCommand.ApplyChangeSet.of(
                            ChangeSet.apply(
                                    "r" + state.version(),
                                    DdlParser.parse(List.of(new SourceFile("test", document)))
                                            .documents(),
                                    ChangeSet.Options.NONE),
                            1_000));
        }
        create(List.of("busy"));
        fillTheTableWithRepetitions("busy");
        create(List.of("later"));

        assertThat(written()).containsExactly("gap", "Stream/quiet/s", "gap", "later");
    }

    @Test
    void theHistoryOfAnOlderLevelBeginsWithAGap() {
        create(List.of("old"));
        upgrade();
        create(List.of("new"));
        assertThat(written()).containsExactly("gap", "old", "new");
    }

    @Test
    void versionsThatARecoveryUsesAgainAreNotSkipped() {
        upgrade();
        MetadataState survivor = state;
        List.of("a", "b", "c").forEach(name -> create(List.of(name)));
        assertThat(written()).hasSize(3);
        state = survivor;
        assertThat(written()).as("a leader whose metadata are behind waits").hasSize(3);
        run(new MetadataCommand.ForceController(NODE, List.of(new NodeId(2)), "", 2_000));
        create(List.of("d"));
        assertThat(written()).containsExactly("a", "b", "c", "gap", "d");
    }
}
