package io.hadron.kafka.parity;

import java.util.List;
import java.util.SplittableRandom;

/** The random choices of one seed. */
final class Dice {
    private final SplittableRandom random;

    Dice(long seed) {
        random = new SplittableRandom(seed);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int times) {
        return below(times) == 0;
    }

    @SafeVarargs
    final <T> T pick(T... choices) {
        return choices[below(choices.length)];
    }

    <T> T among(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    /** Returns one of the rare values once in twelve times. */
    @SafeVarargs
    final <T> T mostly(T usual, T... rare) {
        return oneIn(12) ? rare[below(rare.length)] : usual;
    }

    /** Returns bytes that compress either very well or not at all. */
    byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        if (oneIn(2)) {
            random.nextBytes(bytes);
        }
        return bytes;
    }
}
