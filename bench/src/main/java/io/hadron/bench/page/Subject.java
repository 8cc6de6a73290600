package io.hadron.bench.page;

import static io.hadron.bench.page.Contender.BARE;
import static io.hadron.bench.page.Contender.BEFORE;
import static io.hadron.bench.page.Contender.HADRON;
import static io.hadron.bench.page.Contender.KAFKA;
import static io.hadron.bench.page.Contender.KAFKA_SYNC;
import static io.hadron.bench.page.Contender.NO_JOURNAL;
import static io.hadron.bench.page.Contender.RABBITMQ;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A row of the page. */
enum Subject {
    RATE(
            "Highest rate with p99 below 50 ms",
            Load.SEARCH,
            Detail.RATE,
            Map.of(KAFKA, 1.5, KAFKA_SYNC, 4.0)),
    P99("p99 at 3,300 records/s", Load.HANDLED, Detail.P99, Map.of(KAFKA, 0.5)),
    HANDLER("Brokers' CPU at 3,300 records/s", Load.HANDLED, Detail.RECORD_CPU, Map.of(KAFKA, 0.8)),
    LATENCY("One record at a time, p50", Load.SINGLE, Detail.P50, Map.of(KAFKA, 0.85)),
    THROUGHPUT("Publishing at full speed", Load.FULL, Detail.BYTES, Map.of(BARE, 0.8)),
    RETENTION("p99.9 at 10,000 records/s, with retention", Load.RETAINED, Detail.P999),
    COLD("Cold reads beside 3,300 records/s", Load.COLD, Detail.COLD_READS),
    COLD_P99("p99 of the records beside cold reads", Load.COLD, Detail.P99),
    PARTITIONS("p99 with keys on 1,000 busy partitions", Load.KEYED, Detail.P99),
    SHARE("p99 with an ack for each record (share group)", Load.SHARED, Detail.P99),
    JOURNAL_LATENCY(
            "One record at a time, p50", Load.JOURNAL_SINGLE, Detail.P50, Map.of(NO_JOURNAL, 0.9)),
    JOURNAL_CPU(
            "Brokers' CPU, one record at a time",
            Load.JOURNAL_SINGLE,
            Detail.RECORD_CPU,
            Map.of(NO_JOURNAL, 0.9)),
    JOURNAL_P99(
            "p99 at 3,300 records/s", Load.JOURNAL_HANDLED, Detail.P99, Map.of(NO_JOURNAL, 0.9)),
    JOURNAL_HANDLER(
            "Brokers' CPU at 3,300 records/s",
            Load.JOURNAL_HANDLED,
            Detail.RECORD_CPU,
            Map.of(NO_JOURNAL, 0.9)),
    SYNCS("Syncs for a handled record, at 100 a second", Load.COST, Detail.SYNCS, 3.5),
    CALLS("System calls for that record", Load.COST, Detail.CALLS, 45),
    WAKES("Its wakes outside syncs", Load.COST, Detail.WAKES, 13),
    ROCKSDB("RocksDB writes of a node before a receipt", Load.FOOTPRINT, Detail.AWAITED_WRITES, 0),
    COMMIT("Syncs of a node for a large commit", Load.LARGE_COMMIT, Detail.SYNCS, 1),
    WRITTEN(
            "Disk bytes for a replica's byte, at 3,300 records/s",
            Load.FOOTPRINT,
            Detail.DISK_BYTES,
            1.7),
    RESIDENT("Resident memory of a node under that load", Load.FOOTPRINT, Detail.NODE_MEMORY, 400),
    MEMORY(
            "Direct memory of a client with small records",
            Load.CLIENT_MEMORY,
            Detail.CLIENT_MEMORY,
            256),
    /** The limit in seconds is a quarter of the time without dormant partitions. */
    RESTART(
            "100,000 partitions: a killed node serves again",
            Load.PARTITIONS,
            Detail.SERVES,
            Map.of(HADRON, 10.3, BEFORE, 0.25)),
    DORMANT(
            "Terms and log entries for a dormant partition at that restart",
            Load.PARTITIONS,
            Detail.DORMANT_WORK,
            0),
    WAITING(
            "Time that a million waiting instances add to a restart",
            Load.MILLION,
            Detail.ADDED_TIME,
            2),
    DECODED("Resting instances decoded at that restart", Load.MILLION, Detail.DECODED, 20_000),
    CAPACITY(
            "Waiting instances in a heap of 256 MiB",
            Load.TEN_MILLION,
            Detail.INSTANCES,
            10_000_000),
    CONSUME(
            "Consuming by a group, acks of batches",
            Load.CONSUME,
            Detail.BYTES,
            Map.of(RABBITMQ, 1.0)),
    IDLE("Broker's CPU, 10,000 idle connections", Load.IDLE, Detail.BROKER_CPU);

    /** The rows that the README repeats. */
    static final List<Subject> HEADLINES = List.of(RATE, P99, HANDLER, LATENCY);

    final String title;
    final Load load;
    final Detail figure;

    /** The limit of Hadron's ratio to a peer. The limit under Hadron itself is for its figure. */
    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable map
    final Map<Contender, Double> targets;

    Subject(String title, Load load, Detail figure) {
        this(title, load, figure, Map.of());
    }

    Subject(String title, Load load, Detail figure, double limit) {
        this(title, load, figure, Map.of(HADRON, limit));
    }

    Subject(String title, Load load, Detail figure, Map<Contender, Double> targets) {
        this.title = title;
        this.load = load;
        this.figure = figure;
        this.targets = targets;
    }

    static List<Subject> of(Part part) {
        return Stream.of(values()).filter(row -> row.load.part == part).toList();
    }

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean moreIsBetter() {
        return Detail.MORE_IS_BETTER.contains(figure);
    }
}
