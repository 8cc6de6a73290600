package io.hadron.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerStep;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.OffsetFate;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SettleItem;
import io.hadron.core.consumer.model.SettleItemResult;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.Ending;
import io.hadron.core.model.ObjectId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Offsets 0 to 3 are delivered, 1 and 2 of them are locked, and 4 and 5 are parked. */
class LockingTest {
    private static final ObjectId GROUP = new ObjectId(3);
    private static final long MEMBER = 1;
    private static final long TRANSACTION = 77;
    private static final OffsetRanges LOCKED = OffsetRanges.of(1, 3);
    private static final DeliveryToken TOKEN = new DeliveryToken(1, 1, 1);

    private final ConsumerMachine follower = ConsumerMachine.create();
    private ConsumerMachine machine = ConsumerMachine.create();
    private long now = 1_000;

    @BeforeEach
    void lock() {
        log(machine.lead(1, 0, 6, now));
        step(
                new ConsumerInput.GroupConfigured(
                        GROUP,
                        1,
                        new GroupSettings(
                                10,
                                5,
                                new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(1)),
                                null,
                                500,
                                100),
                        0));
        step(new ConsumerInput.MemberJoined(GROUP, MEMBER, 10));
        log(machine.deliver(machine.plan(4, now), OffsetRanges.of(0, 4), 4, now));
        log(machine.park(machine.plan(4, now), 6, now));
        step(new ConsumerInput.LockMessages(GROUP, TRANSACTION, TOKEN, LOCKED));
    }

    private ConsumerStep step(ConsumerInput input) {
        return log(machine.step(input, now));
    }

    private ConsumerStep log(ConsumerStep step) {
        follower.replay(ByteBuffer.wrap(machine.encode(step.entries())));
        machine.checkInvariants();
        assertThat(follower.peekSnapshot()).isEqualTo(machine.peekSnapshot());
        return step;
    }

    private SettleItemResult result(ConsumerInput input) {
        return ((ConsumerEffect.SettleReply) step(input).effects().getLast()).results().getFirst();
    }

    private void restart() {
        machine = ConsumerMachine.restore(ByteBuffer.wrap(machine.snapshot()));
        log(machine.lead(2, 0, 6, now));
    }

    private OffsetFate fateAfter(Ending ending) {
        step(new ConsumerInput.EndLocks(TRANSACTION, ending, false));
        return machine.explain(GROUP, 2);
    }

    @Test
    void aLockOutlivesTheAckTimeoutTheMemberAndTheTerm() {
        now += 10_000;
        step(new ConsumerInput.TimePassed());
        step(new ConsumerInput.MemberLeft(GROUP, MEMBER, true));
        restart();
        assertThat(machine.explain(GROUP, 0)).isInstanceOf(OffsetFate.Waiting.class);
        assertThat(machine.explain(GROUP, 1)).isEqualTo(new OffsetFate.LockedBy(TRANSACTION));
        assertThat(machine.parked(GROUP)).isEqualTo(OffsetRanges.of(4, 6));
        assertThat(fateAfter(Ending.COMMITTED)).isEqualTo(new OffsetFate.Finished());
    }

    @Test
    void onlyItsOwnTransactionGetsPastALock() {
        ConsumerInput ack =
                new ConsumerInput.Settle(GROUP, MEMBER, List.of(SettleItem.ack(TOKEN, LOCKED)));
        assertThat(result(ack).locked()).isTrue();
        assertThat(
                        result(
                                        new ConsumerInput.LockMessages(
                                                GROUP, 78, TOKEN, OffsetRanges.of(2, 4)))
                                .locked())
                .isTrue();
        assertThat(
                        result(new ConsumerInput.LockMessages(GROUP, TRANSACTION, TOKEN, LOCKED))
                                .applied())
                .isEqualTo(2);
        assertThat(fateAfter(Ending.WITHDRAWN)).isInstanceOf(OffsetFate.InFlight.class);
        assertThat(result(ack).applied()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"LOST, 0, 0", "REVOKED, 1, 0", "WITHDRAWN, 1, 2000"})
    void theEndingDecidesAttemptAndDelay(Ending ending, int attempts, long notBeforeMs) {
        restart();
        step(
                new ConsumerInput.MemberJoined(
                        GROUP, MEMBER, 10)); // another consumer with the same number
        assertThat(fateAfter(ending))
                .isEqualTo(new OffsetFate.Waiting(attempts, notBeforeMs, false));
    }

    @Test
    void retentionEndsAPartOfALock() {
        step(new ConsumerInput.LogTrimmed(2));
        assertThat(fateAfter(Ending.COMMITTED)).isEqualTo(new OffsetFate.Finished());
        assertThat(machine.status(GROUP).counters().acked()).isEqualTo(1);
    }

    @Test
    void aCommitWithoutLocksIsLoggedBeforeItIsConfirmed() {
        step(new ConsumerInput.Seek(GROUP, 0, true, List.of()));
        assertThat(machine.lockers(GROUP)).isEmpty();
        assertThat(step(new ConsumerInput.EndLocks(TRANSACTION, Ending.COMMITTED, false)).entries())
                .hasSize(1);
    }

    @Test
    void parkedRecordsWaitForTheirDecision() {
        assertThat(machine.plan(4, now)).isNull();
        step(new ConsumerInput.RecordsDecided(OffsetRanges.single(4), false));
        step(new ConsumerInput.RecordsDecided(OffsetRanges.of(0, 6), true));
        assertThat(machine.plan(4, now).ranges()).isEqualTo(OffsetRanges.single(5));
    }

    @Test
    void theBytesOfTheEntriesNeverChange() {
        byte[] bytes =
                ConsumerEntryCodec.encode(
                        List.of(
                                new ConsumerEntry.Parked(GROUP, LOCKED),
                                new ConsumerEntry.Locked(GROUP, 4, 5, LOCKED),
                                new ConsumerEntry.Unlocked(4, Ending.LOST, 6),
                                new ConsumerEntry.Unparked(GROUP, LOCKED)));
        assertThat(HexFormat.of().formatHex(bytes))
                .isEqualTo("010d030101020e0304050101020f0403061003010102");
    }
}
