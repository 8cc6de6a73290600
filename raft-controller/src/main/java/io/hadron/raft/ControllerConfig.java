package io.hadron.raft;

import io.hadron.core.model.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Settings of this node's cluster controller.
 *
 * @param dir directory of the controller alone: the Raft log and an identity file
 * @param peers advertised addresses of other members, for finding the leader before Raft knows it;
 *     may be empty
 */
public record ControllerConfig(
        Path dir,
        Identity identity,
        Mode mode,
        Listen listen,
        Map<NodeId, String> peers,
        Timing timing) {
    public ControllerConfig {
        peers = Map.copyOf(peers);
        peers.values().forEach(Listen::checkAddress);
    }

    /** For a node without other members, which advertises the address that it listens on. */
    public ControllerConfig(
            Path dir, Identity identity, boolean create, String host, int port, Timing timing) {
        this(
                dir,
                identity,
                create ? Mode.BOOTSTRAP : Mode.RESTART,
                new Listen(host, port, ""),
                Map.of(),
                timing);
    }

    /** Cluster, node and store. All three must match the identity file in the directory. */
    public record Identity(UUID clusterId, NodeId node, UUID storeId) {}

    /**
     * How the controller starts. For {@link #BOOTSTRAP} and {@link #JOIN} the directory must be
     * missing, empty, or already have this identity. For the other modes it must exist: Ratis would
     * format an empty directory without a warning, and the node would forget its votes.
     */
    public enum Mode {
        /** The first start of the first node of a new cluster. The node is the only voter. */
        BOOTSTRAP,
        /**
         * The first start of any other node. The node waits until {@link
         * ClusterController#addListener} adds it.
         */
        JOIN,
        /** Any later start. */
        RESTART,
        /** A forced takeover of the cluster by this node: see {@code ForcedController}. */
        FORCE
    }

    /**
     * Addresses of the controller.
     *
     * @param host the address to listen on
     * @param port the port to listen on; 0 = a free port, chosen at every start
     * @param advertised {@code host:port} for other nodes; empty = the address that the node
     *     listens on
     * @param tls null = plain connections only
     */
    public record Listen(String host, int port, String advertised, @Nullable ControllerTls tls) {
        public Listen {
            if (port < 0 || port > 65_535) {
                throw new IllegalArgumentException("crc.port " + port + ": must be 0 to 65535");
            }
            if (!advertised.isEmpty()) {
                checkAddress(advertised);
            }
        }

        public Listen(String host, int port, String advertised) {
            this(host, port, advertised, null);
        }

        /** The address for other nodes, after the port is bound. */
        public String address(int boundPort) {
            String found = host.indexOf(':') < 0 || host.startsWith("[") ? host : "[" + host + "]";
            return advertised.isEmpty() ? found + ":" + boundPort : advertised;
        }

        static void checkAddress(String address) {
            int colon = address.lastIndexOf(':');
            String port = address.substring(colon + 1);
            if (colon < 1 || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 65_535) {
                throw new IllegalArgumentException("'" + address + "': must be host:port");
            }
        }
    }

    /**
     * Time limits, and the length of the log.
     *
     * @param electionTimeout a follower asks for votes after this time without a leader, plus a
     *     random part of up to half of it
     * @param submitTimeout the result of a command is unknown after this time without an answer
     * @param snapshotEvery log entries between syncs of the store; after a sync, older log entries
     *     can be dropped
     * @param entriesKept log entries that are kept after a sync, for nodes that lag behind
     */
    public record Timing(
            Duration electionTimeout,
            Duration submitTimeout,
            long snapshotEvery,
            long entriesKept) {
        /** Ratis indexes every entry of the log on the heap. The soak reduces this value. */
        private static final long ENTRIES = Long.getLong("hadron.dev.raft-entries", 10_000);

        public Timing {
            if (snapshotEvery < 1 || entriesKept < 1) {
                throw new IllegalArgumentException("snapshotEvery and entriesKept: at least 1");
            }
        }

        public Timing(Duration electionTimeout, Duration submitTimeout) {
            this(electionTimeout, submitTimeout, ENTRIES, ENTRIES);
        }

        /** For a single voter, which has no other leader to wait for. */
        public static final Timing SINGLE_NODE =
                new Timing(Duration.ofMillis(50), Duration.ofSeconds(10));

        /**
         * For several voters. A pause of the JVM or a slow fsync must not start an election. A node
         * that was the only voter before its restart does not wait this long.
         */
        public static final Timing CLUSTER =
                new Timing(Duration.ofSeconds(1), Duration.ofSeconds(10));
    }
}
