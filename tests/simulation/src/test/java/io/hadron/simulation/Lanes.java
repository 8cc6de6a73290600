package io.hadron.simulation;

/** Chooses the size of a test by the lane of the build. */
public final class Lanes {
    private Lanes() {}

    /** Returns {@code quick} in the quick lane, and {@code whole} in all other builds. */
    public static int seeds(int quick, int whole) {
        return Boolean.getBoolean("hadron.quick") ? quick : whole;
    }
}
