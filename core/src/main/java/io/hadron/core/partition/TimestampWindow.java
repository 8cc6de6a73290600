package io.hadron.core.partition;

import io.hadron.core.model.Timestamps;
import org.jspecify.annotations.Nullable;

/**
 * The timestamps that a stream takes from producers at one moment.
 *
 * @param nowMs this node's clock
 * @param latestMs the latest plausible time, since this node's clock may be slow
 */
public record TimestampWindow(Timestamps rules, long nowMs, long latestMs) {
    /** Retention by time deletes neither a record of the far future nor any record after it. */
    private static final long USUAL_FUTURE_MS = 86_400_000;

    /** A missing timestamp is admitted. */
    public boolean admits(long timestampMs) {
        return rules.broker()
                || timestampMs < 0
                || (nowMs - timestampMs <= rules.pastMs()
                        && timestampMs - latestMs <= rules.futureMs(USUAL_FUTURE_MS));
    }

    /** Returns why a timestamp is refused, or null. */
    public @Nullable String problemOf(long timestampMs) {
        if (admits(timestampMs)) {
            return null;
        }
        if (timestampMs < nowMs) {
            return "a record's timestamp is "
                    + (nowMs - timestampMs)
                    + " ms old; the stream's timestampLimits.past (message.timestamp.before.max.ms) allows "
                    + rules.pastMs();
        }
        long aheadMs = timestampMs - latestMs;
        return rules.future() == null
                ? "a record's timestamp is "
                        + aheadMs / 60_000
                        + " minutes ahead of the clocks of all nodes; at most a day is allowed. Check the clock of the producer"
                : "a record's timestamp is "
                        + aheadMs
                        + " ms ahead; the stream's timestampLimits.future (message.timestamp.after.max.ms) allows "
                        + rules.futureMs(USUAL_FUTURE_MS);
    }
}
