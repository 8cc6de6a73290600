package io.hadron.gateway.caller;

import io.hadron.client.ClientOptions;
import io.hadron.client.HadronClient;
import io.hadron.client.NodeAddress;
import io.hadron.client.internal.SharedLoops;
import io.hadron.client.internal.net.NodeRoutes;
import io.hadron.client.internal.net.PinnedTls;
import io.hadron.client.internal.net.Relay;
import io.hadron.server.gateway.BrokerPorts;
import io.hadron.server.gateway.GatewayAccess;
import io.hadron.server.gateway.GatewayHost;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes clients that reach the cluster from inside a node, on shared event loops. */
final class ClusterClients implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterClients.class);
    private static final int EVENT_LOOPS = 2;

    /** Holds the largest record that HTTP serves, and its neighbours. Larger frames are skipped. */
    private static final int MAX_FRAME_BYTES = 12 << 20;

    private final BrokerPorts brokers;
    private final String url;
    private final InstantSource clock;
    private final NodeRoutes routes = new NodeRoutes(this::lookUp);
    private final Map<String, CompletableFuture<List<NodeAddress>>> lookups =
            new ConcurrentHashMap<>();
    private final @Nullable PinnedTls tls;
    private final SharedLoops loops;

    /** Platform threads: a slow name server would pin the carrier of a virtual one. */
    private final ExecutorService resolvers =
            Executors.newCachedThreadPool(
                    Thread.ofPlatform().name("http-lookup").daemon().factory());

    ClusterClients(GatewayHost host) {
        this.brokers = host.brokers();
        this.clock = host.clock();
        this.url = NodeRoutes.standIn(Integer.toString(host.node())).toString();
        BrokerPorts.Keys keys = brokers.keys();
        this.tls =
                keys == null ? null : new PinnedTls(keys.serverName(), keys.own(), keys.pinned());
        this.loops = new SharedLoops(EVENT_LOOPS);
    }

    /**
     * @param token empty for an anonymous caller
     */
    HadronClient forCaller(String token, String address) {
        return open(token, brokers.voucher(address));
    }

    /** Without a token and a voucher, the node key counts. */
    HadronClient forNode() {
        return open("", "");
    }

    private HadronClient open(String token, String voucher) {
        ClientOptions options =
                HadronClient.builder(url)
                        .name(GatewayAccess.CLIENT_NAME)
                        .token(token)
                        .maxFrameBytes(MAX_FRAME_BYTES)
                        // Callers learn of troubles from their answers, and must not fill the log.
                        .onNotice(notice -> LOG.debug("{}", notice))
                        .options();
        return loops.open(options, new Relay(routes, tls, voucher, clock));
    }

    /** All clients look for a lost node at once, so they share one lookup. */
    private CompletableFuture<List<NodeAddress>> lookUp(String node) {
        return lookups.compute(
                node,
                (_, running) ->
                        running != null && !running.isDone()
                                ? running
                                : CompletableFuture.supplyAsync(
                                        () -> addressesOf(node), resolvers));
    }

    private List<NodeAddress> addressesOf(String node) {
        return brokers.addressesOf(Integer.parseInt(node)).stream()
                .map(address -> new NodeAddress(address.host(), address.port()))
                .toList();
    }

    @Override
    public void close() {
        loops.close();
        resolvers.shutdownNow();
    }
}
