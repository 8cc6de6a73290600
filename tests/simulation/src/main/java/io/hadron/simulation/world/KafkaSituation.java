package io.hadron.simulation.world;

/** The situations that runs with Kafka's transactions must meet. */
public enum KafkaSituation {
    /** Readers have got the records of a confirmed commit. */
    COMMIT_READ,
    /** Readers have got the records of a commit that was never confirmed to its producer. */
    UNCONFIRMED_COMMIT_READ,
    /** A transaction with acknowledged records was aborted. */
    ACKED_RECORDS_ABORTED,
    /** A producer has asked for a commit after its successor began. */
    COMMIT_FENCED,
    /** A transaction has committed records to the compacted stream. */
    COMMIT_IN_COMPACTED_STREAM
}
