package io.hadron.bench.page;

import io.hadron.bench.sustain.Shape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Warms a new cluster with a mix of loads. The mix repeats, so that the compiler sees each path
 * early, and discards no code later.
 */
final class WarmUp {
    private static final double CYCLE_SECONDS = 30;
    private static final int RETAINED_BYTES = 32 << 20;

    private record Step(Contender side, Shape shape, double rate, int weight) {}

    private WarmUp() {}

    /** Throws the first failure only at the end: the cluster is then warm for its other sides. */
    static void run(Testbed testbed, Part part, Contender host, double seconds) {
        List<Step> steps = steps(part, host);
        int cycles = (int) Math.ceil(seconds / CYCLE_SECONDS);
        double unit = seconds / cycles / steps.stream().mapToInt(Step::weight).sum();
        Map<Step, Lane> lanes = new HashMap<>();
        Function<Step, Lane> lane =
                step ->
                        lanes.computeIfAbsent(
                                step,
                                _ ->
                                        testbed.open(
                                                step.side,
                                                step.shape,
                                                part == Part.SPEED ? RETAINED_BYTES : 0));
        List<RuntimeException> failures = new ArrayList<>();
        // Members join their groups while the first steps run.
        each(
                steps,
                failures,
                step -> {
                    var _ = lane.apply(step);
                });
        for (int cycle = 1; cycle <= cycles; cycle++) {
            System.err.printf("  warming up, %d of %d%n", cycle, cycles);
            each(steps, failures, step -> lane.apply(step).warm(step.rate, unit * step.weight));
        }
        each(steps, failures, step -> lane.apply(step).finish());
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private static void each(
            List<Step> steps, List<RuntimeException> failures, Consumer<Step> action) {
        for (Step step : List.copyOf(steps)) {
            try {
                action.accept(step);
            } catch (RuntimeException e) {
                steps.remove(step);
                failures.add(
                        new IllegalStateException(
                                "in the warm-up (" + step.side.title + "): " + e.getMessage(), e));
            }
        }
    }

    /** Single records make the most calls, and leave processor time for the compiler. */
    private static List<Step> steps(Part part, Contender host) {
        List<Step> steps =
                new ArrayList<>(
                        List.of(
                                new Step(host, Shape.SINGLE, 0, 8),
                                new Step(host, Shape.HANDLED, Traffic.LIGHT_RATE, 4)));
        if (part == Part.SPEED) {
            boolean kafka = host == Contender.KAFKA;
            Contender second = kafka ? Contender.KAFKA_SYNC : Contender.KAFKA_CLIENT;
            steps.add(new Step(host, Shape.HANDLED, 0, 4));
            steps.add(new Step(second, Shape.SINGLE, 0, kafka ? 1 : 3));
            steps.add(new Step(second, Shape.HANDLED, 10_000, kafka ? 1 : 3));
            steps.add(
                    new Step(
                            kafka ? host : second,
                            Shape.SHARED,
                            Traffic.LIGHT_RATE,
                            kafka ? 3 : 1));
        }
        return steps;
    }
}
