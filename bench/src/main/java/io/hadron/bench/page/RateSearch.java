package io.hadron.bench.page;

import java.util.function.DoublePredicate;
import java.util.stream.DoubleStream;

/** Searches for the highest rate that passes a probe. */
final class RateSearch {
    private static final double FIRST = 20_000;
    private static final double LOWEST = 500;
    private static final double PRECISION = 1.1;
    private static final double NEAR_STEP = 1.2;
    private static final double FAR_STEP = 2;

    private RateSearch() {}

    /**
     * Returns a rate that has passed, within a tenth of a rate that has failed twice. One stall of
     * the machine must not end the climb.
     *
     * @param earlier the result of the search before; 0 = none
     * @return 0 if no rate passes
     */
    static double highest(double earlier, DoublePredicate passes) {
        double passed = 0;
        double failed = Double.POSITIVE_INFINITY;
        double step = earlier > 0 ? NEAR_STEP : FAR_STEP;
        double rate = earlier > 0 ? earlier : FIRST;
        while (failed > PRECISION * passed && rate >= LOWEST) {
            if (DoubleStream.of(rate, rate).anyMatch(passes)) {
                passed = rate;
            } else {
                failed = rate;
            }
            double next =
                    passed == 0
                            ? rate / step
                            : Double.isInfinite(failed) ? rate * step : Math.sqrt(passed * failed);
            rate = 10 * Math.rint(next / 10);
            step = Math.min(FAR_STEP, step * step);
        }
        return passed;
    }
}
