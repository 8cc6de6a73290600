package io.hadron.simulation.schedule;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.Cron;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.controller.SchedulePlan;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;

/** A schedule that is due every few minutes, so that a division gives its times. */
final class ModelSchedule {
    final String name;
    private final int minutes;
    private final long stepMs;
    private long lastStep;

    ModelSchedule(String name, int minutes, long createdMs) {
        this.name = name;
        this.minutes = minutes;
        this.stepMs = minutes * 60_000L;
        this.lastStep = createdMs / stepMs;
    }

    DesiredObject document(String zone) {
        Cron cron =
                new Cron(
                        "*/" + minutes + " * * * *",
                        bits(0, 59, minutes),
                        bits(0, 23, 1),
                        bits(1, 31, 1),
                        bits(1, 12, 1),
                        bits(0, 6, 1));
        return new DesiredObject(
                SchedulePlan.STREAM.sibling(new ObjectName(name)),
                Labels.NONE,
                new ScheduleSpec(cron, zone, SchedulePlan.STREAM.name(), name, false),
                Origin.NONE);
    }

    private static long bits(int first, int last, int step) {
        return IntStream.iterate(first, bit -> bit <= last, bit -> bit + step)
                .mapToLong(bit -> 1L << bit)
                .sum();
    }

    boolean owns(SimRecords.Fetched event) {
        return event.headers().contains("ce_type=" + name);
    }

    /** Takes the next committed event, and returns its fault. */
    Optional<String> take(SimRecords.Fetched event, long appendedMs) {
        long step = appendedMs / stepMs;
        long skipped = step - lastStep - 1;
        lastStep = step;
        Instant due = Instant.ofEpochMilli(step * stepMs);
        if (!event.headers().contains("ce_id=" + due)) {
            return Optional.of("the newest due time was " + due);
        }
        if (skipped < 0) {
            return Optional.of("a time is repeated, or older than the schedule");
        }
        return event.value().matches(".*\"skipped\":" + skipped + "\\b.*")
                ? Optional.empty()
                : Optional.of(skipped + " times were skipped");
    }

    boolean hasPassed(long timeMs) {
        return lastStep * stepMs > timeMs;
    }
}
