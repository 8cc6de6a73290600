package io.hadron.bench.cost;

import io.hadron.bench.cost.count.Instruments;
import io.hadron.launch.Jvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The size of a run.
 *
 * @param root the clone of the sources
 * @param parent the directory in which the nodes get a temporary one
 * @param seconds measured seconds of a row
 * @param brief whether this is the short form
 */
record Plan(Path root, Path parent, int nodes, int seconds, boolean brief) {
    /**
     * The store prepares its log for small writes after 128 of them. Only wakes and time depend on
     * that.
     */
    int warmUnits() {
        return brief ? 30 : 150;
    }

    Plan onOneNode() {
        return new Plan(root, parent, 1, seconds, brief);
    }

    /** The check has no time for this, and repeats disturbed rows instead. */
    boolean waitsForRest() {
        return seconds > 1;
    }

    /** The rebalancer plans every five seconds, so one of two slices is free of that. */
    int restSlices() {
        return Math.max(2, seconds / 2);
    }

    Duration restSlice() {
        return Duration.ofMillis(brief ? 250 : 1000);
    }

    List<String> jvmFlags(Instruments instruments) {
        Path files = root.resolve("packaging/jvm");
        List<String> flags = new ArrayList<>(Jvm.flags("@" + files.resolve("server.args")));
        // The optimizing compiler removes allocations, at moments that differ from run to run.
        flags.addAll(Jvm.flagsOf("short-lived.args"));
        flags.addAll(
                List.of(
                        "-Xms256m",
                        "-Xmx512m",
                        "-XX:ActiveProcessorCount=2",
                        "-XX:-UsePerfData",
                        instruments.jvmFlag()));
        // Without this, the JVM generates classes after the 127th call of each method handle.
        flags.add("-Djava.lang.invoke.MethodHandle.CUSTOMIZE_THRESHOLD=-1");
        // The detector allocates a stack trace for buffers that it picks at random.
        flags.add("-Dio.netty.leakDetection.level=disabled");
        // The class archive of the tests fits only wide headers.
        flags.add(brief ? "-XX:-UseCompactObjectHeaders" : "-XX:CompileThresholdScaling=0.25");
        return flags;
    }
}
