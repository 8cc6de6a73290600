package io.hadron.core.replication;

import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicationInput.EntriesRead;
import io.hadron.core.replication.ReplicationInput.StateRead;

/**
 * A role that exchanges messages with other replicas. It reports errors that must end the group to
 * the {@link ReplicaContext}.
 */
abstract sealed class ActiveRole implements ReplicationRole permits Follower, LeadingRole {

    /** The fence of the role's term is durable, so the role may now answer messages of the term. */
    abstract void fencePersisted();

    /** Handles a message of the role's term. The sender has already been checked. */
    abstract void received(NodeId from, PeerMessage message);

    abstract void entriesRead(EntriesRead read);

    abstract void entriesGone(NodeId to);

    /** More of this replica's log is durable. */
    abstract void persisted();

    /** The mark of the role's term is durable on this replica. */
    abstract void markPersisted();

    void stateRead(StateRead read) {}

    void stateSending(NodeId to) {}

    void replicate() {}

    void peerUp(NodeId peer) {}

    void peerDown(NodeId peer) {}

    void tick() {}

    boolean isRestless() {
        return false;
    }
}
