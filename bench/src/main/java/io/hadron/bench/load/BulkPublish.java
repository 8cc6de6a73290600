package io.hadron.bench.load;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.ReceiptCallback;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;

/** Publishes many events without waiting for each receipt. */
public final class BulkPublish {
    private BulkPublish() {}

    /** Returns the seconds until all events are confirmed. Stops and throws if one fails. */
    public static double send(Publisher publisher, int count, IntFunction<Event> events) {
        AtomicReference<HadronException> failure = new AtomicReference<>();
        ReceiptCallback callback = ReceiptCallback.of("", _ -> {}, failure::set);
        long start = System.nanoTime();
        for (int i = 0; i < count && failure.get() == null; i++) {
            publisher.publish(events.apply(i), callback);
        }
        publisher.flush();
        HadronException failed = failure.get();
        if (failed != null) {
            throw failed;
        }
        return Elapsed.secondsSince(start);
    }

    public static void send(
            HadronClient client, String stream, int count, IntFunction<Event> events) {
        try (Publisher publisher = client.publisher(stream)) {
            send(publisher, count, events);
        }
    }
}
