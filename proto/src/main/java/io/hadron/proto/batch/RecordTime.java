package io.hadron.proto.batch;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes numbers that are not timestamps in milliseconds, such as seconds, microseconds or the
 * time of a clock that was never set. Retention deletes records by their timestamps, so a wrong one
 * would delete a record at once or keep it forever.
 */
public final class RecordTime {
    /** 1990-01-01. Earlier timestamps are considered wrong. */
    public static final long EARLIEST_MS = 631_152_000_000L;

    /** 2100-01-01. Later timestamps are considered wrong. */
    private static final long LATEST_MS = 4_102_444_800_000L;

    private static final long DAY_MS = 86_400_000;
    private static final long YEAR_MS = 366 * DAY_MS;

    /** The advice for a delay that outlasts the record. */
    public static final String SHORTER_DELAY =
            "Choose a shorter delay, or raise the stream's retention.time. From feature level 20"
                    + " on, a group or a pipeline keeps the record until it is due, unless the"
                    + " stream has retention.unfinished: delete.";

    private RecordTime() {}

    /**
     * Returns why a delayed record might never be delivered, or null.
     *
     * @param dueMs the header {@link ReservedHeaders#DELIVER_AT}; negative if it is no number
     * @param retentionMs 0 = age does not delete the record before it is delivered
     */
    public static @Nullable String problemOfDelay(
            long dueMs, long timestampMs, long retentionMs, long nowMs) {
        if (dueMs < 0) {
            return "the header " + ReservedHeaders.DELIVER_AT + " must be milliseconds since 1970";
        }
        if (retentionMs == 0 || dueMs - timestampMs < retentionMs || dueMs <= nowMs) {
            return null;
        }
        return "the record is due at "
                + at(dueMs)
                + ", but retention may delete it from "
                + at(timestampMs + retentionMs)
                + " on";
    }

    /**
     * Returns the probable time of a record whose timestamp is before 1990. A number that fits a
     * time in seconds is converted to milliseconds. A time in 1970 comes from a clock that was
     * never set and is replaced by the current time. Other times are returned unchanged, because
     * they may be correct.
     */
    public static long meantBy(long timestampMs, long nowMs) {
        if (isInSeconds(timestampMs) && timestampMs * 1_000 <= nowMs + DAY_MS) {
            return timestampMs * 1_000;
        }
        return timestampMs >= 0 && timestampMs < YEAR_MS ? nowMs : timestampMs;
    }

    /**
     * Returns why a number cannot be a timestamp in milliseconds since 1970, with the probable
     * cause, or null if it can.
     */
    public static @Nullable String problemOf(long timestampMs) {
        if (timestampMs >= EARLIEST_MS && timestampMs < LATEST_MS) {
            return null;
        }
        return "the timestamp " + timestampMs + " " + cause(timestampMs);
    }

    /** Whether the number fits a time in seconds. */
    public static boolean isInSeconds(long timestamp) {
        return isTime(timestamp, 1_000, 1);
    }

    private static String cause(long value) {
        if (isInSeconds(value)) {
            return "is "
                    + Instant.ofEpochSecond(value)
                    + " in seconds; use milliseconds instead (multiply by 1000)";
        }
        if (isTime(value, 1, 1_000)) {
            return "is "
                    + at(value / 1_000)
                    + " in microseconds; use milliseconds instead (divide by 1000)";
        }
        if (isTime(value, 1, 1_000_000)) {
            return "is "
                    + at(value / 1_000_000)
                    + " in nanoseconds; use milliseconds instead (divide by 1000000)";
        }
        return value < EARLIEST_MS
                ? "is " + at(value) + ": the producer's clock was never set"
                : "is after the year 2100";
    }

    private static boolean isTime(long value, long factor, long divisor) {
        return value / divisor < LATEST_MS / factor && value / divisor >= EARLIEST_MS / factor;
    }

    private static Instant at(long ms) {
        return Instant.ofEpochMilli(ms);
    }
}
