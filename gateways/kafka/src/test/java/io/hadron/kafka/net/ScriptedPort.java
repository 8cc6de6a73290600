package io.hadron.kafka.net;

import io.hadron.control.session.BufferPool;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.api.Routes;
import io.hadron.kafka.fixture.LogLines;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.server.api.Api;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.kafka.KafkaHost;
import io.hadron.server.metrics.BrokerMetrics;
import io.hadron.server.network.KafkaPort;
import io.hadron.server.network.NetworkContext;
import io.hadron.server.network.NetworkServer;
import io.hadron.server.network.NodeGreeting;
import io.hadron.server.network.NodePorts;
import io.hadron.server.network.PooledBuffers;
import io.hadron.server.request.Dispatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A Kafka port with its own limits, whose Produce and Fetch requests the test answers by hand. Its
 * door is that of the shared node. The close fails if a connection has kept memory.
 */
final class ScriptedPort implements AutoCloseable {
    final LogLines log = new LogLines("io.hadron.kafka.net");
    final NetworkServer network;
    final Connections connections;
    private final BrokerMetrics metrics = new BrokerMetrics();
    private final BlockingQueue<Exchange<?>> arrived = new LinkedBlockingQueue<>();
    private final List<RawClient> clients = new ArrayList<>();
    private final KafkaPort port;

    ScriptedPort(String yaml) throws Exception {
        ServerConfig config =
                ConfigLoader.parse("test", "listen: {port: 0}\nkafka: {port: 0}\n" + yaml);
        KafkaHost node = TestCluster.single().host(1);
        var ports = new NodePorts(config);
        var buffers = new PooledBuffers(1);
        var context =
                new NetworkContext(
                        config,
                        new NodeGreeting("", "", ""),
                        new Dispatcher(node.api()),
                        metrics.network());
        network = NetworkServer.start(ports, context, buffers);
        port = network.openKafka(ports, buffers);
        Routes routes = new Routes();
        routes.add(ApiKeys.PRODUCE, arrived::add);
        routes.add(ApiKeys.FETCH, arrived::add);
        routes.addBlocking(
                ApiKeys.HEARTBEAT,
                _ -> {
                    throw new IllegalStateException("planted");
                });
        connections =
                new Connections(
                        new Host(config, node.api(), node.watch(), buffers, metrics), routes);
        connections.serve();
        port.serve(connections::accept);
    }

    private record Host(
            ServerConfig config,
            Api api,
            ServingWaiter watch,
            BufferPool buffers,
            BrokerMetrics metrics)
            implements KafkaHost {
        @Override
        public NodeId self() {
            return new NodeId(1);
        }

        @Override
        public UUID clusterId() {
            return new UUID(0, 1);
        }

        @Override
        public MetadataView metadata() {
            return watch.current();
        }
    }

    RawClient connect() {
        clients.add(new RawClient(port.port()));
        return clients.getLast();
    }

    Exchange<?> next() throws InterruptedException {
        return Objects.requireNonNull(arrived.poll(90, TimeUnit.SECONDS), "no request has begun");
    }

    /** Returns whether no further request has begun, after the loop has done what was due. */
    boolean isQuietAfter(Exchange<?> exchange) throws Exception {
        return exchange.client().loop().submit(arrived::isEmpty).get();
    }

    void awaitLine(String part) {
        TestCluster.until(() -> log.lines().stream().anyMatch(line -> line.contains(part)));
    }

    @Override
    public void close() {
        try (log;
                metrics;
                network;
                connections;
                port) {
            clients.forEach(RawClient::close);
            TestCluster.until(() -> network.connections() == 0 && network.inboundBytes() == 0);
        }
    }
}
