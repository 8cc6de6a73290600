package io.hadron.control.schedule;

import io.hadron.control.stream.StreamController;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.core.schedule.Timetable;
import io.hadron.proto.wire.ScheduleStatus;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The facts that give the status of a schedule.
 *
 * @param events the latest committed events, oldest first; null if they are unknown
 * @param problem why the events are unknown, or why the last attempt has failed
 * @param copiedMs the originals of a copy have settled all times up to this one
 */
public record ScheduleSight(
        ScheduleInfo schedule,
        long nowMs,
        @Nullable List<ProducerRecord.Batch> events,
        String problem,
        long copiedMs) {
    public static final String WAITING = "waiting";
    public static final String PAUSED = "paused";
    public static final String FOLLOWING = "following";
    public static final String UNKNOWN = "unknown";

    private static final int NEXT_TIMES = 5;

    /** A fail-over takes less time, and clocks differ by less. */
    private static final long GRACE_MS = 10_000;

    /** A yearly schedule must not show an outage for sixteen years. */
    private static final long SKIPS_SHOWN_MS = Duration.ofDays(7).toMillis();

    /** The sight of a schedule whose events are unknown. */
    public ScheduleSight(ScheduleInfo schedule, long nowMs, String problem) {
        this(schedule, nowMs, null, problem, 0);
    }

    /** Reads a replica, on its shard. */
    public static ScheduleSight of(
            ScheduleInfo schedule, StreamController partition, String problem) {
        OptionalLong agreed = partition.clock().agreedMs();
        if (!partition.isServing() || agreed.isEmpty()) {
            return new ScheduleSight(
                    schedule,
                    partition.clock().wallMs(),
                    agreed.isEmpty()
                            ? "no other node has confirmed the leader's clock yet"
                            : partition.notServing().getMessage());
        }
        return new ScheduleSight(
                schedule,
                agreed.getAsLong(),
                ScheduleEvents.committed(schedule, partition),
                problem,
                ScheduleCopies.settledMs(schedule, partition));
    }

    /** May compute thousands of times, so call it off the shard. */
    public ScheduleStatus status(PastDecisions past) {
        ScheduleStatus.Builder status =
                ScheduleStatus.newBuilder().setId(schedule.id().value()).setState(UNKNOWN);
        Timetable times;
        try {
            times = new Timetable(schedule.periods());
        } catch (DateTimeException e) {
            return status.setProblem("a node lacks the zone: " + e.getMessage()).build();
        }
        if (events == null) {
            return status.setProblem(problem).addAllNextMs(times.next(nowMs, NEXT_TIMES)).build();
        }
        long appendedMs = addEvents(status, times, events, past);
        if (schedule.paused()) {
            return status.setState(PAUSED)
                    .setProblem(
                            schedule.isHeld()
                                    ? "it has come from a restore or a forced promotion"
                                    : "")
                    .build();
        }
        long settledMs = Math.max(appendedMs, schedule.periods().getLast().sinceMs());
        long dueMs = times.next(appendedMs);
        if (schedule.spec().mirror()) {
            status.setState(FOLLOWING);
        } else if (dueMs <= nowMs - (problem.isEmpty() ? GRACE_MS : 0)) {
            status.setState("overdue")
                    .setOverdueSinceMs(dueMs)
                    .setProblem(problem.isEmpty() ? "its event is not committed yet" : problem);
        } else if (settledMs > nowMs + GRACE_MS) {
            status.setState("ahead")
                    .setProblem(
                            "a clock showed "
                                    + Instant.ofEpochMilli(settledMs)
                                    + " at its last event or change, so it waits until then");
        } else {
            status.setState(WAITING);
        }
        return status.addAllNextMs(times.next(Math.max(nowMs, appendedMs), NEXT_TIMES)).build();
    }

    /** Repeats the decisions that gave the events. Returns the time of the last append, or 0. */
    private long addEvents(
            ScheduleStatus.Builder status,
            Timetable times,
            List<ProducerRecord.Batch> events,
            PastDecisions past) {
        long appendedMs = copiedMs;
        Timetable.Due copied =
                events.isEmpty() ? past.due(schedule.meta().revision(), times, 0, copiedMs) : null;
        status.setLastMs(copied == null ? 0 : copied.timeMs());
        for (ProducerRecord.Batch event : events) {
            boolean knowsFormer = appendedMs > copiedMs || event.baseSequence() == 0;
            Timetable.Due due =
                    knowsFormer
                            ? past.due(
                                    schedule.meta().revision(),
                                    times,
                                    appendedMs,
                                    event.timestampMs())
                            : null;
            status.setLastMs(due == null ? 0 : due.timeMs()).setLastOffset(event.baseOffset());
            if (due != null && due.skipped() > 0 && nowMs - event.timestampMs() < SKIPS_SHOWN_MS) {
                if (status.getSkipped() == 0) {
                    status.setSkippedFromMs(due.firstMs());
                }
                status.setSkipped(status.getSkipped() + due.skipped());
            }
            appendedMs = event.timestampMs();
        }
        return appendedMs;
    }
}
