package io.hadron.simulation.controller;

/**
 * The objects and clients of a run. Most loads include the plain one, and out tables include
 * transactions.
 */
public enum Load {
    PLAIN,
    /** Clients move messages between streams in transactions. */
    TRANSACTIONS,
    /** Producers repeat ids to OutTable streams, whose groups are ordered by key. */
    OUT_TABLE,
    /** Workers run the stages of a pipeline, and an operator interferes. */
    PIPELINES,
    /** Writers set and delete the keys of a compacted stream. */
    COMPACTION,
    /** Producers of Kafka's protocol write to two streams in transactions. */
    KAFKA,
    /** Both: these producers write to the compacted stream too. */
    KAFKA_COMPACTION,
    /** A mirror or backups copy a stream. Each seed draws a {@link MirrorPlan}. */
    MIRROR,
    /** A pipeline has a random graph with branches, waits, lists and compensation. */
    WORKFLOWS,
    /** Schedules write to a stream that is trimmed. */
    SCHEDULES,
    /** A shop charges, ships and refunds orders, and a ledger judges it. */
    LEDGER,
    /** The shop, with restores, promotions and forced recoveries. */
    DISASTERS,
    /** Subscriptions run in rounds and call children, and a ledger judges them. */
    LOOPS,
    /** Nodes stay away or die under the plain load, and the cluster heals itself. */
    HEAL,
    /** The plain load comes and goes, so that partitions become dormant. */
    DORMANT,
    /** Old records move to a bucket. Each seed draws a {@link TierPlan}. */
    TIER,
    /** Machines crash under the plain load, and their last writes are torn or damaged. */
    TORN,

    /**
     * Records come in bursts, and a group takes hundreds at a time with acks that nobody awaits.
     */
    BULK;

    public boolean hasPlain() {
        return this != MIRROR
                && this != WORKFLOWS
                && this != SCHEDULES
                && this != LEDGER
                && this != DISASTERS
                && this != LOOPS
                && this != TIER;
    }

    public boolean hasKafka() {
        return this == KAFKA || this == KAFKA_COMPACTION;
    }

    public boolean hasCompaction() {
        return this == COMPACTION || this == KAFKA_COMPACTION;
    }

    /** Whether clients move messages in transactions. */
    public boolean hasMovers() {
        return this == TRANSACTIONS || this == OUT_TABLE;
    }

    public Load atLeast(Load other) {
        if ((hasKafka() || other.hasKafka()) && (hasCompaction() || other.hasCompaction())) {
            return KAFKA_COMPACTION;
        }
        return compareTo(other) >= 0 ? this : other;
    }
}
