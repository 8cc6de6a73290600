package io.hadron.simulation.world;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** The random numbers of a run, all derived from one seed. */
public final class Dice {

    private final SplittableRandom random;

    public Dice(long seed) {
        this.random = new SplittableRandom(seed);
    }

    private Dice(SplittableRandom random) {
        this.random = random;
    }

    /**
     * Creates an independent generator for one part of the world, so that its draws do not change
     * those of other parts.
     */
    public Dice split() {
        return new Dice(random.split());
    }

    /** The same generator as a {@link Random}. */
    public Random asRandom() {
        return Random.from(random);
    }

    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** A random number from {@code low} to {@code high}, inclusive. */
    public int between(int low, int high) {
        return random.nextInt(low, high + 1);
    }

    public <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
