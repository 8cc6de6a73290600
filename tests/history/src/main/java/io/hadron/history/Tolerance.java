package io.hadron.history;

/**
 * How far the observations of clients may differ from the decisions of the brokers, in units of the
 * history's clock. Simulations observe the brokers directly and need no tolerance.
 *
 * @param holding how long a client may keep processing a message that it no longer holds, for
 *     example from its buffer after a disconnect (C4)
 * @param delay how much too short a nack delay may appear, because of rounded clocks (C7)
 * @param skew maximum difference between the clocks of two brokers. A delay that starts on one
 *     broker and ends on another may be shorter by this (C7)
 */
public record Tolerance(long holding, long delay, long skew) {

    public static final Tolerance NONE = new Tolerance(0, 0, 0);

    /**
     * How many attempts beyond the limit are allowed: the report of the first attempt may be lost
     * with its sender (C5). Zero in simulations, which record the attempts directly.
     */
    int uncounted() {
        return equals(NONE) ? 0 : 1;
    }

    public Tolerance {
        if (holding < 0 || delay < 0 || skew < 0) {
            throw new IllegalArgumentException("a tolerance is not negative");
        }
    }
}
