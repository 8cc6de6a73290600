package io.hadron.harness.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.harness.workload.MirrorChecker.Placed;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Plants each defect that F105 must find. */
class MirrorCheckerTest {
    private static final Placed A = new Placed(0, 1, 0, "a");
    private static final Placed B = new Placed(0, 3, 0, "b");
    private static final List<Placed> BOTH = List.of(A, B);

    @Test
    void onlyRecordsBeyondTheEndMayBeMissing() {
        assertThat(MirrorChecker.records(BOTH, List.of(A), List.of(3L))).isEmpty();
        assertThat(MirrorChecker.records(BOTH, List.of(A), List.of(4L))).hasSize(1);
    }

    @Test
    void findsAMovedAndARolledBackRecord() {
        assertThat(MirrorChecker.records(BOTH, List.of(A, new Placed(0, 2, 0, "b")), List.of(4L)))
                .hasSize(2);
        assertThat(MirrorChecker.records(List.of(A), BOTH, List.of(4L))).hasSize(1);
    }

    @Test
    void findsASkipAndARepeat() {
        assertThat(MirrorChecker.skips(BOTH, Set.of(B), Set.of(A))).isEmpty();
        assertThat(MirrorChecker.skips(BOTH, Set.of(B), Set.of(B))).hasSize(1);
        assertThat(MirrorChecker.repeats(Set.of(B), Set.of(A))).isEmpty();
        assertThat(MirrorChecker.repeats(Set.of(B), Set.of(B))).hasSize(1);
    }
}
