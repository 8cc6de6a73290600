package io.hadron.links.kafka;

import io.hadron.core.mirror.CopyState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/** The connections of one link for short calls. Thread-safe; calls block. */
public final class BrokerLines implements AutoCloseable {
    final List<BrokerAddress> seeds;
    private final String clientId;
    private final Supplier<KafkaIdentity> identity;
    private final Map<BrokerAddress, BrokerLine> idle = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /**
     * @param identity is asked for each connection, so renewed files need no restart
     */
    public BrokerLines(List<String> addresses, String clientId, Supplier<KafkaIdentity> identity) {
        this.seeds = addresses.stream().map(BrokerAddress::parse).toList();
        this.clientId = clientId;
        this.identity = identity;
    }

    /** Opens a line that the caller owns. */
    BrokerLine open(BrokerAddress address) {
        if (closed) {
            throw KafkaProblem.unreachable("the link has changed");
        }
        BrokerLine line = new BrokerLine(address, clientId);
        try {
            line.open(identity.get());
            return line;
        } catch (RuntimeException e) {
            line.close();
            if (e instanceof KafkaProblem problem
                    && problem.state() == CopyState.UNREACHABLE
                    && !seeds.contains(address)) {
                throw KafkaProblem.unreachable(
                        problem.text() + " (the address is from Kafka's advertised.listeners)");
            }
            throw e;
        }
    }

    /** Lends a line. The work may run twice, since a broker closes idle connections. */
    <T> T with(BrokerAddress address, Function<BrokerLine, T> work) {
        BrokerLine old = idle.remove(address);
        if (old != null && old.isUsable()) {
            try {
                return use(address, old, work);
            } catch (KafkaProblem _) {
                // a new line tells the cause
            }
        } else if (old != null) {
            old.close();
        }
        return use(address, open(address), work);
    }

    /** As {@link #with}, on a virtual thread. */
    <T> CompletableFuture<T> ask(BrokerAddress address, Function<BrokerLine, T> work) {
        return CompletableFuture.supplyAsync(
                () -> with(address, work), Thread.ofVirtual().name("link-call")::start);
    }

    private <T> T use(BrokerAddress address, BrokerLine line, Function<BrokerLine, T> work) {
        boolean kept = false;
        try {
            T result = work.apply(line);
            kept = idle.putIfAbsent(address, line) == null;
            return result;
        } finally {
            if (!kept || closed) {
                line.close();
            }
        }
    }

    /** Lends Kafka's own client, for the rare questions of an operator. */
    public <T> T withAdmin(Function<Admin, T> work) {
        Map<String, Object> settings = identity.get().settings();
        settings.put(
                "bootstrap.servers",
                seeds.stream().map(BrokerAddress::toString).distinct().toList());
        settings.put("client.id", clientId);
        settings.put("enable.metrics.push", false);
        settings.put("metric.reporters", "");
        settings.put("request.timeout.ms", 10_000);
        settings.put("default.api.timeout.ms", 10_000);
        try {
            Admin admin = Admin.create(settings);
            try {
                return work.apply(admin);
            } finally {
                admin.close(Duration.ZERO);
            }
        } catch (KafkaException | CompletionException e) {
            throw KafkaProblem.of(e);
        }
    }

    @Override
    public void close() {
        closed = true;
        idle.values().forEach(BrokerLine::close);
    }
}
