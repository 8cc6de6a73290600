package io.hadron.core.replication;

import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicationEffect.Send;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The data that successive roles of a replica share. */
final class ReplicaContext {

    final NodeId self;
    final PushWindow window;
    final List<ReplicationEffect> effects = new ArrayList<>(0);
    final ReplicaLog log;

    /** Peers that are known to be disconnected. */
    private Set<NodeId> down = Collections.emptySet();

    private long sessions;
    private @Nullable StopReason verdict;

    ReplicaContext(NodeId self, ReplicaState state, PushWindow window) {
        this.self = self;
        this.window = window;
        this.log = new ReplicaLog(state, effects);
    }

    boolean isDown(NodeId peer) {
        return down.contains(peer);
    }

    void peerDown(NodeId peer) {
        if (down.isEmpty()) {
            down = new TreeSet<>();
        }
        down.add(peer);
    }

    void peerUp(NodeId peer) {
        if (down.remove(peer) && down.isEmpty()) {
            down = Collections.emptySet();
        }
    }

    void emit(ReplicationEffect effect) {
        effects.add(effect);
    }

    void send(NodeId to, PeerMessage message) {
        effects.add(new Send(to, message));
    }

    /** Returns a new session number. It is unique in the life of this process, over all terms. */
    long nextSession() {
        return ++sessions;
    }

    /** Stops the group on this replica after the current input is handled. */
    void giveUp(StopReason reason) {
        verdict = reason;
    }

    @Nullable StopReason verdict() {
        return verdict;
    }
}
