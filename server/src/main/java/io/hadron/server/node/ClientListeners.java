package io.hadron.server.node;

import io.hadron.server.api.Api;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.config.ListenerConfig;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.metrics.BrokerMetrics;
import io.hadron.server.network.NetworkContext;
import io.hadron.server.network.NetworkServer;
import io.hadron.server.network.NodePorts;
import io.hadron.server.network.PooledBuffers;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Opens the ports for Hadron's and Kafka's clients. The broker port comes first, because all others
 * share its server.
 */
final class ClientListeners {
    private final ServerConfig config;
    private final NodePorts ports;
    private final BrokerMetrics metrics;
    private final StartedParts parts;
    private final Map<String, String> addresses = new TreeMap<>();
    private @Nullable NetworkServer network;
    private @Nullable KafkaStart kafka;

    ClientListeners(
            ServerConfig config, NodePorts ports, BrokerMetrics metrics, StartedParts parts) {
        this.config = config;
        this.ports = ports;
        this.metrics = metrics;
        this.parts = parts;
    }

    void openBroker(NetworkContext context, PooledBuffers buffers) throws NodeStartException {
        network =
                parts.openPort(
                        () -> NetworkServer.start(ports, context, buffers), "listen.port (--port)");
    }

    void openKafka(NodeIdentity identity, PooledBuffers buffers, Api api, ServingWaiter watch)
            throws NodeStartException {
        if (config.kafka().enabled()) {
            var host = new NodeKafkaHost(config, identity, api, watch, buffers, metrics);
            var factory = KafkaStart.checkedFactory(config);
            kafka =
                    parts.openPort(
                            () ->
                                    new KafkaStart(
                                            host, factory, network().openKafka(ports, buffers)),
                            "kafka.port (--kafka-port)");
        }
    }

    /** Opens the ports of the setting {@code listeners}. */
    void openNamed() throws NodeStartException {
        for (ListenerConfig listener : config.listeners()) {
            int port =
                    StartedParts.bind(
                            () ->
                                    switch (listener.protocol()) {
                                        case HADRON -> network().open(ports, listener);
                                        case KAFKA -> Objects.requireNonNull(kafka).open(listener);
                                    },
                            listener.setting("port"));
            addresses.put(
                    listener.protocol().property(listener.name()),
                    listener.addressForClients(config.listen(), port).toString());
            metrics.gauge(
                    "hadron.listener.connections",
                    "Open connections of a further listener",
                    "listener",
                    listener.name(),
                    () -> network().connections(listener.name()));
        }
    }

    void serveKafka() {
        if (kafka != null) {
            kafka.serve();
        }
    }

    int port() {
        return network().port();
    }

    /** Returns -1 if Kafka's protocol is off. */
    int kafkaPort() {
        return kafka == null ? -1 : kafka.port();
    }

    /** Returns the addresses of the named listeners, as the node registers them. */
    Map<String, String> addresses() {
        return addresses;
    }

    private NetworkServer network() {
        return Objects.requireNonNull(network, "not listening");
    }
}
