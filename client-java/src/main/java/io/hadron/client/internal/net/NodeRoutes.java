package io.hadron.client.internal.net;

import io.hadron.client.HadronException;
import io.hadron.client.NodeAddress;
import io.hadron.proto.ErrorCode;
import io.netty.channel.EventLoop;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Reaches nodes by their ids, for clients that run inside a node. Any thread. */
public final class NodeRoutes {
    private final Function<String, CompletableFuture<List<NodeAddress>>> lookup;
    private final Map<String, NodeAddress> worked = new ConcurrentHashMap<>();

    /**
     * @param lookup finds the IP addresses at which a node may listen; must not block
     */
    public NodeRoutes(Function<String, CompletableFuture<List<NodeAddress>>> lookup) {
        this.lookup = lookup;
    }

    /** Stands for a node in a client's tables. Several nodes may advertise one address. */
    public static NodeAddress standIn(String node) {
        return new NodeAddress(node, NodeAddress.DEFAULT_PORT);
    }

    /** Tries the node's addresses in turn. The result completes on the event loop. */
    CompletableFuture<Connection> connect(
            EventLoop loop,
            NodeAddress standIn,
            Function<NodeAddress, CompletableFuture<Connection>> dial) {
        String node = standIn.host();
        return lookup.apply(node)
                .whenCompleteAsync((found, failure) -> {}, loop)
                .thenCompose(found -> {
                    if (found.isEmpty()) {
                        throw unavailable("no address of node " + node + " is known");
                    }
                    NodeAddress last = worked.get(node);
                    return first(
                            node,
                            found.stream()
                                    .sorted(Comparator.comparing(address -> !address.equals(last)))
                                    .toList(),
                            dial);
                });
    }

    private CompletableFuture<Connection> first(
            String node,
            List<NodeAddress> choices,
            Function<NodeAddress, CompletableFuture<Connection>> dial) {
        NodeAddress address = choices.get(0);
        CompletableFuture<Connection> attempt =
                dial.apply(address).thenApply(connection -> checked(node, address, connection));
        // The failure of the likeliest address tells the most.
        return choices.size() == 1
                ? attempt
                : attempt.exceptionallyCompose(failure ->
                        first(node, choices.subList(1, choices.size()), dial)
                                .exceptionallyCompose(later -> attempt));
    }

    private Connection checked(String node, NodeAddress address, Connection connection) {
        String answered = connection.welcome().getNodeId();
        if (!answered.equals(node)) {
            HadronException wrong =
                    unavailable(address + " leads to node " + answered + ", not to node " + node);
            connection.close(wrong);
            throw wrong;
        }
        worked.put(node, address);
        return connection;
    }

    private static HadronException unavailable(String message) {
        return Failures.of(ErrorCode.UNAVAILABLE, HadronException.Outcome.DEFINITE, message);
    }
}
