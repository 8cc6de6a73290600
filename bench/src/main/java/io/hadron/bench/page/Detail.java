package io.hadron.bench.page;

import java.util.EnumSet;
import java.util.Set;

/** A figure of a run. The names are stored in the results. */
enum Detail {
    RATE("rate", "records/s"),
    P50("p50", "ms"),
    P99("p99", "ms"),
    P999("p99.9", "ms"),
    RECORD_CPU("brokers", "µs/record"),
    BROKER_CPU("brokers", "% of a core"),
    COMPILER_CPU("their compilers", "%"),
    CLIENT_CPU("client", "%"),
    KERNEL_CPU("kernel threads", "%"),
    RESTING_CPU("resting clusters", "%"),
    DISK_WAIT("waiting for the disk", "%"),
    MEMORY("brokers' memory", "MiB"),
    COPIES("written", ""),
    WRITE_BACK("write-back", "s"),
    DISK_READS("disk reads", "MiB/s"),
    OTHER_LOAD("other load", "%"),
    FAIL_OVER("the other nodes serve the active partitions", "s"),
    LONGEST_WRITE("the longest wait for an ack after that", "s"),
    ALL_OPEN("the killed node is ready", "s"),
    ALL_LED("all partitions are available", "s"),
    EMPTY_RESTART("a nearly empty node completes an instance", "s"),
    FULL_RESTART("a node with a million waiting instances completes one", "s"),
    BYTES("payload", "MiB/s"),
    COLD_READS("cold reads", "MiB/s"),
    SYNCS("syncs", ""),
    CALLS("system calls", ""),
    WAKES("wakes outside syncs", ""),
    AWAITED_WRITES("awaited writes of RocksDB", ""),
    DISK_BYTES("disk bytes", ""),
    NODE_MEMORY("memory of the largest node", "MiB"),
    CLIENT_MEMORY("client's memory", "KiB"),
    SERVES("the killed node serves", "s"),
    DORMANT_WORK("terms and log entries", ""),
    ADDED_TIME("added time", "s"),
    DECODED("decoded instances", ""),
    INSTANCES("instances", ""),
    WARM_UP("warm-up", "s"),
    WORKFLOWS("rate", "workflows/s"),
    WORKFLOW_CPU("servers", "µs/workflow"),
    OPEN("open workflows", "");

    static final Set<Detail> OF_RESTART = EnumSet.range(FAIL_OVER, FULL_RESTART);
    static final Set<Detail> MORE_IS_BETTER =
            EnumSet.of(RATE, BYTES, COLD_READS, INSTANCES, WORKFLOWS);

    /** The figures that assume records of 1 KiB. */
    static final Set<Detail> OF_PAYLOAD = EnumSet.of(BYTES, COPIES, DISK_BYTES);

    final String title;
    final String unit;

    Detail(String title, String unit) {
        this.title = title;
        this.unit = unit;
    }

    String text(double value) {
        return (Numbers.text(value) + " " + unit).strip();
    }
}
