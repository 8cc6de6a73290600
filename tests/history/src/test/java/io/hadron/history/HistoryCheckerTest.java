package io.hadron.history;

import static io.hadron.history.GoodHistory.G;
import static io.hadron.history.GoodHistory.P;
import static io.hadron.history.GoodHistory.good;
import static io.hadron.history.GoodHistory.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.history.Observation.DeadLetter;
import io.hadron.history.Observation.Delivered;
import io.hadron.history.Observation.FinalGroup;
import io.hadron.history.Observation.FinalPartition;
import io.hadron.history.Observation.FinalRecord;
import io.hadron.history.Observation.Message;
import io.hadron.history.Observation.Produced;
import io.hadron.history.Observation.Read;
import io.hadron.history.Observation.Sender;
import io.hadron.history.Observation.SettleKind;
import io.hadron.history.Observation.Settled;
import io.hadron.history.Observation.Token;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A good history is green; each planted defect turns the rule red that forbids it. */
class HistoryCheckerTest {

    private static List<Rule> broken(List<Observation> observations, Tolerance tolerance) {
        var history = new History();
        observations.forEach(history::add);
        return new HistoryChecker(tolerance)
                .check(history).stream().map(Violation::rule).distinct().toList();
    }

    private static List<Rule> brokenBy(Consumer<List<Observation>> defect) {
        return brokenBy(defect, Tolerance.NONE);
    }

    private static List<Rule> brokenBy(Consumer<List<Observation>> defect, Tolerance tolerance) {
        var observations = good();
        defect.accept(observations);
        return broken(observations, tolerance);
    }

    private static Consumer<List<Observation>> finalRecords(Consumer<List<FinalRecord>> change) {
        return all ->
                all.replaceAll(o -> {
                    if (!(o instanceof FinalPartition p)) {
                        return o;
                    }
                    var records = new ArrayList<>(p.records());
                    change.accept(records);
                    return new FinalPartition(p.partition(), p.lowMark(), records);
                });
    }

    private static Consumer<List<Observation>> finalGroup(UnaryOperator<FinalGroup> change) {
        return all -> all.replaceAll(o -> o instanceof FinalGroup g ? change.apply(g) : o);
    }

    @Test
    void aGoodHistoryBreaksNothing() {
        assertThat(brokenBy(all -> {})).isEmpty();
    }

    @Test
    void theOrderOfRecordingProducersDoesNotMatter() {
        var observations = good();
        var produced =
                new ArrayList<>(observations.stream().filter(Produced.class::isInstance).toList());
        observations.removeAll(produced);
        Collections.shuffle(produced, new Random(9));
        observations.addAll(produced);
        assertThat(broken(observations, Tolerance.NONE)).isEmpty();
    }

    @Test
    void aDroppedRecord() {
        assertThat(brokenBy(finalRecords(r -> r.remove(11)))).contains(Rule.P1_NO_LOSS);
    }

    @Test
    void aRecordBelowTheLowMarkIsNotLost() {
        var rules =
                brokenBy(all ->
                        all.replaceAll(o ->
                                o instanceof FinalPartition p
                                        ? new FinalPartition(
                                                P, 9, p.records().subList(4, p.records().size()))
                                        : o));
        assertThat(rules).isEmpty();
    }

    /** v9 has no receipt: it may be lost, and a control batch may take its offset. */
    @Test
    void aDroppedUnknownIsFineUnlessItWasRead() {
        Consumer<List<Observation>> dropped = finalRecords(r -> r.remove(9));
        assertThat(brokenBy(dropped)).containsExactly(Rule.P4_STABILITY);
        assertThat(
                        brokenBy(all -> {
                            dropped.accept(all);
                            all.removeIf(o -> o instanceof Read r && r.value().equals("v9"));
                        }))
                .isEmpty();
    }

    @Test
    void twoOffsetsSwapped() {
        assertThat(
                        brokenBy(
                                finalRecords(r -> {
                                    var a = r.get(20);
                                    var b = r.get(22);
                                    r.set(20, new FinalRecord(a.offset(), 1, b.value()));
                                    r.set(22, new FinalRecord(b.offset(), 1, a.value()));
                                })))
                .contains(Rule.P1_NO_LOSS, Rule.P2_AGREEMENT, Rule.P7_IDEMPOTENCE);
    }

    @Test
    void anotherTermForTheSameRecord() {
        assertThat(brokenBy(finalRecords(r -> r.set(3, new FinalRecord(7, 2, "v3")))))
                .contains(Rule.P2_AGREEMENT);
    }

    @Test
    void aDuplicate() {
        assertThat(brokenBy(finalRecords(r -> r.add(new FinalRecord(500, 1, "v9")))))
                .contains(Rule.P7_IDEMPOTENCE);
    }

    @Test
    void aRetryWithANewOffset() {
        var rules =
                brokenBy(all ->
                        all.add(
                                new Produced(
                                        new Sender("c1", 1, 3),
                                        P,
                                        "v3",
                                        false,
                                        new Span(0, 500),
                                        Outcome.OK,
                                        90)));
        assertThat(rules).contains(Rule.P7_IDEMPOTENCE);
    }

    @Test
    void anInventedValueAndARefusedOne() {
        assertThat(brokenBy(finalRecords(r -> r.add(new FinalRecord(500, 1, "x")))))
                .contains(Rule.P3_NO_INVENTION);
        assertThat(brokenBy(finalRecords(r -> r.add(new FinalRecord(500, 1, "refused")))))
                .contains(Rule.P3_NO_INVENTION);
        assertThat(brokenBy(finalRecords(r -> r.add(new FinalRecord(500, 1, "lost")))))
                .doesNotContain(Rule.P3_NO_INVENTION);
    }

    @Test
    void anOffsetBelowThatOfAnEarlierReceipt() {
        var rules =
                brokenBy(all -> {
                    all.add(
                            new Produced(
                                    new Sender("c9", 1, 0),
                                    P,
                                    "late",
                                    false,
                                    new Span(900, 910),
                                    Outcome.OK,
                                    4));
                    finalRecords(r -> r.add(new FinalRecord(4, 1, "late"))).accept(all);
                    all.add(new Read("r2", 1, P, 4, 1, "late"));
                });
        assertThat(rules).contains(Rule.P5_ORDER);
    }

    @Test
    void aSessionOutOfOrder() {
        var rules =
                brokenBy(all -> {
                    all.add(
                            new Produced(
                                    new Sender("c9", 1, 1),
                                    P,
                                    "n1",
                                    false,
                                    new Span(400, 999),
                                    Outcome.OK,
                                    101));
                    all.add(
                            new Produced(
                                    new Sender("c9", 1, 0),
                                    P,
                                    "n0",
                                    false,
                                    new Span(400, 999),
                                    Outcome.OK,
                                    103));
                    finalRecords(r ->
                                    r.addAll(
                                            List.of(
                                                    new FinalRecord(101, 1, "n1"),
                                                    new FinalRecord(103, 1, "n0"))))
                            .accept(all);
                });
        assertThat(rules).containsExactly(Rule.P5_ORDER);
    }

    @Test
    void aReaderThatMissesOneOrMeetsItTwice() {
        assertThat(
                        brokenBy(all ->
                                all.removeIf(o -> o instanceof Read r && r.value().equals("v12"))))
                .containsExactly(Rule.P6_NO_HIDDEN_HOLE);
        assertThat(brokenBy(all -> all.add(new Read("r", 1, P, 1, 1, "v0"))))
                .containsExactly(Rule.P6_NO_HIDDEN_HOLE);
        assertThat(brokenBy(all -> all.add(new Read("r", 2, P, 1, 1, "v0")))).isEmpty();
    }

    @Test
    void anAckThatIsForgotten() {
        assertThat(
                        brokenBy(
                                finalGroup(g ->
                                        new FinalGroup(
                                                G,
                                                P,
                                                g.head(),
                                                new TreeSet<>(List.of(5L, 21L)),
                                                2,
                                                g.deadLetters()))))
                .containsExactly(Rule.C3_DURABLE_ACK);
        assertThat(
                        brokenBy(
                                finalGroup(g ->
                                        new FinalGroup(
                                                G, P, 60, g.outstanding(), 2, g.deadLetters()))))
                .containsExactly(Rule.C3_DURABLE_ACK);
    }

    @Test
    void aMessageThatVanishes() {
        assertThat(
                        brokenBy(
                                finalGroup(g ->
                                        new FinalGroup(
                                                G,
                                                P,
                                                g.head(),
                                                new TreeSet<>(),
                                                2,
                                                g.deadLetters()))))
                .containsExactly(Rule.C1_NO_VANISHING);
        assertThat(
                        brokenBy(
                                finalGroup(g ->
                                        new FinalGroup(
                                                G,
                                                P,
                                                g.head() + 2,
                                                g.outstanding(),
                                                2,
                                                g.deadLetters()))))
                .containsExactly(Rule.C1_NO_VANISHING);
    }

    /** The message at 21 is acked from 125 to 128; neither clocks nor tolerance matter to that. */
    @Test
    void aDeliveryAfterAnAck() {
        var tolerant = new Tolerance(5_000, 5_000, 5_000);
        for (long start : List.of(126L, 900L)) {
            for (long term : List.of(1L, 2L)) {
                assertThat(brokenBy(delivered(21, token("b10", term), start, 1_900), tolerant))
                        .as("at %d in term %d", start, term)
                        .containsExactly(Rule.C2_ACK_IS_FINAL);
            }
        }
    }

    @Test
    void anEarlierDeliveryThatReachesItsMemberAfterAnAck() {
        assertThat(brokenBy(delivered(21, token("A10", 1), 900, 100))).isEmpty();
    }

    private static Consumer<List<Observation>> delivered(
            long offset, Token token, long start, long deadline) {
        var message = new Message(G, P, offset);
        return all -> all.add(new Delivered(message, "m2", token, 2, start, deadline));
    }

    /** The message at 5 is in the hands of another member until 1100. */
    @Test
    void twoHolders() {
        var second = delivered(5, token("c2", 1), 300, 1_300);
        assertThat(brokenBy(second)).containsExactly(Rule.C4_ONE_HOLDER);
        assertThat(brokenBy(second, new Tolerance(799, 0, 0))).containsExactly(Rule.C4_ONE_HOLDER);
        assertThat(brokenBy(second, new Tolerance(800, 0, 0))).isEmpty();
        assertThat(brokenBy(delivered(5, token("c2", 2), 300, 1_300)))
                .as("in another term")
                .isEmpty();
    }

    @Test
    void deadLetters() {
        assertThat(
                        brokenBy(
                                finalGroup(g ->
                                        new FinalGroup(
                                                G,
                                                P,
                                                g.head(),
                                                g.outstanding(),
                                                2,
                                                List.of(
                                                        new DeadLetter(7, 2),
                                                        new DeadLetter(7, 2))))))
                .containsExactly(Rule.C5_DEAD_LETTERS);
        assertThat(
                        brokenBy(
                                finalGroup(g ->
                                        new FinalGroup(
                                                G,
                                                P,
                                                g.head(),
                                                g.outstanding(),
                                                2,
                                                List.of(
                                                        new DeadLetter(7, 2),
                                                        new DeadLetter(21, 1))))))
                .containsExactly(Rule.C5_DEAD_LETTERS);
        assertThat(
                        brokenBy(
                                finalGroup(g ->
                                        new FinalGroup(
                                                G,
                                                P,
                                                g.head(),
                                                g.outstanding(),
                                                1,
                                                g.deadLetters()))))
                .containsExactly(Rule.C5_DEAD_LETTERS);
        assertThat(
                        brokenBy(
                                finalGroup(g ->
                                        new FinalGroup(
                                                G, P, g.head(), g.outstanding(), 2, List.of()))))
                .containsExactly(Rule.C1_NO_VANISHING);
    }

    /** The message at 5 comes back 15 too early, in a term. */
    private static Consumer<List<Observation>> early(long term) {
        return all ->
                all.replaceAll(o ->
                        o instanceof Delivered d && d.token().equals(token("b2", 1))
                                ? new Delivered(
                                        d.message(),
                                        d.member(),
                                        token("b2", term),
                                        2,
                                        d.start() - 20,
                                        d.deadline())
                                : o);
    }

    @Test
    void aNackDelayCutShort() {
        assertThat(brokenBy(early(1))).containsExactly(Rule.C7_NACK_DELAY);
        assertThat(brokenBy(early(1), new Tolerance(5_000, 14, 5_000)))
                .as("holders may be late, delays may not be short")
                .containsExactly(Rule.C7_NACK_DELAY);
        assertThat(brokenBy(early(1), new Tolerance(0, 15, 0))).isEmpty();
        assertThat(brokenBy(early(2), new Tolerance(0, 5, 9))).containsExactly(Rule.C7_NACK_DELAY);
        assertThat(brokenBy(early(2), new Tolerance(0, 5, 10))).isEmpty();
    }

    private static Observation unconfirmed(Observation o) {
        return o instanceof Settled s && s.kind() == SettleKind.NACK
                ? new Settled(s.message(), s.token(), s.kind(), s.delayMs(), s.span(), Outcome.INFO)
                : o;
    }

    @Test
    void theDelayOfANackThatMayNotHaveArrived() {
        assertThat(brokenBy(early(1).andThen(all -> all.replaceAll(o -> unconfirmed(o)))))
                .isEmpty();
    }
}
