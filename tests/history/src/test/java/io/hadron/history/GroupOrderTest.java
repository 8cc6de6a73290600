package io.hadron.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.history.Observation.Message;
import io.hadron.history.Observation.Ordered;
import io.hadron.history.Observation.SettleKind;
import io.hadron.history.Observation.Settled;
import io.hadron.history.Observation.Sought;
import io.hadron.history.Observation.Token;
import java.util.List;
import org.junit.jupiter.api.Test;

/** C6: what a group with one message on its way promises. */
class GroupOrderTest {
    private static final Ordered ORDERED = new Ordered("g");

    private static Settled ack(long offset, long from, long to, Outcome outcome) {
        return new Settled(
                new Message("g", "p", offset),
                new Token(1, 1, offset),
                SettleKind.ACK,
                0,
                new Span(from, to),
                outcome);
    }

    private static Settled ack(long offset, long from, long to) {
        return ack(offset, from, to, Outcome.OK);
    }

    private static List<Rule> brokenBy(Observation... observations) {
        History history = new History();
        List.of(observations).forEach(history::add);
        return new HistoryChecker(Tolerance.NONE)
                .check(history).stream().map(Violation::rule).toList();
    }

    @Test
    void acksInOrderOrAtTheSameTimeAreGood() {
        assertThat(brokenBy(ORDERED, ack(1, 0, 5), ack(2, 6, 9), ack(4, 10, 20), ack(3, 20, 30)))
                .isEmpty();
    }

    @Test
    void anAckThatBeginsWhenALaterOneIsDoneIsNot() {
        assertThat(brokenBy(ORDERED, ack(2, 6, 9), ack(1, 10, 12), ack(3, 13, 14)))
                .containsExactly(Rule.C6_ORDER);
    }

    @Test
    void nothingIsSaidWithoutThePromiseOrAConfirmationOrAfterASeek() {
        assertThat(brokenBy(ack(2, 6, 9), ack(1, 10, 12))).isEmpty();
        assertThat(brokenBy(ORDERED, ack(2, 6, 9), ack(1, 10, 12, Outcome.FAIL))).isEmpty();
        assertThat(
                        brokenBy(
                                ORDERED,
                                new Sought("g", "p", new Span(0, 1)),
                                ack(2, 6, 9),
                                ack(1, 10, 12)))
                .isEmpty();
    }
}
