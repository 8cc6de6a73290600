package io.hadron.control.log;

import io.hadron.control.shard.StoredBatch;
import io.hadron.core.replication.StopReason;

/** Receives the notifications of a {@link ReplicaLog} for its owner, on the log's shard. */
public interface LogListener {
    /**
     * The term is established: accept writes and serve reads. Every entry in the log is committed,
     * or its commit is about to be reported.
     */
    void startServing(long term);

    /** Everything below this offset is durable on this node. Called only while the log serves. */
    void durable(long end);

    /** Everything below this offset is committed. Called on leaders and followers. */
    void committed(long end);

    /** Everything below this offset is durable on every replica. */
    void durableOnAll(long end);

    /**
     * A batch from the leader was appended; it is neither durable nor committed yet. The log owns
     * the batch: retain it to keep it.
     */
    void replicated(StoredBatch batch);

    /** The log was truncated: it ends at this offset now. */
    void cut(long newEnd);

    /**
     * The leader has deleted its log below this offset; everything below it is committed. Groups
     * whose replicas trim independently ignore this.
     */
    void leaderTrimmed(long lowMark);

    /** The group's state was replaced by a copy. The log is empty and starts at its low mark. */
    void replaced(StoredState state);

    /**
     * The leader's term may end soon, or in this turn. Entries that were held back can still be
     * appended.
     */
    default void termMayEnd() {}

    /** Stop serving. The outcome of pending requests is unknown. */
    void stopServing(long term, StopReason reason);
}
