package io.hadron.control.stream;

import io.hadron.control.shard.DeadlineClock;
import java.time.InstantSource;
import java.util.OptionalLong;

/**
 * The clock for partitions. {@link #millis} never jumps, and measures durations. {@link #wallMs} is
 * the cluster's time, for points in time that others write or read. Thread-safe.
 */
public interface StreamClock extends DeadlineClock {
    /**
     * Returns the timestamp before which retention may delete records, in milliseconds since 1970.
     * Records from then on are certainly younger than {@code retentionMs}.
     */
    long keptFrom(long retentionMs);

    /** How far {@link #wallMs} is ahead of {@link #millis}. Changes only when it jumps. */
    default long wallAheadMs() {
        return 0;
    }

    /** The system's clock unless the other nodes outvote it, in milliseconds since 1970. */
    default long wallMs() {
        return millis() + wallAheadMs();
    }

    /** As {@link #wallMs}, but empty after a start, until the node knows the cluster's time. */
    default OptionalLong agreedMs() {
        return OptionalLong.of(wallMs());
    }

    /**
     * How far the time that several nodes have agreed on is ahead of {@link #millis}. Empty as
     * {@link #agreedMs} is. It ignores the jumps of a single node, which nobody confirms.
     */
    default OptionalLong termAheadMs() {
        return OptionalLong.of(0);
    }

    /** Returns the real time, if this clock is a virtual one. */
    default StreamClock real() {
        return this;
    }

    /** A clock that is assumed to be correct. */
    static StreamClock of(InstantSource clock) {
        return new StreamClock() {
            @Override
            public java.time.Instant instant() {
                return clock.instant();
            }

            @Override
            public long keptFrom(long retentionMs) {
                return clock.millis() - retentionMs;
            }
        };
    }
}
