package io.hadron.harness.cluster;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.StreamMetadata;
import java.util.List;

/** The cluster's leaders and state, as reported by its nodes. */
public final class ClusterView {
    /** No node, or unknown. */
    public static final int NOBODY = -1;

    private final Cluster cluster;
    private final HadronClient client;

    public ClusterView(Cluster cluster, HadronClient client) {
        this.cluster = cluster;
        this.client = client;
    }

    public ClusterStatus status() {
        return client.admin().status();
    }

    /** Returns the index of the node that leads the cluster controller, or {@link #NOBODY}. */
    public int controllerLeader() {
        ClusterStatus status = status();
        return status.nodes().stream()
                .filter(node -> node.id().equals(status.controllerLeader()))
                .mapToInt(node -> indexOf(node.address()))
                .findFirst()
                .orElse(NOBODY);
    }

    /**
     * Returns the status of a node. If the node was replaced at its address, returns the newest
     * one.
     */
    public ClusterStatus.Node describe(Node node) {
        return status().nodes().stream()
                .filter(each -> indexOf(each.address()) == node.index())
                .reduce((older, newer) -> newer)
                .orElseThrow(
                        () -> new IllegalStateException("the cluster has no node " + node.name()));
    }

    /** Returns the index of the node that leads a partition, or {@link #NOBODY}. */
    public int leader(String stream, int partition) {
        return indexOf(partitions(stream).get(partition).address());
    }

    /** Returns how many partitions of a stream each node leads. */
    public int[] leaders(String stream) {
        int[] count = new int[cluster.size()];
        for (StreamMetadata.PartitionMetadata partition : partitions(stream)) {
            int node = indexOf(partition.address());
            if (node >= 0) {
                count[node]++;
            }
        }
        return count;
    }

    /** Returns whether all nodes are up and all control groups have all their replicas. */
    public boolean isWhole() {
        try {
            ClusterStatus status = status();
            ClusterStatus.Groups groups = status.groups();
            long up =
                    status.nodes().stream()
                            .filter(node -> node.state().equals("up") && node.learners() == 0)
                            .count();
            long alive = cluster.nodes().stream().filter(Node::isAlive).count();
            return status.ready()
                    && up == alive
                    && groups.leaderless() + groups.underReplicated() + groups.unavailable() == 0;
        } catch (HadronException e) {
            return false; // no node can answer yet
        }
    }

    /** Returns the state of the cluster, for messages. */
    public String troubles() {
        try {
            ClusterStatus status = status();
            return status.groups() + ", " + status.nodes();
        } catch (HadronException e) {
            return e.toString();
        }
    }

    /** Returns the partitions of a stream, by index. */
    public List<StreamMetadata.PartitionMetadata> partitions(String stream) {
        String name = stream.contains("/") ? stream : "default/" + stream;
        return client.admin().metadata(List.of(name)).getFirst().partitions();
    }

    /** Returns the indexes of the partitions that a node leads. */
    public List<Integer> ledBy(Node node, String stream) {
        return partitions(stream).stream()
                .filter(partition -> indexOf(partition.address()) == node.index())
                .map(StreamMetadata.PartitionMetadata::index)
                .toList();
    }

    private int indexOf(String address) {
        for (Node node : cluster.nodes()) {
            if (address.endsWith(":" + node.port())) {
                return node.index();
            }
        }
        return NOBODY;
    }
}
