package io.hadron.bench.jmh;

import io.hadron.launch.Jvm;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Runs the benchmarks of this package. Only this class needs JMH on the class path. */
public final class Microbenchmarks {
    private Microbenchmarks() {}

    /**
     * Runs benchmarks in separate processes.
     *
     * @param patterns regular expressions for benchmark names
     * @param json file for the results; null = none
     * @param quick whether to run only one short iteration of each
     * @return whether any benchmark ran
     */
    public static boolean run(List<String> patterns, @Nullable String json, boolean quick) {
        ChainedOptionsBuilder options = options();
        for (String pattern : patterns) {
            options.include(pattern);
        }
        if (json != null) {
            options.resultFormat(ResultFormatType.JSON).result(json);
        }
        if (quick) {
            options.warmupIterations(0).measurementIterations(1);
        }
        return !results(options).isEmpty();
    }

    /** The time and the allocated memory of one call, for each iteration. */
    public record Cost(List<Double> nanos, List<Double> bytes) {}

    /** Runs one benchmark whose score is nanoseconds, and prints nothing. */
    public static Cost costOf(String pattern) {
        List<IterationResult> iterations =
                results(
                                options()
                                        .include(pattern)
                                        .addProfiler(GCProfiler.class)
                                        .verbosity(VerboseMode.SILENT))
                        .stream()
                        .flatMap(run -> run.getAggregatedResult().getIterationResults().stream())
                        .toList();
        return new Cost(
                iterations.stream().map(each -> each.getPrimaryResult().getScore()).toList(),
                iterations.stream().map(Microbenchmarks::allocated).toList());
    }

    private static double allocated(IterationResult iteration) {
        return Objects.requireNonNull(iteration.getSecondaryResults().get("gc.alloc.rate.norm"))
                .getScore();
    }

    private static ChainedOptionsBuilder options() {
        return new OptionsBuilder()
                .shouldFailOnError(true)
                .jvmArgs(Jvm.flags("-Xmx1g").toArray(String[]::new));
    }

    private static Collection<RunResult> results(ChainedOptionsBuilder options) {
        try {
            return new Runner(options.build()).run();
        } catch (RunnerException e) {
            throw new IllegalStateException("a benchmark failed", e);
        }
    }
}
