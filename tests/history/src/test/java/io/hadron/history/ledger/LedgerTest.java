package io.hadron.history.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.history.ledger.Ledger.Answer;
import io.hadron.history.ledger.Ledger.Luck;
import io.hadron.history.ledger.Ledger.Standing;
import io.hadron.history.ledger.Ledger.Totals;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private static final Work CHARGE = Work.charge("a");
    private static final Work SHIP = Work.ship("a");
    private static final Work REFUND = Work.refund("a");

    private final Ledger ledger = new Ledger(work -> work.order().equals("poor"));

    private void perform(Work... works) {
        for (Work work : works) {
            ledger.call(work, work.order() + "/" + work.step(), Luck.ANSWERED);
        }
    }

    private List<Promise> broken(Standing standing) {
        return ledger.check(_ -> standing).stream().map(Breach::promise).toList();
    }

    @Test
    void aLostAnswerHasItsEffectAndTheRepeatHasNone() {
        assertThat(ledger.call(CHARGE, "k", Luck.ANSWER_LOST)).isEqualTo(Answer.UNKNOWN);
        assertThat(ledger.lookUp("k")).isTrue();
        assertThat(ledger.call(CHARGE, "k", Luck.ANSWERED)).isEqualTo(Answer.DONE);
        assertThat(ledger.totals()).isEqualTo(new Totals(1, 1, 0, 0, 1));
    }

    @Test
    void aLookUpBlocksALateCall() {
        assertThat(ledger.call(CHARGE, "k", Luck.CALL_LOST)).isEqualTo(Answer.UNKNOWN);
        assertThat(ledger.lookUp("k")).isFalse();
        assertThat(ledger.call(CHARGE, "k", Luck.ANSWERED)).isEqualTo(Answer.DECLINED);
        assertThat(ledger.totals().charges()).isZero();
    }

    @Test
    void callsOfManyThreadsCountOnce() {
        IntStream.range(0, 4000).parallel().forEach(i -> perform(Work.charge("o" + i % 1000)));
        assertThat(ledger.totals()).isEqualTo(new Totals(1000, 1000, 0, 0, 3000));
    }

    @Test
    void aSharedKeyBreaksW1() {
        ledger.call(CHARGE, "k", Luck.ANSWERED);
        ledger.call(Work.charge("b"), "k", Luck.ANSWERED);
        assertThat(broken(Standing.OPEN)).containsExactly(Promise.W1);
    }

    @Test
    void aSecondKeyBreaksW2AndChargesTwice() {
        ledger.call(CHARGE, "k", Luck.ANSWER_LOST);
        ledger.call(CHARGE, "l", Luck.ANSWERED);
        assertThat(broken(Standing.OPEN)).containsExactly(Promise.W2, Promise.W3);
    }

    @Test
    void aChargeMustBeSettledOnceOrBeVisible() {
        perform(CHARGE);
        assertThat(broken(Standing.OPEN)).isEmpty();
        assertThat(broken(Standing.PARKED)).isEmpty();
        assertThat(broken(Standing.ENDED)).containsExactly(Promise.W3);
        perform(REFUND);
        assertThat(broken(Standing.ENDED)).isEmpty();
        perform(SHIP);
        assertThat(broken(Standing.PARKED)).containsExactly(Promise.W3);
    }

    @Test
    void aRefundBeforeTheChargeSettlesNothing() {
        perform(REFUND, CHARGE);
        assertThat(broken(Standing.ENDED)).containsExactly(Promise.W3);
    }

    @Test
    void anOrderWithoutTroubleMustBeShipped() {
        ledger.placed("poor");
        ledger.placed("b");
        perform(Work.charge("poor"), Work.charge("b"), Work.ship("b"));
        assertThat(broken(Standing.ENDED)).isEmpty();
        ledger.placed("a");
        perform(CHARGE, REFUND);
        assertThat(broken(Standing.ENDED)).containsExactly(Promise.W4);
        ledger.excuse("a", "cancelled");
        assertThat(broken(Standing.ENDED)).isEmpty();
    }

    @Test
    void aPlacedOrderMustBeginWhateverItsExcuse() {
        ledger.placed("a");
        ledger.excuse("a", "has short time limits");
        ledger.excuse("unacknowledged", "has short time limits");
        assertThat(ledger.checkStarts("a"::equals)).isEmpty();
        assertThat(ledger.checkStarts(_ -> false))
                .containsExactly(new Breach(Promise.W7, "a", "was placed, but never began"));
    }

    @Test
    void anOutputHasTheKeyOfItsOrder() {
        ledger.published("a", "charge", "a");
        assertThat(broken(Standing.OPEN)).isEmpty();
        ledger.published("a", "charge", "");
        ledger.published("a", "ship", "b");
        assertThat(broken(Standing.OPEN)).containsExactly(Promise.W8, Promise.W8);
    }

    @Test
    void eachCountedAttemptNeedsAMishap() {
        ledger.call(SHIP, "k", Luck.CALL_LOST);
        ledger.givenUp(SHIP, 2);
        assertThat(broken(Standing.PARKED)).containsExactly(Promise.W4);
        ledger.mishap(SHIP, "lost its worker");
        assertThat(broken(Standing.PARKED)).isEmpty();
    }

    @Test
    void anEventEndsExactlyOneWait() {
        ledger.acknowledged("a", "approved", "e");
        ledger.missed("a", "approved");
        assertThat(broken(Standing.OPEN)).containsExactly(Promise.W5);
        ledger.received("a", "first", "e", "a");
        ledger.received("a", "first", "e", "a");
        assertThat(broken(Standing.OPEN)).isEmpty();
        ledger.received("a", "second", "e", "a");
        assertThat(broken(Standing.OPEN)).containsExactly(Promise.W5);
    }

    @Test
    void aWaitTakesOneEventOfItsOwnOrder() {
        ledger.received("a", "first", "e", "b");
        assertThat(broken(Standing.OPEN)).containsExactly(Promise.W5);
        ledger.received("a", "first", "f", "a");
        assertThat(broken(Standing.OPEN)).containsExactly(Promise.W5, Promise.W5);
    }
}
