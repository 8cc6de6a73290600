package io.hadron.core.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import java.util.List;
import java.util.Map;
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
