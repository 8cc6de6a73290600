package io.hadron.bench.compare;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The CPU time of other processes, and the time that the host took from this virtual machine. This
 * process and its descendants do not count. Neither do kernel threads, since they write the data of
 * the measured brokers.
 *
 * @param atNanos time of the measurement, as {@link System#nanoTime}
 * @param processes all processes of the machine, by their id
 * @param own the ids of the processes that do not count
 * @param stolenSeconds time taken by the host
 */
public record OtherLoad(
        long atNanos, Map<Long, ProcessStat> processes, Set<Long> own, double stolenSeconds) {
    private static final long KERNEL = 2;
    private static final int STEAL = 8;
    private static final double NANOS = 1e9;

    public static OtherLoad now() {
        return of(
                System.nanoTime(),
                ProcessStat.all(),
                ProcessHandle.current().pid(),
                ProcessStat.machineSeconds(STEAL));
    }

    /** The ancestors of {@code self} do not count: they collect the time of its orphans. */
    static OtherLoad of(
            long atNanos, Map<Long, ProcessStat> processes, long self, double stolenSeconds) {
        Set<Long> own = lineage(self, processes);
        for (long pid : processes.keySet()) {
            Set<Long> lineage = lineage(pid, processes);
            if (lineage.contains(self) || lineage.contains(KERNEL)) {
                own.add(pid);
            }
        }
        return new OtherLoad(atNanos, processes, own, stolenSeconds);
    }

    /** Returns the ids of a process and its ancestors. */
    private static Set<Long> lineage(long pid, Map<Long, ProcessStat> processes) {
        Set<Long> found = new HashSet<>();
        ProcessStat at = processes.get(pid);
        while (at != null && found.add(at.pid())) {
            at = processes.get(at.parent());
        }
        return found;
    }

    /**
     * Returns the share of the machine that other processes have used since an earlier measurement,
     * from 0 to 1.
     */
    public double shareSince(OtherLoad before) {
        // When a parent ends, the processes above or below it are no relatives any more. Both sums
        // must leave them out, or the time of their whole lives would count for this interval.
        Set<Long> leftOut = new HashSet<>(own);
        leftOut.addAll(before.own);
        double taken =
                Math.max(0, secondsWithout(leftOut) - before.secondsWithout(leftOut))
                        + Math.max(0, stolenSeconds - before.stolenSeconds);
        double wall = (atNanos - before.atNanos) / NANOS;
        return taken / (wall * Runtime.getRuntime().availableProcessors());
    }

    private double secondsWithout(Set<Long> leftOut) {
        return processes.values().stream()
                .filter(process -> !leftOut.contains(process.pid()))
                .mapToDouble(process -> process.cpuSeconds() + process.reapedCpuSeconds())
                .sum();
    }
}
