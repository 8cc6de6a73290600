package io.hadron.bench.cost;

import io.hadron.bench.compare.Samples;
import io.hadron.bench.cost.count.Count;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One count for one unit of work.
 *
 * @param noise the uncertainty of the value
 * @param missing the reason why there is no value
 */
record Figure(
        @Nullable Double value,
        @Nullable Double noise,
        @Nullable Double floor,
        @Nullable String missing) {
    static Figure lacking(String reason, @Nullable Double floor) {
        return new Figure(null, null, floor, reason);
    }

    /** Takes medians, so that a slice with a rare event does not count. */
    static Figure of(
            Count count,
            List<Slice> load,
            List<Slice> rest,
            double divisor,
            @Nullable Double floor) {
        Samples resting = Samples.of(rest, slice -> slice.perSecond(count));
        // Disturbances only add work, so the lower of two middle values is the better one.
        double background = resting.sorted().get((rest.size() - 1) / 2);
        Samples units = Samples.of(load, slice -> slice.perUnit(count, background));
        double noise =
                deviation(units)
                        + deviation(resting) * load.getFirst().seconds() / load.getFirst().units();
        double value = units.median();
        // A result below zero proves at least that much noise.
        return new Figure(
                round(Math.max(0, value) / divisor),
                round(Math.max(noise, -value) / divisor),
                floor,
                null);
    }

    /** Takes the lowest of at least two slices. Its distance to the next one is noise. */
    static Figure lowest(Count count, List<Slice> load, List<Slice> rest, @Nullable Double floor) {
        double background =
                rest.stream().mapToDouble(slice -> slice.perSecond(count)).min().orElseThrow();
        double[] units =
                load.stream()
                        .mapToDouble(slice -> slice.perUnit(count, background))
                        .sorted()
                        .toArray();
        return new Figure(
                round(Math.max(0, units[0])),
                round(Math.max(units[1] - units[0], -units[0])),
                floor,
                null);
    }

    private static double deviation(Samples samples) {
        return Samples.of(samples.sorted(), value -> Math.abs(value - samples.median())).median();
    }

    private static double round(double value) {
        return Math.round(value * 1000) / 1000.0;
    }
}
