package io.hadron.bench.page;

import io.hadron.bench.compare.Broker;
import io.hadron.bench.compare.ProcessStat;
import io.hadron.bench.load.Latency;
import io.hadron.bench.sustain.Slice;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Some slices of a load in a row, with the usage before and after them. */
record Span(List<Slice> slices, Latency latency, Usage before, Usage after) {
    static final int RECORD_BYTES = 1 << 10;

    private static final double MIB = 1 << 20;

    /** The resolution of processor times. */
    private static final double TICK_SECONDS = 0.01;

    static double mib(double records) {
        return records * RECORD_BYTES / MIB;
    }

    Map<Detail, Double> details(Broker broker) {
        Map<Detail, Double> all = new TreeMap<>();
        double records = slices.stream().mapToDouble(Slice::records).sum();
        double compiler = after.compilerCpuSince(before);
        double cpu = Math.max(TICK_SECONDS, after.brokerCpu() - before.brokerCpu() - compiler);
        if (records > 0) {
            double rate = records / slices.stream().mapToDouble(Slice::seconds).sum();
            all.put(Detail.RATE, rate);
            all.put(Detail.BYTES, mib(rate));
            all.put(Detail.RECORD_CPU, cpu * 1e6 / records);
        }
        if (latency.max() > 0) {
            all.put(Detail.P50, latency.p50());
            all.put(Detail.P99, latency.p99());
            all.put(Detail.P999, latency.p999());
            all.put(Detail.COPIES, after.writtenSince(before).getMin() / (records * RECORD_BYTES));
            all.put(
                    Detail.DISK_BYTES,
                    after.writtenSince(before).getAverage() / (records * RECORD_BYTES));
        }
        all.put(Detail.BROKER_CPU, percent(cpu));
        all.put(Detail.COMPILER_CPU, percent(compiler));
        all.put(Detail.CLIENT_CPU, percent(after.clientCpu() - before.clientCpu()));
        all.put(Detail.KERNEL_CPU, percent(after.kernelCpuSince(before)));
        all.put(Detail.DISK_WAIT, percent(after.diskWait() - before.diskWait()));
        all.put(Detail.MEMORY, broker.residentMib());
        all.put(
                Detail.NODE_MEMORY,
                broker.nodes().stream()
                        .mapToDouble(node -> ProcessStat.residentMib(node.pid()))
                        .max()
                        .orElseThrow());
        all.put(
                Detail.DISK_READS,
                (after.read() - before.read()) / MIB / after.secondsSince(before));
        all.put(Detail.OTHER_LOAD, otherLoad());
        return all;
    }

    double otherLoad() {
        return 100 * after.others().shareSince(before.others());
    }

    double percent(double cpuSeconds) {
        return 100 * cpuSeconds / after.secondsSince(before);
    }
}
