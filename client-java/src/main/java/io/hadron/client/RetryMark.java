package io.hadron.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Marks the delay of a retry that is no ordinary failure. The outcomes are sealed records of the
 * released API: a further record would break users' switches, and a further component their record
 * patterns. So the mark travels in the delay, as an offset of billions of years, and the accessors
 * remove it.
 */
enum RetryMark {
    LATER(0x1A7E_0000_0000_0000L),
    UNUSABLE(0x2BAD_0000_0000_0000L);

    /** Longer than any delay that a node accepts. */
    private static final Duration LONGEST = Duration.ofDays(3_650);

    private final Duration offset;

    RetryMark(long seconds) {
        this.offset = Duration.ofSeconds(seconds);
    }

    Duration put(Duration delay) {
        // A time that has just passed must not turn a postponement into a failure.
        return delay.isNegative()
                ? offset
                : offset.plus(delay.compareTo(LONGEST) < 0 ? delay : LONGEST);
    }

    boolean isOn(@Nullable Duration delay) {
        return delay != null
                && delay.compareTo(offset) >= 0
                && delay.minus(offset).compareTo(LONGEST) <= 0;
    }

    /** Refuses a delay that is neither valid nor marked. */
    static void check(Duration delay) {
        Checks.notNegative("delay", UNUSABLE.strip(LATER.strip(delay)));
    }

    /** Returns the delay without this mark. */
    Duration strip(Duration delay) {
        return isOn(delay) ? delay.minus(offset) : delay;
    }
}
