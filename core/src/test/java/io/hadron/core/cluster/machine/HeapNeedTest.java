package io.hadron.core.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.placement.HeapRoom;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.EventRules;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapNeedTest {
    private static final long MIB = 1L << 20;

    private final ClusterRig rig = new ClusterRig();

    private void join(long heapMib) {
        rig.join(Map.of(NodeProfile.HEAP, Long.toString(heapMib * MIB)));
    }

    private List<Problem> refusals(int partitions, int replicas) {
        return HeapNeed.refusals(
                rig.scene.state,
                Wishes.apply("more", ClusterRig.wish("more", partitions, replicas)));
    }

    @Test
    void aNodeThatLacksHeapIsNamedWithWhatWouldDo() {
        join(256);
        join(256);
        join(64);
        assertThat(refusals(9_000, 1)).isEmpty();
        assertThat(refusals(9_000, 3))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.code()).isEqualTo(ProblemCode.LIMIT_EXCEEDED);
                    assertThat(problem.message()).startsWith("node 3 has a heap of 64 MiB");
                    assertThat(problem.advice()).contains("-Xmx128m", " more fit");
                });
    }

    /** What is said to fit does. */
    @Test
    void theNumberThatFitsIsRight() {
        join(64);
        String advice = refusals(9_000, 1).getFirst().advice();
        int fit = Integer.parseInt(advice.replaceAll(".* ([0-9]+) more fit.*", "$1"));
        assertThat(refusals(fit, 1)).isEmpty();
        assertThat(refusals(fit + 20, 1)).isNotEmpty();
    }

    @Test
    void aPipelineCountsOnEveryPartitionOfItsInput() {
        join(64);
        rig.scene.run(new MetadataCommand.RaiseLevel(Wishes.CLUSTER, FeatureLevel.NEWEST, 0));
        rig.stream("narrow", 1, 1);
        rig.stream("wide", 500, 1);

        HeapNeed.Trial narrow = HeapNeed.trial(rig.scene.state, pipelines("narrow", 2));
        assertThat(narrow.refusals()).isEmpty();
        assertThat(narrow.large()).isTrue();
        assertThat(HeapNeed.refusals(rig.scene.state, pipelines("wide", 1)))
                .singleElement()
                .asString()
                .contains("consumer groups and pipelines");
    }

    @Test
    void aChangeSetIsRefusedBeforeItsTrialFillsTheHeap() {
        join(64);
        rig.stream("s", 1, 1);
        assertThat(HeapNeed.refusals(rig.scene.state, pipelines("s", 50)))
                .singleElement()
                .asString()
                .contains("one change set may take a quarter");
    }

    @Test
    void onlyNewBranchesAreRefusedAtTheirLimit() {
        join(1);
        for (int i = 0; i < 63; i++) {
            rig.scene.applied(deployment("b" + i, 1));
        }
        assertThat(HeapNeed.refusals(rig.scene.state, deployment("last", 1))).isEmpty();
        rig.scene.applied(deployment("last", 1));

        assertThat(HeapNeed.refusals(rig.scene.state, deployment("more", 1)))
                .singleElement()
                .asString()
                .contains("the names of 64 branches");
        assertThat(HeapNeed.refusals(rig.scene.state, deployment("last", 2))).isEmpty();
    }

    private static MetadataCommand deployment(String branch, long revision) {
        return Wishes.apply("", ChangeSet.Options.NONE.managedBy(new Managed(branch, revision)));
    }

    @Test
    void aDrainNeedsANodeWithRoomForThePipelines() {
        join(1024);
        rig.scene.run(new MetadataCommand.RaiseLevel(Wishes.CLUSTER, FeatureLevel.NEWEST, 0));
        rig.stream("wide", 500, 1);
        rig.settle();
        join(48);
        assertThat(HeapRoom.shortage(rig.scene.state, Map.of(), ClusterRig.node(1))).isNull();

        rig.scene.applied(pipelines("wide", 1));
        rig.settle();
        assertThat(HeapRoom.shortage(rig.scene.state, Map.of(), ClusterRig.node(1)))
                .contains("default/wide/");
    }

    private static MetadataCommand pipelines(String input, int count) {
        List<StageSpec> stages =
                IntStream.range(0, PipelineSpec.MAX_STAGES)
                        .mapToObj(i ->
                                new StageSpec(
                                        "s" + i,
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        StageSpec.DEFAULT_TIMEOUT,
                                        StageSpec.DEFAULT_ATTEMPTS,
                                        new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1)),
                                        null,
                                        null,
                                        List.of(),
                                        List.of(),
                                        false))
                        .toList();
        var spec =
                new PipelineSpec(
                        new ObjectName(input),
                        List.of(),
                        1,
                        Ordering.NONE,
                        new StartPosition.First(),
                        1,
                        null,
                        stages,
                        false,
                        EventRules.NONE);
        return Wishes.apply(
                "",
                IntStream.range(0, count)
                        .mapToObj(i ->
                                new DesiredObject(
                                        QualifiedName.parse("p" + i),
                                        Labels.NONE,
                                        spec,
                                        Origin.NONE))
                        .toArray(DesiredObject[]::new));
    }

    /** Nodes of the first release do not tell their heap. */
    @Test
    void nodesThatDoNotTellTheirHeapPass() {
        rig.join(2);
        assertThat(refusals(9_000, 2)).isEmpty();
    }

    @Test
    void consumerGroupsCountAndDeletionsPass() {
        join(64);
        rig.stream("live", 5_000, 1);
        var group = Wishes.apply("group", Wishes.group("readers", "live"));
        assertThat(HeapNeed.refusals(rig.scene.state, group)).hasSize(1);
        assertThat(HeapNeed.refusals(rig.scene.state, Wishes.apply("none"))).isEmpty();
    }
}
