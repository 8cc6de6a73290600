package io.hadron.harness.proxy;

/**
 * One direction of a link between two nodes.
 *
 * @param from index of the sending node, or {@link #OUTSIDE}
 * @param to index of the receiving node, or {@link #OUTSIDE}
 * @param kind purpose of the connection, no matter which node has opened it
 */
public record Way(int from, int to, LinkKind kind) {
    /** Any process that is not a node of the cluster, for instance a client. */
    public static final int OUTSIDE = -1;

    /** Returns the opposite direction. */
    public Way back() {
        return new Way(to, from, kind);
    }
}
