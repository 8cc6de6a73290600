package io.hadron.core.model;

/** Checks numbers and gives all out-of-range errors the same wording. */
public final class Range {
    private Range() {}

    public static void check(String what, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    what + " " + value + ": must be " + min + " to " + max);
        }
    }
}
