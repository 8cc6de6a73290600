package io.hadron.system.tier;

import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.StartAt;
import io.hadron.client.Subscription;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/** A publisher and a group at the end of a stream. Any error of either fails the test. */
final class CurrentGroup implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(10);

    private final Queue<Long> latenciesNanos = new ConcurrentLinkedQueue<>();
    private final Set<Long> open = ConcurrentHashMap.newKeySet();
    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final Publisher publisher;
    private final Subscription subscription;

    CurrentGroup(HadronClient client, String stream) {
        publisher = client.publisher(stream);
        subscription =
                client.subscription(stream)
                        .group(stream)
                        .from(StartAt.first())
                        .createGroup()
                        .onError((_, error) -> errors.add(error))
                        .handle(this::handle);
    }

    private Outcome handle(Message message) {
        long sentNanos = ByteBuffer.wrap(message.value()).getLong();
        if (open.remove(sentNanos)) {
            latenciesNanos.add(System.nanoTime() - sentNanos);
        }
        return Outcome.ack();
    }

    /** Publishes for some time, waits for all deliveries, and describes their latency. */
    String run(Duration time) {
        latenciesNanos.clear();
        long begun = System.nanoTime();
        do {
            long now = System.nanoTime();
            open.add(now);
            publisher.publish(
                    Event.record(
                            null, ByteBuffer.allocate(NumberedRecords.BYTES).putLong(now).array()));
            LockSupport.parkNanos(PACE.toNanos());
        } while (System.nanoTime() - begun < time.toNanos());
        until(open::isEmpty);
        assertThat(errors).isEmpty();
        double[] ms = latenciesNanos.stream().mapToDouble(nanos -> nanos / 1e6).sorted().toArray();
        return String.format(
                Locale.ROOT,
                "%d records, median %.1f ms, p99 %.1f ms",
                ms.length,
                ms[ms.length / 2],
                ms[ms.length * 99 / 100]);
    }

    @Override
    public void close() {
        subscription.close();
        publisher.close();
    }
}
