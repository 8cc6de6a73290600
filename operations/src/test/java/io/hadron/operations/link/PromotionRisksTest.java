package io.hadron.operations.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.internal.admin.MirrorRow;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PromotionRisksTest {
    private static PromotionRisks risks(long end, long sourceEnd, String problem) {
        return new PromotionRisks(
                List.of(
                        new MirrorRow(
                                "a/s", 0, "eu", "b/s", "copying", end, sourceEnd, 0, 0, problem, 0,
                                List.of(), List.of())));
    }

    private static String loss(PromotionRisks risks) {
        assertThat(risks.isSafe("a/s")).isFalse();
        return risks.partitions().getLast().loss();
    }

    private static PromotionRisks afterwards(Long... sourceEnds) {
        PromotionRisks risks = risks(5, 5, "");
        risks.update(Map.of("b/s", List.of(sourceEnds)));
        return risks;
    }

    @Test
    void onlyAConfirmedEndWithFreshProgressIsSafe() {
        assertThat(afterwards(5L).isSafe("a/s")).isTrue();
        assertThat(afterwards(5L).isSafe("a/other")).isFalse();
        assertThat(risks(5, 5, "progress is old").isSafe("a/s")).isFalse();
        assertThat(loss(risks(-1, -1, ""))).startsWith("unknown");
        assertThat(loss(risks(5, -1, ""))).startsWith("all from offset 5 on");
    }

    @Test
    void aSourceThatChangesMeanwhileIsALoss() {
        assertThat(loss(afterwards(8L))).isEqualTo("offsets 5 to 7");
        assertThat(loss(afterwards(5L, 3L))).isEqualTo("offsets 0 to 2");
        assertThat(loss(afterwards(2L))).startsWith("all from offset 5 on");
        assertThat(loss(afterwards())).startsWith("all from offset 5 on");
    }
}
