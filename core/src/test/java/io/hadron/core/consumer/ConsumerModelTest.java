package io.hadron.core.consumer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Machine against model under random inputs, lagging commits and crashes. A failure prints its
 * seed.
 */
@Tag("scaled")
class ConsumerModelTest {

    private static final int SEEDS = Integer.getInteger("hadron.consumer.seeds", 200);

    @Test
    void agreesWithTheModelAndKeepsEveryPromise() {
        play(SEEDS);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void manySeedsAgreeWithTheModel() {
        play(1_000);
    }

    private static void play(int seeds) {
        for (long seed = 1; seed <= seeds; seed++) {
            run(seed, Tamper.NONE);
        }
    }

    static void run(long seed, Tamper tamper) {
        try {
            new ConsumerWorld(seed, tamper).run(150);
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }
}
