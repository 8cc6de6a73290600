package io.hadron.client.internal.cluster;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.NodeAddress;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Connector;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.TlsFailures;
import io.hadron.proto.ErrorCode;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Keeps at most one connection to each node. Runs on the event loop. */
final class NodeLinks {
    /**
     * An address that failed is not tried again for this long, since many callers may ask for the
     * same node. The time doubles with each further failure.
     */
    private static final long MEMORY_NANOS = TimeUnit.MILLISECONDS.toNanos(15);

    /** A node that is back is found at most this much later. */
    private static final long LONGEST_MEMORY_NANOS = TimeUnit.MILLISECONDS.toNanos(90);

    /** A node that could not serve a call is not preferred for this long. */
    private static final long SHUN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** {@link #prepare} skips a node for this long after a failed connection. */
    private static final long AWAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long LATELY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** In larger clusters, connecting to every node in advance costs more than it saves. */
    private static final int MOST_PREPARED = 16;

    private static final Comparator<NodeAddress> BY_NAME =
            Comparator.comparing(NodeAddress::toString);

    private record Failed(HadronException why, long atNanos, long memoryNanos) {}

    private final EventLoop loop;
    private final Connector connector;
    private final List<NodeAddress> seeds;
    private final Map<String, NodeAddress> addresses = new HashMap<>();
    private final Map<String, NodeAddress> worked = new HashMap<>();
    private final Map<NodeAddress, String> leadsTo = new HashMap<>();
    private final Map<String, Connection> open = new LinkedHashMap<>();
    private final Map<String, Long> shunned = new HashMap<>();
    private final Map<NodeAddress, CompletableFuture<Connection>> opening = new HashMap<>();
    private final Map<NodeAddress, Failed> failed = new HashMap<>();
    private int nextSeed;
    private long restedNanos = System.nanoTime() - LATELY_NANOS;
    private @Nullable HadronException closedWith;

    NodeLinks(EventLoop loop, Connector connector, List<NodeAddress> seeds) {
        this.loop = loop;
        this.connector = connector;
        this.seeds = seeds;
    }

    /** Replaces the known nodes and their addresses. */
    void learn(Map<String, NodeAddress> nodes) {
        addresses.keySet().retainAll(nodes.keySet());
        addresses.putAll(nodes);
    }

    /**
     * Connects to all known nodes in advance, so that a failover does not wait for new connections
     * to a busy node. Call it regularly.
     */
    void prepare() {
        if (addresses.size() > MOST_PREPARED) {
            return;
        }
        long now = System.nanoTime();
        for (Map.Entry<String, NodeAddress> told : List.copyOf(addresses.entrySet())) {
            String node = told.getKey();
            NodeAddress address = worked.getOrDefault(node, told.getValue());
            Failed before = failed.get(address);
            // Several addresses may lead to the same node.
            if (!isOpen(node)
                    && !isOpen(leadsTo.get(address))
                    && (before == null || now - before.atNanos > AWAY_NANOS)) {
                CompletableFuture<Connection> unused = connect(address);
            }
        }
    }

    /** Returns a connection to this node. */
    CompletableFuture<Connection> node(String nodeId) {
        Connection there = open.get(nodeId);
        if (there != null && there.isOpen()) {
            return CompletableFuture.completedFuture(there);
        }
        // Prefer the address that worked before: the advertised address may be unreachable from
        // here.
        NodeAddress proven = worked.remove(nodeId);
        NodeAddress address = proven == null ? addresses.get(nodeId) : proven;
        if (address == null) {
            return CompletableFuture.failedFuture(
                    Failures.of(
                            ErrorCode.UNAVAILABLE,
                            "the address of node "
                                    + nodeId
                                    + " is unknown; if this lasts, the node may lack the listener that this client uses: see hadron doctor"));
        }
        return connect(address)
                .exceptionallyCompose(error -> CompletableFuture.failedFuture(gone(nodeId, error)));
    }

    /**
     * Turns WRONG_CLUSTER and a refused handshake into retryable errors: the node may have moved,
     * or another node may lead.
     */
    private static HadronException gone(String nodeId, Throwable error) {
        HadronException why = Calls.errorOf(error);
        return why.code() == ErrorCode.WRONG_CLUSTER
                ? HadronException.of(
                        Fault.of(
                                ErrorCode.UNAVAILABLE,
                                HadronException.Outcome.DEFINITE,
                                "node "
                                        + nodeId
                                        + " is no longer at its address: "
                                        + why.fault().message()),
                        why)
                : TlsFailures.retryable(why);
    }

    /** Returns the problem that a connected node has reported; null = none. */
    @Nullable HadronException trouble() {
        for (Connection connection : open.values()) {
            HadronException told = connection.isOpen() ? connection.trouble() : null;
            if (told != null) {
                return told;
            }
        }
        return null;
    }

    boolean allRest() {
        return open.values().stream().allMatch(Connection::isResting);
    }

    /** The first spare watch ends the rest, but those of the other streams must open too. */
    boolean restedLately() {
        long now = System.nanoTime();
        if (allRest()) {
            restedNanos = now;
        }
        return now - restedNanos < LATELY_NANOS;
    }

    boolean knowsSeveralNodes() {
        return addresses.size() > 1;
    }

    /** Returns the open connections to other nodes that report no trouble. */
    List<Connection> besides(Connection connection) {
        return open.values().stream()
                .filter(other -> other != connection && other.trouble() == null)
                .toList();
    }

    /** Avoids a node for a moment, after it could not serve a call. */
    void shun(Connection connection) {
        shun(connection.welcome().getNodeId());
    }

    void shun(String node) {
        shunned.put(node, System.nanoTime());
    }

    /**
     * Returns a connection to any node: an open one, or a new one to the first address that works.
     */
    CompletableFuture<Connection> any() {
        return any(node -> true);
    }

    /**
     * Returns a connection to any node, preferably to one that matches. A node that reaches no
     * majority has outdated metadata, so it is used only while no better one is connected.
     */
    CompletableFuture<Connection> any(Predicate<String> wanted) {
        if (trouble() != null && !hasMajorityConnection()) {
            prepare();
        }
        Connection second = null;
        for (Map.Entry<String, Connection> there : open.entrySet()) {
            if (there.getValue().isOpen() && !isAvoided(there.getValue())) {
                second = there.getValue();
                if (!isShunned(there.getKey()) && wanted.test(there.getKey())) {
                    return CompletableFuture.completedFuture(second);
                }
            }
        }
        List<NodeAddress> others = others();
        if (others.isEmpty() && second == null) {
            others = seeds;
        }
        CompletableFuture<Connection> result = new CompletableFuture<>();
        new Attempts(others, nextSeed++, second, result).next(0, null);
        return result;
    }

    /** Returns whether a node reaches no majority, while another connected node does. */
    boolean isAvoided(Connection connection) {
        return isCutOff(connection) && hasMajorityConnection();
    }

    private boolean hasMajorityConnection() {
        for (Connection connection : open.values()) {
            if (connection.isOpen() && !isCutOff(connection)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isCutOff(Connection connection) {
        HadronException told = connection.trouble();
        return told != null && told.code() == ErrorCode.NOT_ENOUGH_REPLICAS;
    }

    private boolean isShunned(String node) {
        Long since = shunned.get(node);
        return since != null && System.nanoTime() - since < SHUN_NANOS;
    }

    /** Returns the addresses of nodes without an open connection. */
    private List<NodeAddress> others() {
        Set<NodeAddress> all = new LinkedHashSet<>(seeds);
        addresses.values().stream().sorted(BY_NAME).forEach(all::add);
        all.removeIf(address -> isOpen(leadsTo.get(address)));
        return new ArrayList<>(all);
    }

    private boolean isOpen(@Nullable String node) {
        Connection there = node == null ? null : open.get(node);
        return there != null && there.isOpen();
    }

    /**
     * Tries the addresses one after the other. If all fail, it returns the open connection that was
     * not preferred, if there is one.
     */
    private final class Attempts {
        private final List<NodeAddress> choices;
        private final int first;
        private final @Nullable Connection last;
        private final CompletableFuture<Connection> result;
        private boolean mayPass;

        Attempts(
                List<NodeAddress> choices,
                int first,
                @Nullable Connection last,
                CompletableFuture<Connection> result) {
            this.choices = choices;
            this.first = first;
            this.last = last;
            this.result = result;
        }

        void next(int tried, @Nullable HadronException failure) {
            if (tried < choices.size()) {
                connect(choices.get(Math.floorMod(first + tried, choices.size())))
                        .whenComplete((connection, error) -> {
                            if (error == null) {
                                result.complete(connection);
                            } else {
                                mayPass |= Calls.errorOf(error).retryable();
                                next(tried + 1, telling(failure, Calls.errorOf(error)));
                            }
                        });
            } else if (last != null || failure == null) {
                result.complete(last);
            } else {
                // A running client outlasts a bad certificate, as it outlasts a stopped node.
                result.completeExceptionally(
                        mayPass || !leadsTo.isEmpty() ? TlsFailures.retryable(failure) : failure);
            }
        }

        /**
         * Prefers earlier errors to WRONG_CLUSTER, which says nothing about this client's cluster.
         * A refused handshake tells more than a retryable error, and less than a node's final
         * answer.
         */
        private static HadronException telling(
                @Nullable HadronException before, HadronException now) {
            if (before == null) {
                return now;
            }
            boolean tellsLess =
                    TlsFailures.isRefusal(now)
                            ? !before.retryable()
                            : now.retryable() && before instanceof HadronException.Unauthorized;
            return tellsLess || now.code() == ErrorCode.WRONG_CLUSTER ? before : now;
        }
    }

    private CompletableFuture<Connection> connect(NodeAddress address) {
        if (closedWith != null) {
            return CompletableFuture.failedFuture(closedWith);
        }
        CompletableFuture<Connection> running = opening.get(address);
        if (running != null) {
            return running;
        }
        Failed before = failed.get(address);
        if (before != null && System.nanoTime() - before.atNanos < before.memoryNanos) {
            return CompletableFuture.failedFuture(before.why);
        }
        CompletableFuture<Connection> result =
                connector
                        .connect(loop, address)
                        .whenComplete((connection, error) -> tried(address, error))
                        .thenApply(connection -> register(connection, address));
        if (!result.isDone()) {
            opening.put(address, result);
        }
        return result;
    }

    private void tried(NodeAddress address, @Nullable Throwable error) {
        opening.remove(address);
        if (error == null) {
            failed.remove(address);
        } else {
            Failed before = failed.get(address);
            long memory =
                    before == null
                            ? MEMORY_NANOS
                            : Math.min(2 * before.memoryNanos, LONGEST_MEMORY_NANOS);
            HadronException why = Calls.errorOf(error);
            // Handshakes cost both sides far more than a refused TCP connection.
            failed.put(
                    address,
                    new Failed(
                            why,
                            System.nanoTime(),
                            TlsFailures.isRefusal(why) ? AWAY_NANOS : memory));
        }
    }

    /**
     * Registers a new connection. If another address has already led to the same node, the older
     * connection is kept.
     */
    private Connection register(Connection connection, NodeAddress address) {
        HadronException closed = closedWith;
        if (closed != null) {
            connection.close(closed);
            throw closed;
        }
        String nodeId = connection.welcome().getNodeId();
        leadsTo.put(address, nodeId);
        Connection there = open.get(nodeId);
        if (there != null && there.isOpen() && there != connection) {
            connection.close(
                    Failures.of(ErrorCode.CANCELLED, "another connection to the node is open"));
            return there;
        }
        open.put(nodeId, connection);
        worked.put(nodeId, address);
        connection.onClose(() -> open.remove(nodeId, connection));
        return connection;
    }

    void close(HadronException why) {
        closedWith = why;
        List.copyOf(open.values()).forEach(connection -> connection.close(why));
    }
}
