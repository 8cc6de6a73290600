package io.hadron.bench.page;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A row of the page. */
enum Subject {
    /** No row any more. In a command it names the rows that have replaced it. */
    RATE("Highest throughput with p99 below 50 ms", Load.HEAVY, Detail.RATE),
    WORKFLOWS("Workflows at full load", Load.WORKFLOWS, Detail.WORKFLOWS),
    WORKFLOW_CPU("Server CPU at full load", Load.WORKFLOWS, Detail.WORKFLOW_CPU),
    WORKFLOW_LATENCY("Median time of one workflow alone", Load.WORKFLOW, Detail.P50),
    CLUSTER_WORKFLOWS("Workflows at full load", Load.CLUSTER_WORKFLOWS, Detail.WORKFLOWS),
    CLUSTER_WORKFLOW_CPU("Server CPU at full load", Load.CLUSTER_WORKFLOWS, Detail.WORKFLOW_CPU),
    CLUSTER_WORKFLOW_LATENCY(
            "Median time of one workflow alone", Load.CLUSTER_WORKFLOW, Detail.P50),
    P99("p99 latency at 3,300 records/s", Load.HANDLED, Detail.P99),
    P99_10K("p99 latency at 10,000 records/s", Load.MEDIUM, Detail.P99),
    P99_30K("p99 latency at 30,000 records/s", Load.HEAVY, Detail.P99),
    HANDLER("Broker CPU at 3,300 records/s", Load.HANDLED, Detail.RECORD_CPU),
    LATENCY("Median latency, one record at a time", Load.SINGLE, Detail.P50),
    THROUGHPUT("Publishing at full speed", Load.FULL, Detail.BYTES),
    CATCH_UP("A group catches up, records of 1 KiB", Load.BACKLOG, Detail.RATE),
    CATCH_UP_SMALL("A group catches up, records of 100 bytes", Load.SMALL_BACKLOG, Detail.RATE),
    RETENTION("p99.9 at 10,000 records/s, with retention", Load.RETAINED, Detail.P999),
    COLD("Cold reads beside 3,300 records/s", Load.COLD, Detail.COLD_READS),
    COLD_P99("p99 of the records beside cold reads", Load.COLD, Detail.P99),
    PARTITIONS("p99 with keys on 1,000 busy partitions", Load.KEYED, Detail.P99),
    SHARE("p99 with an ack for each record (share group)", Load.SHARED, Detail.P99),
    JOURNAL_LATENCY("Median latency, one record at a time", Load.JOURNAL_SINGLE, Detail.P50),
    JOURNAL_CPU("Broker CPU, one record at a time", Load.JOURNAL_SINGLE, Detail.RECORD_CPU),
    JOURNAL_P99("p99 latency at 3,300 records/s", Load.JOURNAL_HANDLED, Detail.P99),
    JOURNAL_HANDLER("Broker CPU at 3,300 records/s", Load.JOURNAL_HANDLED, Detail.RECORD_CPU),
    SYNCS(
            "Syncs of all nodes for a record that is published, consumed and acked",
            Load.COST,
            Detail.SYNCS),
    CALLS("System calls for that record", Load.COST, Detail.CALLS),
    WAKES("Thread wake-ups for that record, outside syncs", Load.COST, Detail.WAKES),
    ROCKSDB("RocksDB writes of a node before a receipt", Load.FOOTPRINT, Detail.AWAITED_WRITES),
    COMMIT("Syncs of a node for a large commit", Load.LARGE_COMMIT, Detail.SYNCS),
    WRITTEN(
            "Bytes that a replica writes per payload byte, at 3,300 records/s",
            Load.FOOTPRINT,
            Detail.DISK_BYTES),
    RESIDENT("Resident memory of a node under that load", Load.FOOTPRINT, Detail.NODE_MEMORY),
    MEMORY(
            "Direct memory of a client with small records",
            Load.CLIENT_MEMORY,
            Detail.CLIENT_MEMORY),
    RESTART(
            "100,000 partitions: a killed node serves its active partitions again",
            Load.PARTITIONS,
            Detail.SERVES),
    DORMANT(
            "Terms and log entries for a dormant partition at that restart",
            Load.PARTITIONS,
            Detail.DORMANT_WORK),
    WAITING(
            "Time that a million waiting workflow instances add to a restart",
            Load.MILLION,
            Detail.ADDED_TIME),
    DECODED("Waiting instances decoded at that restart", Load.MILLION, Detail.DECODED),
    CAPACITY("Waiting instances in a heap of 256 MiB", Load.TEN_MILLION, Detail.INSTANCES),
    CONSUME("Consuming by a group, acks of batches", Load.CONSUME, Detail.BYTES),
    IDLE("Broker CPU, 10,000 idle connections", Load.IDLE, Detail.BROKER_CPU);

    /** The rows that the README repeats. */
    static final List<Subject> HEADLINES =
            List.of(WORKFLOWS, WORKFLOW_LATENCY, P99_30K, HANDLER, CATCH_UP_SMALL);

    final String title;
    final Load load;
    final Detail figure;

    Subject(String title, Load load, Detail figure) {
        this.title = title;
        this.load = load;
        this.figure = figure;
    }

    static Stream<Subject> rows() {
        return Stream.of(values()).filter(row -> row != RATE);
    }

    static List<Subject> of(Part part) {
        return rows().filter(row -> row.load.part == part).toList();
    }

    boolean isNamedIn(List<Subject> names) {
        return names.contains(this)
                || (names.contains(RATE) && (this == P99_10K || this == P99_30K));
    }

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean moreIsBetter() {
        return Detail.MORE_IS_BETTER.contains(figure);
    }
}
