package io.hadron.core.replication;

import io.hadron.core.model.NodeId;

/** An event that concerns the log of a control group. */
public sealed interface ReplicationInput {

    /**
     * The cluster controller started a term, or changed the learners of the current term. All
     * replicas and learners receive this.
     *
     * @param term at least as high as any earlier term of the group
     * @param leader the only replica that may lead the term
     * @param replicas the replica set of the term
     * @param establishedTerm the last established term, 0 for none; equals {@code term} if that is
     *     established already
     * @param establishedReplicas the replica set of the last established term, empty for none
     * @param learners replicas that receive the log but do not count for fencing, for commit or as
     *     a source of recovery: members that have lost data, and nodes that are to become members
     * @param kind how the term starts; only the leader uses this
     * @param kept the part of the log that is in the tier; only the leader uses this
     * @param unsure members of the last established set that may have lost their last write
     */
    record Designated(
            long term,
            NodeId leader,
            ReplicaSet replicas,
            long establishedTerm,
            ReplicaSet establishedReplicas,
            ReplicaSet learners,
            TermKind kind,
            CommittedPrefix kept,
            ReplicaSet unsure)
            implements ReplicationInput {

        public Designated {
            if (term < 1 || establishedTerm < 0 || establishedTerm > term) {
                throw new IllegalArgumentException(
                        "term " + term + " is below established term " + establishedTerm);
            }
            if (!replicas.contains(leader)) {
                throw new IllegalArgumentException("leader " + leader + " is not in " + replicas);
            }
            if (establishedTerm > 0 && establishedReplicas.isEmpty()) {
                throw new IllegalArgumentException("an established term needs a replica set");
            }
        }

        public Designated(
                long term,
                NodeId leader,
                ReplicaSet replicas,
                long establishedTerm,
                ReplicaSet establishedReplicas,
                ReplicaSet learners) {
            this(
                    term,
                    leader,
                    replicas,
                    establishedTerm,
                    establishedReplicas,
                    learners,
                    TermKind.BATCH,
                    CommittedPrefix.NONE,
                    ReplicaSet.NONE);
        }

        public Designated(
                long term,
                NodeId leader,
                ReplicaSet replicas,
                long establishedTerm,
                ReplicaSet establishedReplicas) {
            this(term, leader, replicas, establishedTerm, establishedReplicas, ReplicaSet.NONE);
        }
    }

    /** The fence for this term is durable. */
    record FencePersisted(long term) implements ReplicationInput {}

    /** A source outside the replication protocol showed that a higher term exists. */
    record HigherTermSeen(long term) implements ReplicationInput {}

    /**
     * A peer sent a message. The driver must keep the attached bytes until it has performed the
     * effects of this step, because {@link ReplicationEffect.AppendEntries} and {@link
     * ReplicationEffect.InstallState} refer to them.
     */
    record Received(NodeId from, PeerMessage message) implements ReplicationInput {}

    /** This peer is connected, possibly over a new connection. */
    record PeerUp(NodeId peer) implements ReplicationInput {}

    /**
     * This peer is disconnected. Messages sent earlier may be lost, and messages sent now will be.
     */
    record PeerDown(NodeId peer) implements ReplicationInput {}

    /** Append a batch with {@code count} offsets. Only valid on an established leader. */
    record Propose(int count) implements ReplicationInput {

        public Propose {
            if (count < 1) {
                throw new IllegalArgumentException("a batch needs at least one offset: " + count);
            }
        }
    }

    /**
     * Send new entries to the peers. The driver passes this at the end of each turn that appended,
     * acknowledged or read entries. Cheap if there is nothing to send.
     */
    record Replicate() implements ReplicationInput {}

    /**
     * The result of {@link ReplicationEffect.ReadEntries}. The machine returns one {@link
     * ReplicationEffect.SendEntries}, or none if the peer no longer needs the entries.
     *
     * @param term the term of the request
     * @param base the {@code from} of the request
     * @param end the end of the last batch read, above {@code base}
     * @param bytes the size of the batches read
     */
    record EntriesRead(NodeId to, long term, long base, long end, int bytes)
            implements ReplicationInput {}

    /**
     * The result of {@link ReplicationEffect.ReadEntries} if the entries have been trimmed in the
     * meantime.
     */
    record EntriesGone(NodeId to, long term, long lowMark) implements ReplicationInput {}

    /**
     * The result of {@link ReplicationEffect.ReadState}.
     *
     * @param term the term of the request
     * @param base the end of the entries that the state contains; from the low mark to the
     *     committed end
     */
    record StateRead(NodeId to, long term, long base) implements ReplicationInput {}

    /** Another part of the state offered to a replica was sent. */
    record StateSending(NodeId to, long term) implements ReplicationInput {}

    /** The state of {@link ReplicationEffect.InstallState} is durable. */
    record StateInstalled(long term, long base) implements ReplicationInput {}

    /** All entries of this replica below {@code endOffset} are durable. */
    record Persisted(long endOffset) implements ReplicationInput {}

    /** The mark of {@link ReplicationEffect.MarkTerm} is durable, and with it the log before it. */
    record MarkPersisted(long term) implements ReplicationInput {}

    /**
     * The truncation of {@link ReplicationEffect.Truncate} is durable. The driver must pass it
     * after the {@link Persisted} of all writes before the truncation, and before the {@link
     * Persisted} of all writes after it.
     */
    record Truncated(long newEnd) implements ReplicationInput {}

    /** This replica has deleted all entries below the low mark. */
    record Trimmed(long lowMark) implements ReplicationInput {}

    /**
     * Time has passed. The driver passes this about every 200 ms while {@link
     * ReplicationMachine#isRestless()} is true. The machine then repeats unanswered requests and
     * reminders.
     */
    record ReplicationTick() implements ReplicationInput {}

    /** The controller has established this term. */
    record EstablishedAccepted(long term) implements ReplicationInput {}

    /** The controller refused to establish the term, because a higher one exists. */
    record EstablishedRefused(long term, long currentTerm) implements ReplicationInput {}

    /** Storage or an operator stops the group. This is final for this machine. */
    record Stop(StopReason reason) implements ReplicationInput {}

    /**
     * The controller knows that the leader of a term has committed its log up to this end. A
     * replica ignores it unless it holds that much of the term: the last entry, or the mark behind
     * it.
     */
    record CommitRecorded(long term, long end) implements ReplicationInput {}
}
