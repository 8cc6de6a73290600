package io.hadron.bench.compare;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The loads of one step in two variants. Each ratio is taken within a pair, since the speed of a
 * machine drifts.
 */
record Pairs(Step step, Loads base, Loads other) {
    record Loads(Variant variant, List<Measurement> measured) {
        List<Double> values(ToDoubleFunction<Measurement> value) {
            return measured.stream().map(value::applyAsDouble).toList();
        }
    }

    static Pairs run(
            BiFunction<Step, Variant, Measurement> runner,
            Step step,
            Variant base,
            Variant other,
            int warmPairs,
            int pairs) {
        List<Loads> both = inTurns(runner, step, List.of(base, other), warmPairs, pairs);
        return new Pairs(step, both.get(0), both.get(1));
    }

    /** Runs any number of variants, forwards and backwards in turns. */
    static List<Loads> inTurns(
            BiFunction<Step, Variant, Measurement> runner,
            Step step,
            List<Variant> variants,
            int warmPairs,
            int pairs) {
        List<List<Measurement>> measured =
                Rounds.alternating(warmPairs, pairs)
                        .run(
                                variants,
                                (variant, pair) ->
                                        checked(runner.apply(step, variant), step, variant, pair));
        return IntStream.range(0, variants.size())
                .mapToObj(i -> new Loads(variants.get(i), measured.get(i)))
                .toList();
    }

    private static Measurement checked(Measurement load, Step step, Variant variant, int pair) {
        if (!load.result().sound()) {
            throw new IllegalStateException("a load has failed: " + load.result());
        }
        System.err.printf(
                "  %s %-7s %-9s %9.2f %s, CPU s: broker %.2f, client %.2f; others %.0f%%%n",
                step.id(),
                Rounds.name(pair),
                variant.name(),
                step.metric().of(load.result()),
                step.metric().unit(),
                load.brokerCpuSeconds(),
                load.result().clientCpuSeconds(),
                load.otherShare() * 100);
        return load;
    }

    /** Adds the step's figure and the processor times. Returns the median ratio of that figure. */
    double report(Findings findings) {
        Metric metric = step.metric();
        double ratio =
                compare(
                        findings,
                        metric.unit(),
                        load -> metric.of(load.result()),
                        step.goals().getFirst().bar());
        compare(
                findings,
                "broker CPU s/million",
                Measurement::brokerCpuSecondsPerMillion,
                new Bar.None());
        compare(
                findings,
                "client CPU s/million",
                load -> load.result().clientCpuSecondsPerMillion(),
                new Bar.None());
        long disturbed =
                Stream.concat(base.measured().stream(), other.measured().stream())
                        .filter(Measurement::spoiled)
                        .count();
        if (disturbed > 0) {
            findings.problem(
                    step.id() + ": other processes disturbed " + disturbed + " of the loads");
        }
        return ratio;
    }

    /** Adds the brokers' processor times, and holds their ratio against the step's bar for them. */
    void reportCpu(Findings findings) {
        compare(
                findings,
                "broker CPU against " + base.variant().name(),
                Measurement::brokerCpuSecondsPerMillion,
                step.cpu());
    }

    private double compare(
            Findings findings, String unit, ToDoubleFunction<Measurement> value, Bar bar) {
        String name = step.id() + ": " + unit + ", ";
        List<Double> ofBase = base.values(value);
        List<Double> ofOther = other.values(value);
        findings.add(name + base.variant().name(), ofBase);
        findings.add(name + other.variant().name(), ofOther);
        return findings.add(name + "ratio", Rounds.paired(ofOther, ofBase, (a, b) -> a / b), bar);
    }
}
