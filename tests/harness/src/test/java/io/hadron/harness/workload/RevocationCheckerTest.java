package io.hadron.harness.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.harness.workload.RevocationChecker.Cut;
import io.hadron.harness.workload.TokenUse.Kind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Plants bugs for X5. The cut begins at 8 s, and the revocation lasts from 10 s to 11 s. */
class RevocationCheckerTest {
    private static final RevocationChecker WHOLE =
            new RevocationChecker(10_000_000, 11_000_000, null);
    private static final RevocationChecker CUT =
            new RevocationChecker(
                    10_000_000, 11_000_000, new Cut(2, 8_000_000, Duration.ofSeconds(20)));
    private static final TokenUse UNDER_WAY = use(Kind.NEW_CONNECTION, 0, 10_900, 11_200);
    private static final TokenUse STALE = use(Kind.TOPIC_MESSAGE, 2, 27_000, 27_100);

    private static TokenUse use(Kind kind, int node, long begunMs, long endedMs) {
        return new TokenUse(kind, node, begunMs * 1_000, endedMs * 1_000);
    }

    private static void assertFinds(RevocationChecker checker, String text, TokenUse... uses) {
        assertThat(checker.check(List.of(uses))).singleElement().asString().contains(text);
    }

    @Test
    void aCorrectClusterPassesAndIsMeasured() {
        assertThat(WHOLE.check(List.of(UNDER_WAY))).isEmpty();
        assertThat(CUT.check(List.of(UNDER_WAY, STALE))).isEmpty();
        assertThat(CUT.summary(List.of(UNDER_WAY, STALE)))
                .contains("1200 ms after the call", "19100 ms after the cut");
    }

    @Test
    void aNodeConfirmsAndGoesOnServing() {
        for (Kind kind : Kind.values()) {
            assertFinds(
                    WHOLE,
                    kind + " of the client of node-2 began 1 ms",
                    use(kind, 1, 11_001, 11_002));
        }
    }

    @Test
    void aSubscriptionGoesOnWithOldRecords() {
        assertFinds(WHOLE, "ended 5001 ms", use(Kind.DELIVERY, 0, 1_000, 15_001));
    }

    @Test
    void aNodeIgnoresMaxStale() {
        assertFinds(CUT, "21001 ms after the cut", use(Kind.NEW_CONNECTION, 2, 29_001, 29_002));
        assertFinds(CUT, "PUBLISH", use(Kind.PUBLISH, 0, 29_001, 29_002));
    }

    @Test
    void aCutExcusesNoOtherNode() {
        assertFinds(CUT, "node-1", STALE, use(Kind.TOPIC_MESSAGE, 0, 12_000, 12_001));
    }

    @Test
    void aCutWithoutEffectProvesNothing() {
        assertFinds(CUT, "no effect", UNDER_WAY);
    }
}
