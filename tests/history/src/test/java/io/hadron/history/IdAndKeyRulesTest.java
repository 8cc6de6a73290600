package io.hadron.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.history.Observation.FinalIds;
import io.hadron.history.Observation.IdConfirmed;
import io.hadron.history.Observation.IdTooOld;
import io.hadron.history.Observation.Identified;
import io.hadron.history.Observation.Indexed;
import io.hadron.history.Observation.KeyAcked;
import io.hadron.history.Observation.KeyDelivered;
import io.hadron.history.Observation.KeyRecovers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each rule finds the defect that it is there for. */
class IdAndKeyRulesTest {
    private static final Identified FIVE = new Identified("5", "a", 1, false);
    private static final Identified SIX = new Identified("6", "b", 2, false);
    private static final FinalIds END = new FinalIds(List.of(FIVE, SIX), Set.of("5", "6"));

    private static List<Rule> broken(Observation... seen) {
        History history = new History();
        List.of(seen).forEach(history::add);
        return new HistoryChecker(0)
                .check(history).stream().map(Violation::rule).distinct().toList();
    }

    private static KeyDelivered out(long offset, long turn) {
        return new KeyDelivered("a", offset, turn, false, 0);
    }

    @Test
    void aGoodHistoryPasses() {
        assertThat(
                        broken(
                                new IdConfirmed("5", 1, false),
                                new IdConfirmed("5", 1, true),
                                out(1, 1),
                                out(1, 2),
                                new KeyAcked(1),
                                out(3, 3),
                                new KeyAcked(2),
                                new KeyRecovers("a"),
                                END,
                                new Indexed("1", Map.of("5", 1L, "7", -1L))))
                .isEmpty();
    }

    @Test
    void anIdIsStoredTwice() {
        Identified again = new Identified("5", "a", 3, false);
        assertThat(broken(new FinalIds(List.of(FIVE, again), Set.of())))
                .containsExactly(Rule.O1_ONE_RECORD);
        assertThat(
                        broken(
                                new FinalIds(
                                        List.of(new Identified("5", "a", 1, true), again),
                                        Set.of())))
                .containsExactly(Rule.O6_LOUD_HORIZON);
    }

    @Test
    void aReceiptLies() {
        assertThat(broken(new IdConfirmed("5", 2, false), END))
                .containsExactly(Rule.O2_TRUE_RECEIPT);
        assertThat(broken(new IdConfirmed("7", 3, true), END))
                .containsExactly(Rule.O4_TRUE_DUPLICATE);
    }

    @Test
    void aLateIdIsDroppedOrRefused() {
        FinalIds withoutFive = new FinalIds(List.of(SIX), END.sent());
        assertThat(broken(withoutFive)).containsExactly(Rule.O3_EXACT_SET);
        assertThat(broken(new IdTooOld("5"), withoutFive)).containsExactly(Rule.O6_LOUD_HORIZON);
    }

    @Test
    void anIndexDiffersFromTheLog() {
        assertThat(broken(END, new Indexed("1", Map.of("5", -1L))))
                .containsExactly(Rule.O5_INDEX_FOLLOWS_LOG);
        assertThat(broken(END, new Indexed("1", Map.of("7", 3L))))
                .containsExactly(Rule.O5_INDEX_FOLLOWS_LOG);
    }

    @Test
    void aKeyLosesItsOrder() {
        assertThat(broken(out(1, 1), out(3, 2), new KeyAcked(1)))
                .containsExactly(Rule.K1_KEY_ORDER);
        assertThat(broken(out(3, 1), new KeyAcked(3), out(1, 2)))
                .containsExactly(Rule.K1_KEY_ORDER);
    }

    @Test
    void aFailingKeyHoldsUpAnother() {
        assertThat(broken(new KeyRecovers("a"), new KeyAcked(2), END))
                .containsExactly(Rule.K2_KEYS_APART);
    }

    @Test
    void aDelayEndsEarly() {
        assertThat(broken(new KeyDelivered("a", 1, 1, true, 1))).containsExactly(Rule.K3_DELAY);
    }
}
