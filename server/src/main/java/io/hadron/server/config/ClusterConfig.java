package io.hadron.server.config;

import java.util.List;

/** The cluster that this node belongs to or joins. */
public record ClusterConfig(
        @Setting(
                        value = "",
                        doc =
                                "Secret that all nodes of the cluster share, 8 to 1,024 characters. Nodes"
                                        + " prove to each other that they know it; it is never sent. Empty on a"
                                        + " cluster of one node that no other node may join.")
                String secret,
        @Setting(
                        value = "",
                        doc =
                                "Broker addresses (host:port) of nodes of the cluster"
                                        + " that a new node joins. Empty: a new node begins a cluster of its own."
                                        + " When a member starts, it also looks for the other nodes there, in case their"
                                        + " addresses have changed.")
                List<String> join,
        @Setting(
                        value = "true",
                        doc =
                                "Whether a new node without cluster.join may begin a new cluster. Set this"
                                        + " to false where a second cluster would be a mistake.")
                boolean bootstrap) {
    private static final int MAX_JOIN = 32;

    public ClusterConfig {
        secret = secret.strip();
        join = List.copyOf(join);
        Checks.that(
                secret.isEmpty() || (secret.length() >= 8 && secret.length() <= 1024),
                "cluster.secret must have 8 to 1,024 characters");
        List<HostPort> targets = HostPort.list("cluster.join", join);
        Checks.that(
                targets.size() <= MAX_JOIN, "cluster.join names more than " + MAX_JOIN + " nodes");
        Checks.that(
                targets.isEmpty() || !secret.isEmpty(),
                "cluster.join needs cluster.secret: the secret of the cluster to join");
    }

    /** The nodes that a new node asks to join. */
    public List<HostPort> joinTargets() {
        return HostPort.list("cluster.join", join);
    }

    /** Hides the secret. */
    @Override
    public String toString() {
        return "ClusterConfig[secret="
                + (secret.isEmpty() ? "none" : "hidden")
                + ", join="
                + join
                + ", bootstrap="
                + bootstrap
                + "]";
    }
}
