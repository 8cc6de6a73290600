package io.hadron.harness.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.harness.scenario.Stage;
import io.hadron.harness.workload.Recorder.Taken;
import io.hadron.history.HistoryChecker;
import io.hadron.history.Observation;
import io.hadron.history.Observation.DeadLetter;
import io.hadron.history.Observation.FinalRecord;
import io.hadron.history.Outcome;
import io.hadron.history.Rule;
import io.hadron.history.Span;
import io.hadron.history.Violation;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Like {@link PlantedBugsTest}, but for consumer groups. Uses the workload's group members, and the
 * checker's tolerances for real nodes.
 */
class PlantedGroupBugsTest {
    private static final int RECORDS = 5;
    private static final long SECOND = 1_000_000;

    private final Recorder recorder = new Recorder(1, false);
    private final Member one = new Member("consumer-0", recorder, new Random(1), Duration.ZERO);
    private final long now = Recorder.now();
    private final List<DeadLetter> letters = new ArrayList<>();
    private long head = RECORDS;

    /** Returns a delivery that happens the given seconds from now; negative = in the past. */
    private Taken taken(String member, long offset, int attempt, double seconds) {
        return new Taken(
                new PlayedDelivery(offset, attempt), member, now + (long) (seconds * SECOND));
    }

    private static void hold(Member member, Taken taken) {
        member.hold(taken);
        member.letGo(true);
    }

    /** Records that a message was delivered and acked at once. */
    private void ack(Taken taken) {
        recorder.delivered(taken, false);
        var span = new Span(taken.at(), taken.at() + 1);
        recorder.settled(taken, Observation.SettleKind.ACK, 0, span, Outcome.OK);
    }

    /** Checks the history. Records an immediate ack for each message except these. */
    private List<Rule> verdict(Long... others) {
        List<FinalRecord> log = new ArrayList<>();
        for (long offset = 0; offset < RECORDS; offset++) {
            recorder.produced(
                    new Observation.Sender("producer-0", 0, offset),
                    0,
                    "value-" + offset,
                    Recorder.now(),
                    offset,
                    null);
            log.add(new FinalRecord(offset, 1, "value-" + offset));
            if (!List.of(others).contains(offset)) {
                ack(taken("consumer-0", offset, 1, -20));
            }
        }
        one.closed();
        String partition = WorkloadSpec.partition(0);
        recorder.history().add(new Observation.FinalPartition(partition, 0, log));
        recorder.history()
                .add(
                        new Observation.FinalGroup(
                                WorkloadSpec.GROUP,
                                partition,
                                head,
                                new TreeSet<>(),
                                WorkloadSpec.MAX_DELIVERIES,
                                letters));
        return new HistoryChecker(Stage.TOLERANCE)
                .check(recorder.history()).stream().map(Violation::rule).distinct().toList();
    }

    @Test
    void aGoodBrokerIsFoundGood() {
        one.nack(taken("consumer-0", 3, 1, 0), Duration.ofSeconds(8));
        ack(taken("consumer-1", 3, 2, 8));
        assertThat(verdict(3L)).isEmpty();
    }

    @Test
    void aMessageThatNobodyFinished() {
        assertThat(verdict(2L)).containsExactly(Rule.C1_NO_VANISHING);
    }

    @Test
    void aMessageThatComesAgainAfterItsAck() {
        ack(taken("consumer-1", 3, 2, 6));
        assertThat(verdict()).contains(Rule.C2_ACK_IS_FINAL);
    }

    @Test
    void anAckThatIsForgotten() {
        head = RECORDS - 1;
        assertThat(verdict()).containsExactly(Rule.C3_DURABLE_ACK);
    }

    @Test
    void aMessageThatIsGivenToAnotherWhileItIsHeld() {
        Taken held = taken("consumer-0", 3, 1, -10);
        ack(taken("consumer-1", 3, 2, -8));
        hold(one, held);
        assertThat(verdict(3L)).contains(Rule.C4_ONE_HOLDER);
    }

    @Test
    void aMessageThatIsTakenAwayAndGivenToAnother() {
        Taken held = taken("consumer-0", 3, 1, -10);
        ((PlayedDelivery) held.delivery()).fails(stale(Member.REFUSED + ": it is over"));
        ack(taken("consumer-1", 3, 2, -8));
        hold(one, held);
        assertThat(verdict(3L)).contains(Rule.C4_ONE_HOLDER);
    }

    @Test
    void aMessageWhoseConnectionEndedMayBeGivenToAnother() {
        Taken held = taken("consumer-0", 3, 1, -10);
        ((PlayedDelivery) held.delivery()).fails(stale("the connection is gone"));
        ack(taken("consumer-1", 3, 2, -8));
        hold(one, held);
        assertThat(verdict(3L)).isEmpty();
    }

    @Test
    void aMessageWithTwoDeadLetters() {
        letters.add(new DeadLetter(2, 20));
        letters.add(new DeadLetter(2, 20));
        assertThat(verdict(2L)).containsExactly(Rule.C5_DEAD_LETTERS);
    }

    @Test
    void aMessageThatIsTriedTooOften() {
        ack(taken("consumer-0", 2, WorkloadSpec.MAX_DELIVERIES + 1, -10));
        assertThat(verdict(2L)).containsExactly(Rule.C5_DEAD_LETTERS);
    }

    @Test
    void aDelayThatIsCutShort() {
        one.nack(taken("consumer-0", 3, 1, 0), Duration.ofSeconds(8));
        ack(taken("consumer-1", 3, 2, 1));
        assertThat(verdict(3L)).containsExactly(Rule.C7_NACK_DELAY);
    }

    @Test
    void aDelayThatTheGroupWasNeverToldOf() {
        one.nack(taken("consumer-0", 3, 1, 0), Duration.ofSeconds(8));
        one.failed("settling default/work/0/3", stale("the connection is gone"));
        ack(taken("consumer-1", 3, 2, 1));
        assertThat(verdict(3L)).isEmpty();
    }

    private static HadronException stale(String message) {
        return HadronException.of(
                Fault.of(ErrorCode.STALE_DELIVERY, HadronException.Outcome.DEFINITE, message));
    }
}
