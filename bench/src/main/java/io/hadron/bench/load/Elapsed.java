package io.hadron.bench.load;

/** Measures wall time. */
public final class Elapsed {
    private Elapsed() {}

    public static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    public static double seconds(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return secondsSince(start);
    }
}
