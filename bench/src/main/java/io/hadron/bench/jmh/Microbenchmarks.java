package io.hadron.bench.jmh;

import io.hadron.launch.Jvm;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;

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
        ChainedOptionsBuilder options =
                new OptionsBuilder()
                        .shouldFailOnError(true)
                        .jvmArgs(Jvm.flags("-Xmx1g").toArray(String[]::new));
        for (String pattern : patterns) {
            options.include(pattern);
        }
        if (json != null) {
            options.resultFormat(ResultFormatType.JSON).result(json);
        }
        if (quick) {
            options.warmupIterations(0).measurementIterations(1);
        }
        try {
            return !new Runner(options.build()).run().isEmpty();
        } catch (RunnerException e) {
            throw new IllegalStateException("a benchmark failed", e);
        }
    }
}
