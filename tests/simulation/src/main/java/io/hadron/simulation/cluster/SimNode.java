package io.hadron.simulation.cluster;

import io.hadron.core.model.NodeId;
import io.hadron.simulation.broker.Broker;
import io.hadron.storage.memory.MemoryDisk;
import org.jspecify.annotations.Nullable;

/** A node: everything that survives the death of its process. */
final class SimNode {

    final NodeId id;
    final MemoryDisk disk = new MemoryDisk();

    /** Starts at 1, because session 1 of each node founded the cluster before the run. */
    long session = 1;

    long incarnation = 1;

    /** Whether the current incarnation lacks only data that was never synced. */
    boolean onlyUnsynced;

    /** True if the store doubts its last write, and the cluster may not know that yet. */
    boolean unsure;

    /**
     * The last session that really lost its last write, until no group depends on it; otherwise 0.
     */
    long damagedSession;

    /** Whether the node is switched off for good. */
    boolean buried;

    /** Number of controller decisions that the node has stored. */
    int heard;

    int toldIndex;
    long toldMs;
    @Nullable Broker process;

    SimNode(NodeId id) {
        this.id = id;
    }
}
