package io.hadron.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * The loads of one step on one broker process. A JVM gets faster for minutes, so the load is
 * repeated until the broker stops improving.
 *
 * @param first the first load
 * @param steady the last undisturbed load from the third on, or else the last load
 * @param fresh whether the first load was also the first one of the broker
 */
record Series(Measurement first, Measurement steady, int loads, boolean fresh) {
    /** A single slow load would end the series of a broker that still improves. */
    private static final int WITHOUT_GAIN = 2;

    static final int FEWEST = 1 + WITHOUT_GAIN;
    static final int MOST = 6;
    private static final double IMPROVEMENT = 1.05;

    /**
     * Runs loads until two in a row are no improvement over the earlier ones, or the limit is
     * reached.
     */
    static Series run(Metric metric, int most, boolean fresh, Supplier<Measurement> load) {
        List<Measurement> done = new ArrayList<>();

        int withoutGain = 0;
        while (done.size() < most && withoutGain < WITHOUT_GAIN) {
            Measurement next = load.get();
            // A disturbed load does not show that the broker has stopped improving.
            withoutGain =
                    next.spoiled() || done.isEmpty() || improves(metric, next, done)
                            ? 0
                            : withoutGain + 1;
            done.add(next);
        }
        Measurement steady =
                done.stream()
                        .skip(FEWEST - 1)
                        .filter(each -> !each.spoiled())
                        .reduce((_, later) -> later)
                        .orElse(done.getLast());
        return new Series(done.getFirst(), steady, done.size(), fresh);
    }

    /** The rate of a latency load is fixed, so a warm broker also shows in its CPU time. */
    private static boolean improves(Metric metric, Measurement next, List<Measurement> earlier) {
        if (!metric.isLatency()) {
            return beats(next, earlier, m -> metric.of(m.result()));
        }
        return beats(next, earlier, m -> 1 / metric.of(m.result()))
                || beats(next, earlier, m -> 1 / m.brokerCpuSecondsPerMillion());
    }

    private static boolean beats(
            Measurement next, List<Measurement> earlier, ToDoubleFunction<Measurement> merit) {
        return merit.applyAsDouble(next)
                > IMPROVEMENT * earlier.stream().mapToDouble(merit).max().orElse(0);
    }
}
