package io.hadron.bench.scale;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/** Adds up the times of several steps on one thread. */
final class Stopwatch {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private long cpuNanos;
    private long wallNanos;

    interface Step<T, E extends Exception> {
        T run() throws E;
    }

    <T, E extends Exception> T time(Step<T, E> step) throws E {
        cpuNanos -= THREADS.getCurrentThreadCpuTime();
        wallNanos -= System.nanoTime();
        T result = step.run();
        wallNanos += System.nanoTime();
        cpuNanos += THREADS.getCurrentThreadCpuTime();
        return result;
    }

    /** The thread's processor time, which leaves out the garbage collector. */
    double cpuMs() {
        return cpuNanos / 1e6;
    }

    double wallSeconds() {
        return wallNanos / 1e9;
    }
}
