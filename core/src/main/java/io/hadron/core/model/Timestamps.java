package io.hadron.core.model;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a stream for the timestamps of new records.
 *
 * @param broker whether the time of arrival replaces the producer's timestamp
 * @param past how far a producer's timestamp may lie behind the broker's clock; null = not set
 * @param future how far it may lie ahead; null = not set
 */
public record Timestamps(boolean broker, @Nullable Duration past, @Nullable Duration future) {
    /** The longest duration of a document. As a limit, it allows every timestamp. */
    public static final Duration NO_LIMIT = Retention.MAX_TIME;

    public static final Timestamps PRODUCER = new Timestamps(false, null, null);
    public static final Timestamps BROKER = new Timestamps(true, null, null);

    public Timestamps {
        if (past != null) {
            Range.check("past", past.toMillis(), 0, NO_LIMIT.toMillis());
        }
        if (future != null) {
            Range.check("future", future.toMillis(), 0, NO_LIMIT.toMillis());
        }
    }

    public boolean hasLimits() {
        return past != null || future != null;
    }

    /** Returns {@code Long.MAX_VALUE} if there is no limit. */
    public long pastMs() {
        return past == null ? Long.MAX_VALUE : millis(past);
    }

    /** Returns the fallback if the limit is not set, and {@code Long.MAX_VALUE} if it is lifted. */
    public long futureMs(long fallbackMs) {
        return future == null ? fallbackMs : millis(future);
    }

    private static long millis(Duration limit) {
        return limit.equals(NO_LIMIT) ? Long.MAX_VALUE : limit.toMillis();
    }
}
