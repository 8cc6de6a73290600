package io.hadron.core.replication;

import io.hadron.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * An action that the driver of a control group's log must perform. Actions must be performed in the
 * order given, and writes must become durable in that order.
 */
public sealed interface ReplicationEffect {

    /**
     * Store the term durably as the highest one seen, then pass {@link
     * ReplicationInput.FencePersisted}. The replica answers no message of the term before that.
     */
    record PersistFence(long term) implements ReplicationEffect {}

    /** Send a message without attachments. It may be lost. */
    record Send(NodeId to, PeerMessage message) implements ReplicationEffect {}

    /**
     * Read whole batches from {@code from} on, at least one, ending at or before {@code limit}; the
     * driver chooses how many. Then pass {@link ReplicationInput.EntriesRead} or {@link
     * ReplicationInput.EntriesGone}. All entries of the range have the same term, and some may not
     * be durable yet. Each peer has at most one open request.
     *
     * @param forCopy whether a recovering leader asked for the entries; this replica then is a
     *     follower
     */
    record ReadEntries(NodeId to, long term, long from, long limit, boolean forCopy)
            implements ReplicationEffect {}

    /**
     * Send this header, an {@link PeerMessage.Entries} or {@link PeerMessage.CopiedEntries},
     * together with the bytes just read. It may be lost.
     */
    record SendEntries(NodeId to, PeerMessage header) implements ReplicationEffect {}

    /**
     * Read the group's state as of an offset at or above the low mark, then pass {@link
     * ReplicationInput.StateRead}.
     */
    record ReadState(NodeId to, long term) implements ReplicationEffect {}

    /**
     * Send this header, a {@link PeerMessage.StateOffer} or {@link PeerMessage.CopiedState},
     * together with the state just read. It may be lost.
     */
    record SendState(NodeId to, PeerMessage header) implements ReplicationEffect {}

    /**
     * In one write: delete the whole log, start a new one at {@code base}, replace the group's
     * state by the one attached to the current message, and store the term index. Then pass {@link
     * ReplicationInput.StateInstalled}. Followers and recovering leaders do this.
     */
    record InstallState(long term, long base, TermIndex terms) implements ReplicationEffect {}

    /**
     * Write the term-start control batch at {@code offset} and the term index in one write. Once it
     * is durable, pass {@link ReplicationInput.Persisted}.
     */
    record AppendTermStart(long term, long offset, TermIndex index) implements ReplicationEffect {}

    /**
     * Store the term index, which ends with the mark of this term. Once it is durable, pass {@link
     * ReplicationInput.MarkPersisted}.
     */
    record MarkTerm(long term, TermIndex index) implements ReplicationEffect {}

    /**
     * Write a batch at {@code baseOffset}. Once it is durable, pass {@link
     * ReplicationInput.Persisted}.
     */
    record Append(long term, long baseOffset, int count) implements ReplicationEffect {}

    /**
     * Write the batches attached to the current message, except those that begin before {@code
     * base}. Store the term index in the same write if it changed. Once the write is durable, pass
     * {@link ReplicationInput.Persisted} with {@code end}.
     *
     * @param changed the new term index, or null if it is unchanged
     */
    record AppendEntries(long entryTerm, long base, long end, @Nullable TermIndex changed)
            implements ReplicationEffect {}

    /**
     * Truncate the log to {@code newEnd} and store the term index in one write, then pass {@link
     * ReplicationInput.Truncated}. All entries from {@code newEnd} on must be gone, in memory and
     * on disk. The next effect appends or marks, and must be part of the same write.
     */
    record Truncate(long newEnd, TermIndex index) implements ReplicationEffect {}

    /**
     * The leader has deleted all entries below this offset, all of them committed. Delete them here
     * as well and pass {@link ReplicationInput.Trimmed}. Drivers whose replicas trim independently
     * ignore this.
     */
    record TrimTo(long lowMark) implements ReplicationEffect {}

    /**
     * Tell the controller that a majority of the term's replica set holds the log up to and
     * including the start of the term.
     */
    record EstablishTerm(long term) implements ReplicationEffect {}

    /**
     * Ask the controller for a higher term. There are two reasons. This replica may have led the
     * term before a restart and no longer knows what it sent to its followers. Or it lacks entries
     * that the most up-to-date replica has already trimmed.
     *
     * @param leader the proposed leader, or null to let the controller choose
     */
    record RequestNewTerm(long term, @Nullable NodeId leader) implements ReplicationEffect {}

    /** Start to accept writes, and to serve reads below the committed end. */
    record StartServing(long term) implements ReplicationEffect {}

    /**
     * All entries below {@code endOffset} are committed: consumers may see them, and producers may
     * rely on them. Leaders and followers emit this. A leader emits it in each term, even if the
     * term starts with a mark and commits nothing new.
     */
    record CommitAdvanced(long endOffset) implements ReplicationEffect {}

    /**
     * All entries below {@code endOffset} are committed and durable on every replica of the set,
     * learners included.
     */
    record AllAdvanced(long endOffset) implements ReplicationEffect {}

    /**
     * Tell the controller that this learner holds all committed entries and may count. Repeated
     * until the controller has acted.
     */
    record LearnerCaughtUp(long term, NodeId replica) implements ReplicationEffect {}

    /**
     * Tell the controller that this replica has lost data: it reported less than it had
     * acknowledged in this term. The replica no longer counts in this term. Repeated until the
     * controller makes it a learner.
     */
    record ReplicaDamaged(long term, NodeId replica, long acked, long reported)
            implements ReplicationEffect {}

    /** Stop serving in this term. The outcome of all waiting writes is unknown. */
    record StopServing(long term, StopReason reason) implements ReplicationEffect {}
}
