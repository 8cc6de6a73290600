package io.hadron.harness.cluster;

import io.hadron.fixtures.proxy.LinkKind;
import io.hadron.fixtures.proxy.WayFault;

/** Injects faults into the network between the nodes of a cluster. */
public interface Network {
    /** Sets the fault for one direction between two nodes and one kind of connection. */
    void fault(int from, int to, LinkKind kind, WayFault fault);

    /** Resets the open connections between two nodes. */
    void reset(int one, int other);

    /**
     * Returns an index for a client's process, which faults take in place of a node's. It applies
     * to connections that are opened after the first call.
     */
    default int client(long pid) {
        throw new UnsupportedOperationException("only proxies tell clients apart");
    }

    /** Ends all faults. */
    void heal();

    /** Returns how often a fault has affected traffic so far. */
    long hits();

    /** Sets the fault for one direction between two nodes and all connections between nodes. */
    default void fault(int from, int to, WayFault fault) {
        fault(from, to, LinkKind.PEER, fault);
        fault(from, to, LinkKind.CONTROLLER, fault);
    }

    /** Blocks one kind of connection between two nodes in both directions. */
    default void cut(int one, int other, LinkKind kind) {
        fault(one, other, kind, WayFault.BLOCKED);
        fault(other, one, kind, WayFault.BLOCKED);
    }

    /** Blocks all connections between two nodes in both directions. */
    default void cut(int one, int other) {
        fault(one, other, WayFault.BLOCKED);
        fault(other, one, WayFault.BLOCKED);
    }
}
