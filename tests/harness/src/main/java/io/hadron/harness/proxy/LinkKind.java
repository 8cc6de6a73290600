package io.hadron.harness.proxy;

/** The purpose of a connection to a node. Each kind has its own port. */
public enum LinkKind {
    /** Replication between nodes. */
    PEER,
    /** Traffic of the cluster controller between nodes. */
    CONTROLLER,
    /** Connections of clients. */
    CLIENT
}
