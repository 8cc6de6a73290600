package io.hadron.core.transaction;

/** The state of a transaction id, as the leader of its controller knows it. */
public enum Phase {
    /** Neither this leader nor an earlier one has given out the id. A later leader may have. */
    UNKNOWN,
    /** The transaction may still commit or roll back. It may not have sent a statement yet. */
    OPEN,
    /** The decision is on its way to the log. Nothing rolls the transaction back in this term. */
    DECIDING,
    /** The transaction is committed, and some participants have not confirmed it yet. */
    COMMITTING,
    COMMITTED,
    ROLLED_BACK,
    /** The id is too old: its outcome is no longer stored. */
    FORGOTTEN
}
