package io.hadron.core.pipeline;

import org.junit.jupiter.api.Test;

/**
 * Random graphs under random reports, orders and fail-overs, while the feature level rises to 20.
 */
class RandomOutcomesTest {
    private static final long FIRST = Long.getLong("hadron.outcomes.seed", 1);
    private static final int SEEDS = Integer.getInteger("hadron.outcomes.seeds", 8);

    @Test
    void replicasAgreeAndEveryInstanceCanEnd() {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                new RandomPlay(seed).run();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("repeat with -Dhadron.outcomes.seed=" + seed, e);
            }
        }
    }
}
