package io.hadron.control.stream;

import io.hadron.control.shard.DeadlineClock;
import java.time.InstantSource;
import java.util.OptionalLong;

/**
 * The clock for partitions. {@link #millis} never jumps, and measures durations. {@link #wallMs}
 * follows the system's clock, and is for points in time that others write or read. Thread-safe.
 */
public interface StreamClock extends DeadlineClock {
    /**
     * Returns the timestamp before which retention may delete records, in milliseconds since 1970.
     * Records from then on are certainly younger than {@code retentionMs}.
     */
    long keptFrom(long retentionMs);

    /**
     * How far the system's clock is ahead of {@link #millis}. Changes only when that clock jumps.
     */
    default long wallAheadMs() {
        return 0;
    }

    /** The system's clock, in milliseconds since 1970. */
    default long wallMs() {
        return millis() + wallAheadMs();
    }

    /**
     * The system's clock, corrected if most nodes disagree with it. Empty after a start or a jump,
     * until another node has told its time.
     */
    default OptionalLong agreedMs() {
        return OptionalLong.of(wallMs());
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
