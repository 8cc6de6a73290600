package io.hadron.cli.training;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Moves messages in transactions, so that a node's start cache has their profile. */
public final class TransactionTraining {
    private static final int CLIENTS = 8;
    private static final int MOVES = 2_000;

    private TransactionTraining() {}

    /** Takes the URL of a cluster, and the name of a filled stream and its group. */
    public static void main(String[] arguments) {
        try (HadronClient client = HadronClient.connect(arguments[0]);
                ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            Stream.generate(() ->
                            CompletableFuture.runAsync(() -> move(client, arguments[1]), threads))
                    .limit(CLIENTS)
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private static void move(HadronClient client, String stream) {
        try (Consumer consumer = client.subscription(stream).group(stream).maxInFlight(64).open()) {
            for (int i = 0; i < MOVES; i++) {
                Delivery message = Objects.requireNonNull(consumer.poll(Duration.ofMinutes(1)));
                client.inTransaction(tx -> {
                    tx.ack(message);
                    tx.publish(stream, Event.record(null, message.value()));
                });
            }
        }
    }
}
