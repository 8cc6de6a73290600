package io.hadron.history;

/** The promises that a history can break. */
public enum Rule {
    /** Every acknowledged value is in the final read at its offset, or below the low mark. */
    P1_NO_LOSS,
    /** All clients see the same value and term at an offset, at any time. */
    P2_AGREEMENT,
    /** Every value that is read was sent, and was not refused. */
    P3_NO_INVENTION,
    /** Every value that was ever read is in the final read at its offset, or below the low mark. */
    P4_STABILITY,
    /** Offsets follow real time, and the order within a session. */
    P5_ORDER,
    /** A sequential reader skips no record and receives none twice. */
    P6_NO_HIDDEN_HOLE,
    /** A value has only one offset, however often it was sent. */
    P7_IDEMPOTENCE,
    /** Every message is acked, given up, outstanding, or not delivered yet. None disappears. */
    C1_NO_VANISHING,
    /** An acked message is not delivered again. */
    C2_ACK_IS_FINAL,
    /** An acked message is finished in the final state of its group. */
    C3_DURABLE_ACK,
    /** Only one member holds a message at a time. */
    C4_ONE_HOLDER,
    /**
     * A message is not attempted more often than allowed. It has at most one dead letter, and none
     * if it was acked.
     */
    C5_DEAD_LETTERS,
    /** A group that delivers one message at a time processes a partition in order. */
    C6_ORDER,
    /** A nacked message is not delivered again before its delay is over. */
    C7_NACK_DELAY,
    /** At most one attempt of a message begins without a confirmed take. */
    C8_COUNTED_ATTEMPTS,
    /**
     * T-A: all records of a transaction are there, once, or none; every answer about its outcome
     * agrees.
     */
    TA_ATOMICITY,
    /** T-B: readers and groups are shown all committed records and no others. */
    TB_ISOLATION,
    /** T-D: after healing, every transaction ends at every participant. */
    TD_CONVERGENCE,
    /** T-E: of the transactions that ack a message, exactly one commits. */
    TE_EXACTLY_ONCE,
    /** T-F: an offset that a client was told is the offset of the committed record. */
    TF_TOLD_OFFSETS,
    /**
     * T-G: one of Kafka's producers writes and commits nothing after its id has got a newer epoch.
     */
    TG_FENCING,
    /** Within the horizon, an OutTable stream has at most one record for each id. */
    O1_ONE_RECORD,
    /** A receipt names the offset of the record with its id. */
    O2_TRUE_RECEIPT,
    /** Every id that was sent is there, in whatever order the ids came. */
    O3_EXACT_SET,
    /** A duplicate is confirmed only if the first record is committed. */
    O4_TRUE_DUPLICATE,
    /** The index of every replica agrees with the log. */
    O5_INDEX_FOLLOWS_LOG,
    /**
     * Beyond the horizon an id is refused, not stored again. Within it, no stored id is called too
     * old.
     */
    O6_LOUD_HORIZON,
    /**
     * The messages of a key are handed out one at a time, in order, each after the ack of the one
     * before.
     */
    K1_KEY_ORDER,
    /** A failing key holds up no other key. */
    K2_KEYS_APART,
    /** A delayed message is not handed out before its time. */
    K3_DELAY,
    /**
     * A stage completes once in each run. Its outputs appear once, as declared, or not at all. So
     * does a dead letter.
     */
    W1_ONE_COMPLETION,
    /**
     * A task follows the completions of its predecessors, and gets the event and their committed
     * outputs.
     */
    W2_TRUE_INPUTS,
    /** Every committed event that matches starts one instance. No other record starts one. */
    W3_ONE_INSTANCE,
    /** An instance keeps the revision that it began with. */
    W4_REVISION_KEPT,
    /** After healing, every instance ends or is parked. A parked one ends after a retry. */
    W5_ALL_END,
    /** With key ordering, an instance begins after the earlier ones of its key have ended. */
    W6_KEY_ORDER,
    /** No stage of a run completes after the run was cancelled. */
    W7_CANCEL_IS_FINAL,
    /** No task is handed out before its back-off, or the delay of its event, is over. */
    W8_DELAYS,
    /** Every record that is read from a compacted stream equals the one published at its offset. */
    L1_SAME_RECORD,
    /** The log of every replica that has caught up gives the newest value of each key. */
    L2_REPLICAS_AGREE,
    /** A reader that finishes within the tombstone time gets the newest value of each key. */
    L3_READERS_AGREE,
    /** Every message is finished or was replaced, also a tombstone. */
    L4_FINISHED_OR_REPLACED,
    /**
     * A mirror holds only committed records of its source, at their offsets. Missing ones were
     * compacted, or trimmed and counted.
     */
    M1_TRUE_COPY,
    /** Nothing is copied after a divergence, and a mirror's committed end never falls. */
    M2_ONE_HISTORY,
    /** A following group never finishes a message that the source's group has not finished. */
    M3_PROGRESS_FOLLOWS,
    /**
     * A point of a backup has all earlier records, whole transactions, and the results of its acks.
     * A restore gives the point.
     */
    B1_POINT_RESTORES,
    /** The instances and stages of a workflow are in the states that the rules give. */
    G1_STATES_FOLLOW_RULES,
    /** A task has begun by the rules, and gets their inputs, item and cause. */
    G2_TRUE_INPUTS,
    /** A completion is stored as reported. Each output and dead letter is in its stream once. */
    G3_OUTPUTS_ONCE,
    /** No awaited event is lost. No wait expires early, or although its event came in time. */
    G4_EVENTS_ARRIVE,
    /** After the faults, every instance of a workflow ends. */
    G5_ALL_END,
    /** A snapshot with the later records gives the same state as all records. */
    G6_SNAPSHOT_IS_REPLAY,
    /** Each round has its own idempotency keys, keeps them, and follows the round before. */
    U1_ROUND_KEYS,
    /** No round begins after a cancellation. */
    U2_NO_ROUND_AFTER_CANCEL,
    /** Each end of an instance has one event. */
    U3_ONE_EVENT_PER_END,
    /** A call starts one child, and gets the result of that child. */
    U4_CHILD_ONCE,
    /** A child ends with its parent, and before the parent compensates a cancellation. */
    U5_CHILD_ENDS_WITH_PARENT,
    /** An event ends one wait in one round. */
    U6_EVENT_IN_ONE_ROUND,
    /** Each due time of a schedule has one event, or the next event counts it as skipped. */
    Y1_DUE_TIMES_ONCE,
    /**
     * In a dense stream, each offset from 0 on is taken by a record or the marker of a transaction.
     * Copies and accepted losses may leave gaps.
     */
    N1_NO_GAPS,
    /** After an answered deletion, neither that leader nor a later one serves a deleted record. */
    N2_DELETED_FOR_GOOD,
    /**
     * A record leaves a replica's disk only if it is deleted, or is in a stored and committed pack.
     */
    TS1_STORED_BEFORE_TRIM,
    /** A file leaves the tier only if all its offsets are deleted, or its stream is. */
    TS2_PACKS_STAY,
    /** Only retention and trims delete records. No reader or group skips any other record. */
    TS3_NO_SKIP
}
