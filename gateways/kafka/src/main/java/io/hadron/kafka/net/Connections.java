package io.hadron.kafka.net;

import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.api.Routes;
import io.hadron.kafka.auth.Login;
import io.hadron.server.kafka.KafkaHost;
import io.hadron.server.network.ClientSocket;
import io.netty.channel.ChannelHandler;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.jspecify.annotations.Nullable;

/** The connections of one listener, and the parts that they share. Any thread. */
public final class Connections implements AutoCloseable {
    private static final String STOPPING = "the node is stopping";
    private static final long DRAIN_MS = 2_000;

    final KafkaHost host;
    final FrameRules rules;
    final RequestMeters meters;
    final CloseLog log = new CloseLog(System::nanoTime);
    final HeapBudget heap = new HeapBudget(Runtime.getRuntime().maxMemory() / 4);
    final ExecutorService blocking =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("kafka-request").factory());

    private final Set<Connection> open = ConcurrentHashMap.newKeySet();
    private volatile @Nullable String refusal = "the node is starting";

    /** Adds the requests that concern a connection itself to the routes. */
    public Connections(KafkaHost host, Routes routes) {
        this.host = host;
        routes.add(ApiKeys.API_VERSIONS, 0, VersionAnswers.LATEST, new VersionAnswers(routes));
        routes.<SaslHandshakeRequest>add(ApiKeys.SASL_HANDSHAKE, it -> loginOf(it).handshake(it));
        routes.<SaslAuthenticateRequest>add(
                ApiKeys.SASL_AUTHENTICATE, it -> loginOf(it).authenticate(it));
        this.rules = new FrameRules(host.config().limits(), routes);
        this.meters = new RequestMeters(host.metrics());
        host.metrics()
                .gauge(
                        "hadron.kafka.connections",
                        "Open connections of Kafka's clients",
                        open::size);
        host.metrics()
                .counter(
                        "hadron.kafka.disconnects",
                        "Connections of Kafka's clients that the node closed for a cause in its log",
                        log::count);
    }

    private static Login loginOf(Exchange<?> exchange) {
        return ((ClientState) exchange.client()).login;
    }

    public ChannelHandler accept(ClientSocket socket) {
        return new Connection(this, socket);
    }

    public void serve() {
        refusal = null;
    }

    /** Closes each new connection with the reason in the log. */
    public void refuse(String reason) {
        refusal = reason;
    }

    /** Returns the reason if the connection must close. */
    @Nullable String add(Connection connection) {
        open.add(connection);
        return refusal;
    }

    void remove(Connection connection) {
        open.remove(connection);
    }

    @Override
    public void close() {
        refuse(STOPPING);
        open.forEach(connection -> connection.onLoop(connection::drain));
        awaitEnds();
        open.forEach(connection -> connection.onLoop(connection::end));
        awaitEnds();
        blocking.shutdownNow();
    }

    private void awaitEnds() {
        CompletableFuture.allOf(
                        open.stream().map(it -> it.ended).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, DRAIN_MS, TimeUnit.MILLISECONDS)
                .join();
    }
}
