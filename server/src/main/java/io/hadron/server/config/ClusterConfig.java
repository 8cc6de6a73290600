package io.hadron.server.config;

import io.hadron.core.cluster.planner.ReplicaMinimum;
import io.hadron.core.cluster.planner.StreamDefaults;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.StreamSpec;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster that this node belongs to or joins. */
public record ClusterConfig(
        @Setting(
                        value = "",
                        doc =
                                "Secret that all nodes of the cluster share, 8 to 1,024 characters; at"
                                        + " least 32 if security.mode is required. Nodes"
                                        + " prove to each other that they know it; it is never sent. Empty on a"
                                        + " cluster of one node that no other node may join.")
                String secret,
        @Setting(
                        value = "",
                        doc =
                                "A second secret that this node accepts from other nodes, while"
                                        + " cluster.secret is being replaced.")
                String otherSecret,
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
                boolean bootstrap,
        @Setting(
                        value = "",
                        doc =
                                "Time after which the replicas of a node that stays away are rebuilt on other"
                                        + " nodes, and the node is removed: 1s to 365d, or off. Empty: 30m in a cluster that began"
                                        + " at feature level 14 or later, otherwise off. Give all nodes the same value.")
                String healAfter,
        @Setting(
                        value = "1",
                        doc =
                                "Partitions of a new stream that names no number. Give all nodes the same value.")
                int defaultPartitions,
        @Setting(
                        value = "0",
                        doc =
                                "Replicas of a stream that names no number; 0 means three. In a smaller cluster,"
                                        + " the stream gains them as nodes join. Give all nodes the same value.")
                int defaultReplicas,
        @Setting(
                        value = "1",
                        doc =
                                "A new stream that names no number of replicas is rejected until this many nodes"
                                        + " have joined, and while cordons leave room for no majority of this number. A lower"
                                        + " cluster.defaultReplicas takes its place. Give all nodes the same value.")
                int minDefaultReplicas,
        @Setting(
                        value = "5m",
                        doc =
                                "Time without use after which a partition becomes dormant, and costs nothing at a"
                                        + " restart or a fail-over: 1s to 365d, or off. Give all nodes the same value.")
                String dormantAfter) {
    private static final int MAX_JOIN = 32;

    public ClusterConfig {
        secret = secret.strip();
        otherSecret = otherSecret.strip();
        join = List.copyOf(join);
        var _ = healDelay(healAfter);
        var _ = delay("cluster.dormantAfter", dormantAfter);
        Checks.range("cluster.defaultPartitions", defaultPartitions, 1, StreamSpec.MAX_PARTITIONS);
        Checks.range("cluster.defaultReplicas", defaultReplicas, 0, StreamSpec.MAX_REPLICAS);
        Checks.range(
                "cluster.minDefaultReplicas", minDefaultReplicas, 1, Math.max(3, defaultReplicas));
        checkLength("cluster.secret", secret);
        checkLength("cluster.otherSecret", otherSecret);
        Checks.that(
                otherSecret.isEmpty() || !secret.isEmpty(),
                "cluster.otherSecret needs cluster.secret");
        List<HostPort> targets = HostPort.list("cluster.join", join);
        Checks.that(
                targets.size() <= MAX_JOIN, "cluster.join names more than " + MAX_JOIN + " nodes");
        Checks.that(
                targets.isEmpty() || !secret.isEmpty(),
                "cluster.join needs cluster.secret: the secret of the cluster to join");
    }

    private static void checkLength(String name, String secret) {
        Checks.that(
                secret.isEmpty() || (secret.length() >= 8 && secret.length() <= 1024),
                name + " must have 8 to 1,024 characters");
    }

    /** The secrets that this node accepts, its own first. Empty if no other node may join. */
    public List<String> secrets() {
        return Stream.of(secret, otherSecret).filter(text -> !text.isEmpty()).distinct().toList();
    }

    public StreamDefaults streamDefaults() {
        return new StreamDefaults(defaultPartitions, defaultReplicas);
    }

    /** Returns {@code minDefaultReplicas}, or {@code defaultReplicas} if that is lower. */
    public ReplicaMinimum replicaMinimum() {
        return new ReplicaMinimum(
                defaultReplicas == 0
                        ? minDefaultReplicas
                        : Math.min(minDefaultReplicas, defaultReplicas));
    }

    /** The nodes that a new node asks to join. */
    public List<HostPort> joinTargets() {
        return HostPort.list("cluster.join", join);
    }

    /** Returns {@code healAfter}: zero for off, and null if it is not set. */
    public @Nullable Duration healDelay() {
        return healDelay(healAfter);
    }

    private static @Nullable Duration healDelay(String text) {
        return text.isBlank() ? null : delay("cluster.healAfter", text);
    }

    /** Returns {@code dormantAfter}: zero for off. */
    public Duration dormantDelay() {
        return delay("cluster.dormantAfter", dormantAfter);
    }

    private static Duration delay(String name, String text) {
        // Tools that write YAML 1.1 turn off into false.
        if (text.strip().matches("(?i)off|false")) {
            return Duration.ZERO;
        }
        Duration delay;
        try {
            delay = DurationText.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    name + " must be off or a duration such as 30m, not " + text, e);
        }
        Checks.range(name, delay, "1s", "365d");
        return delay;
    }

    /** Hides the secrets. */
    @Override
    public String toString() {
        return "ClusterConfig[secret="
                + (secret.isEmpty() ? "none" : "hidden")
                + ", join="
                + join
                + ", bootstrap="
                + bootstrap
                + ", healAfter="
                + healAfter
                + ", defaultPartitions="
                + defaultPartitions
                + ", defaultReplicas="
                + defaultReplicas
                + ", minDefaultReplicas="
                + minDefaultReplicas
                + ", dormantAfter="
                + dormantAfter
                + "]";
    }
}
