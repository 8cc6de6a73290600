package io.hadron.bench.load;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.client.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client of Hadron's transactions. All clients consume as one group. */
final class HadronTransactor implements Transactor {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int IN_FLIGHT = 64;

    private final HadronClient client;
    private final String stream;
    private final int partition;
    private final Supplier<String> input;
    private @Nullable Consumer consumer;
    private @Nullable Publisher publisher;
    private Iterator<Delivery> polled = Collections.emptyIterator();

    HadronTransactor(LoadSpec spec, AccessOptions access, int index, Supplier<String> input) {
        this.client = access.connect(spec.target().url());
        this.stream = spec.target().stream();
        this.partition = index % spec.target().partitions();
        this.input = input;
    }

    @Override
    public void prepareMoves(long messages, Supplier<byte[]> values) {
        String name = input.get();
        try (Publisher filler = client.publisher(name)) {
            // A client that has finished still holds a buffer of messages.
            for (long i = 0; i < messages + IN_FLIGHT; i++) {
                var _ = filler.publishAsync(Event.record(null, values.get()));
            }
        }
        consumer =
                client.subscription(name)
                        .group(name.substring(name.indexOf('/') + 1))
                        .createGroup()
                        .maxInFlight(IN_FLIGHT)
                        .open();
    }

    @Override
    public void move() {
        if (!polled.hasNext()) {
            polled = Objects.requireNonNull(consumer).pollBatch(IN_FLIGHT, PATIENCE).iterator();
        }
        Delivery message = polled.next();
        try (Transaction transaction = message.begin()) {
            transaction.publish(stream, event(message.value()));
            transaction.commit();
        }
    }

    @Override
    public void commit(int records, Supplier<byte[]> values) {
        try (Transaction transaction = client.begin()) {
            for (int i = 0; i < records; i++) {
                transaction.publish(stream, event(values.get()));
            }
            transaction.commit();
        }
    }

    @Override
    public void publish(int records, Supplier<byte[]> values) {
        if (publisher == null) {
            publisher = client.publisher(stream);
        }
        List<CompletableFuture<Receipt>> receipts = new ArrayList<>(records);
        for (int i = 0; i < records; i++) {
            receipts.add(publisher.publishAsync(event(values.get())));
        }
        publisher.flush();
        receipts.forEach(CompletableFuture::join);
    }

    private Event event(byte @Nullable [] value) {
        return Event.record(null, value).partition(partition);
    }

    @Override
    public void close() {
        client.close();
    }
}
