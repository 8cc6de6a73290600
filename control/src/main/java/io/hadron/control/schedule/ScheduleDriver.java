package io.hadron.control.schedule;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.MachineDeadline;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamClock;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.core.schedule.Timetable;
import io.hadron.proto.wire.Failure;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends the events of one schedule while this node is the designated leader of its partition. The
 * driver remembers no event: each decision reads the partition's producer table, in the same turn
 * as the append. The public methods are thread-safe.
 */
public final class ScheduleDriver {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleDriver.class);
    private static final long RETRY_MS = 250;
    private static final int TIMEOUT_MS = 30_000;

    /** After a wrong clock the next time may be centuries away, which no timer can hold. */
    private static final long LONGEST_PAUSE_MS = Duration.ofDays(30).toMillis();

    private final Shard shard;
    private final StreamClock clock;
    private final Supplier<Optional<StreamController>> replica;
    private final MachineDeadline deadline;
    private final PastDecisions past = new PastDecisions();
    private volatile @Nullable ScheduleInfo current;
    private volatile String problem = "";

    /**
     * @param replica finds the partition, which may open later or again
     */
    public ScheduleDriver(
            Shard shard, StreamClock clock, Supplier<Optional<StreamController>> replica) {
        this.shard = shard;
        this.clock = clock;
        this.replica = replica;
        this.deadline = new MachineDeadline(shard, clock, this::look);
    }

    /** Sets the schedule; null stops the driver. */
    public void follow(@Nullable ScheduleInfo schedule) {
        current = schedule;
        wake();
    }

    public void wake() {
        shard.execute(this::look);
    }

    /** Returns why the last attempt has failed, or an empty text. */
    public String problem() {
        return problem;
    }

    public PastDecisions past() {
        return past;
    }

    private void look() {
        ScheduleInfo schedule = current;
        if (schedule == null || schedule.paused() || schedule.spec().mirror()) {
            deadline.set(Long.MAX_VALUE);
            return;
        }
        try {
            long pauseMs = Math.min(step(schedule), LONGEST_PAUSE_MS);
            deadline.set(clock.millis() + pauseMs);
        } catch (DateTimeException e) {
            report(schedule, e.toString());
        }
    }

    /** Returns the time until the next step. */
    private long step(ScheduleInfo schedule) {
        StreamController partition = replica.get().orElse(null);
        if (partition == null || !partition.isServing()) {
            return RETRY_MS;
        }
        ProducerRecord sent = partition.producer(ScheduleEvents.producerId(schedule));
        OptionalLong agreed = clock.agreedMs();
        // An uncommitted event may still be lost with its term.
        if (agreed.isEmpty()
                || (sent != null && sent.last().lastOffset() >= partition.log().committedEnd())) {
            return RETRY_MS;
        }
        long nowMs = agreed.getAsLong();
        long appendedMs =
                sent == null
                        ? ScheduleCopies.settledMs(schedule, partition)
                        : sent.last().timestampMs();
        Timetable times = new Timetable(schedule.periods());
        long untilMs = times.next(appendedMs) - nowMs;
        if (untilMs > 0) {
            problem = "";
            // The timers cannot wait for a clock that runs at a pace of its own.
            boolean ownClock = Math.abs(nowMs - clock.wallMs()) < RETRY_MS;
            return ownClock ? untilMs : Math.min(untilMs, RETRY_MS);
        }
        Timetable.Due due = Objects.requireNonNull(times.due(appendedMs, nowMs));
        int sequence = sent == null ? 0 : sent.last().nextSequence();
        Payload payload =
                new HeapPayload(
                        ScheduleEvents.batch(partition.metadata(), schedule, due, sequence, nowMs));
        BatchInfo batch =
                BatchInfo.idempotent(
                        1, payload.size(), nowMs, ScheduleEvents.producerId(schedule), 0, sequence);
        partition.produce(
                new ProduceCall(
                        batch,
                        payload,
                        AckLevel.MAJORITY,
                        TIMEOUT_MS,
                        answer(schedule, due),
                        () -> {}));
        // Each attempt counts the skipped times again, so a long refusal slows the attempts down.
        return RETRY_MS + (problem.isEmpty() ? 0 : 5L * due.skipped());
    }

    private ProduceAnswer answer(ScheduleInfo schedule, Timetable.Due due) {
        return new ProduceAnswer() {
            // A later timestamp would settle a due time that has no event.
            @Override
            public boolean hasLeadersTime() {
                return true;
            }

            @Override
            public void acked(long baseOffset, long term, boolean duplicate) {
                if (due.skipped() > 0) {
                    LOG.warn(
                            "{} has skipped its times from {} on, and continues with {}",
                            schedule.ref(),
                            Instant.ofEpochMilli(due.firstMs()),
                            Instant.ofEpochMilli(due.timeMs()));
                }
                wake();
            }

            @Override
            public void failed(Failure failure) {
                report(schedule, failure.getMessage());
            }
        };
    }

    private void report(ScheduleInfo schedule, String reason) {
        if (problem.isEmpty()) {
            LOG.warn("{} cannot append its event: {}", schedule.ref(), reason);
        }
        problem = reason;
    }
}
