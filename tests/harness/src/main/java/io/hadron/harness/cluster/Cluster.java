package io.hadron.harness.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Nodes and the network between them. Not thread-safe. */
public interface Cluster extends AutoCloseable {
    /** Returns all nodes, including those that are down. */
    List<Node> nodes();

    Network network();

    /** Adds a node with an empty disk and starts it. It joins the cluster. */
    Node add() throws IOException, InterruptedException;

    /**
     * Deletes the data of a stopped node and gives it a new id. At its next start, it joins the
     * cluster as a new node.
     */
    void renew(Node node) throws IOException;

    /** Kills all nodes. */
    @Override
    void close() throws InterruptedException;

    /** Returns the URL for clients, with all nodes. */
    default String url() {
        return url(_ -> true);
    }

    /** Returns the URL for clients, with some of the nodes. */
    default String url(IntPredicate which) {
        return "hadron://" + addresses(which);
    }

    /** Returns the contact of a client that may do everything, with all nodes. */
    default Contact contact() {
        return contact(_ -> true);
    }

    /** Returns the contact of a client that may do everything, with some of the nodes. */
    default Contact contact(IntPredicate which) {
        return new Contact(url(which), null, null);
    }

    /** Returns the environment of a command that may do everything. */
    default Map<String, String> clientVariables() {
        return contact().token() == null
                ? Map.of("HADRON_URL", url())
                : Map.of(
                        "HADRON_URL",
                        url(),
                        "HADRON_TOKEN",
                        secrets().adminToken(),
                        "HADRON_CA",
                        secrets().certificates().authority().toString());
    }

    /** Returns the secrets of a cluster that was started {@link ClusterOptions#secured secured}. */
    default Secrets secrets() {
        throw new IllegalStateException("the cluster is not secured");
    }

    /** Returns the broker ports of some nodes, with commas between them. */
    default String addresses(IntPredicate which) {
        return String.join(
                ",",
                nodes().stream()
                        .filter(node -> which.test(node.index()))
                        .map(node -> "127.0.0.1:" + node.port())
                        .toList());
    }

    default Node node(int index) {
        return nodes().get(index);
    }

    default int size() {
        return nodes().size();
    }

    /** Returns the indexes of all nodes except one. */
    default int[] others(int index) {
        return IntStream.range(0, size()).filter(i -> i != index).toArray();
    }

    /** Cuts all connections between a node and the other nodes. */
    default void isolate(int index) {
        for (int other : others(index)) {
            network().cut(index, other);
        }
    }
}
