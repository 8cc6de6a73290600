package io.hadron.simulation.world;

/**
 * The situations that runs with mirrors and backups must meet, or their checks would prove little.
 */
public enum Situation {
    /** A new leader of the mirror has continued the copy. */
    COPY_IN_LATER_TERM,
    /** A replica of the mirror has dropped an uncommitted tail. */
    MIRROR_CUT,
    /** A replica of the mirror has got a copy of the state. */
    MIRROR_REPLACED,
    MIRROR_OVERTAKEN,
    COPY_OF_COMPACTED_LOG,
    DIVERGED,
    SOURCE_GONE,
    STALE,
    /** A following group has finished a message beyond an unfinished one. */
    FOLLOWED_WITH_HOLES,
    PROMOTED_BEHIND,
    PROMOTED_CAUGHT_UP,
    POINT_UNDER_FAULTS,
    INCREMENT,
    /** A transaction was open at a cut, and has committed later. */
    COMMIT_AFTER_CUT,
    ACK_OF_TRANSACTION_IN_POINT,
    KAFKA_TRANSACTION_IN_POINT,
    ENDED_INSTANCE_IN_POINT,
    CUT_REPEATED_FOR_TERM,
    CUT_REPEATED_FOR_PASS,
    RESTORE_UNDER_FAULTS,
    /** A restored group had finished messages and unfinished ones. */
    RESTORED_MIDWAY
}
