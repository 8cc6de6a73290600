package io.hadron.bench.scale;

import io.hadron.bench.compare.Findings;
import java.util.List;

/** The figures and checks of one subject. */
record Section(Findings findings, String name) {
    void add(String figure, double value) {
        findings.add(name + ": " + figure, List.of(value));
    }

    void add(String figure, Stopwatch watch) {
        add(figure + ", CPU ms", watch.cpuMs());
    }

    void bytes(String figure, long bytes) {
        add(figure + ", kB", bytes / 1e3);
    }

    <T, E extends Exception> T time(String figure, Stopwatch.Step<T, E> step) throws E {
        Stopwatch watch = new Stopwatch();
        T result = watch.time(step);
        add(figure, watch);
        return result;
    }

    void check(boolean holds, String problem) {
        if (!holds) {
            findings.problem(name + ": " + problem);
        }
    }
}
