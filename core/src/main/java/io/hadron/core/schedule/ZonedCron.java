package io.hadron.core.schedule;

import io.hadron.core.model.Cron;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;

/**
 * Maps the local times of a cron text to instants. A text that matches every hour keeps its rhythm
 * when the zone's offset changes. Any other text is due once for each local time: a repeated time
 * at its first occurrence, and a left-out time as if the offset had not changed yet.
 */
record ZonedCron(Cron cron, ZoneRules rules) {

    /** Returns the first due time after a time. Both are in milliseconds since 1970. */
    long next(long afterMs) {
        long second = Math.floorDiv(afterMs, 1_000);
        while (true) {
            long due = withPresentOffset(second);
            ZoneOffsetTransition change = rules.nextTransition(Instant.ofEpochSecond(second + 1));
            if (change == null || due < change.toEpochSecond()) {
                return due * 1_000;
            }
            second = change.toEpochSecond() - 1;
        }
    }

    private long withPresentOffset(long after) {
        Instant first = Instant.ofEpochSecond(after + 1);
        ZoneOffset offset = rules.getOffset(first);
        ZoneOffsetTransition change = rules.previousTransition(first.plusSeconds(1));
        if (change == null || cron.matchesEveryHour()) {
            return match(after, offset);
        }
        long end = change.toEpochSecond() + change.getDuration().abs().toSeconds();
        if (change.isOverlap() || after >= end) {
            return match(Math.max(after, end - 1), offset);
        }
        long leftOut = match(after, change.getOffsetBefore());
        return Math.min(match(after, offset), leftOut < end ? leftOut : Long.MAX_VALUE);
    }

    private long match(long after, ZoneOffset offset) {
        return cron.next(LocalDateTime.ofEpochSecond(after, 0, offset)).toEpochSecond(offset);
    }
}
