package io.hadron.harness.workload;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.Transaction;
import io.hadron.client.admin.ChangeSet;
import io.hadron.harness.cluster.Contact;
import io.hadron.harness.workload.MirrorChecker.Placed;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The load on the source of a mirror: plain records, transactions, and a group that leaves holes.
 * The group has the name of its stream.
 */
public final class MirroredLoad implements AutoCloseable {
    public static final int PARTITIONS = 3;

    private static final int ROLL_BACK_EVERY = 5;
    private static final int LEAVE_EVERY = 37;
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final String FILLER = "x".repeat(200);

    private final String stream;
    private final HadronClient client;
    private final Set<Placed> handled = ConcurrentHashMap.newKeySet();
    private final Set<Placed> acked = ConcurrentHashMap.newKeySet();
    private final AtomicLong commits = new AtomicLong();
    private final List<FutureTask<Void>> tasks =
            List.of(new FutureTask<>(this::produce, null), new FutureTask<>(this::consume, null));
    private volatile boolean stopped;

    /** Creates stream and group, and starts the load. */
    public MirroredLoad(Contact source, String stream) {
        this.stream = stream;
        client = source.builder().name(stream).connect();
        client.admin()
                .apply(
                        ChangeSet.of(
                                "harness.yaml",
                                """
                                kind: Stream
                                metadata: {name: %1$s}
                                spec: {partitions: %2$d}
                                ---
                                kind: Group
                                metadata: {name: %1$s}
                                spec: {stream: %1$s, maxDeliveries: 100}
                                """
                                        .formatted(stream, PARTITIONS)));
        tasks.forEach(Thread.ofPlatform().daemon().name("load-" + stream)::start);
    }

    private void produce() {
        try (Publisher publisher = client.publisher(stream)) {
            for (int turn = 0; !stopped; turn++) {
                if (transact(publisher, turn)) {
                    commits.incrementAndGet();
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    /**
     * Returns whether the transaction is known to be committed. The final read finds the others.
     */
    private boolean transact(Publisher publisher, int turn) {
        try (Transaction transaction = client.begin(Duration.ofSeconds(15))) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                transaction.publish(stream, event("in-" + turn, partition));
            }
            publisher.publish(event("plain-" + turn, turn % PARTITIONS));
            if (turn % ROLL_BACK_EVERY == 0) {
                transaction.rollback();
                return false;
            }
            transaction.commit();
            return true;
        } catch (HadronException e) {
            return false;
        }
    }

    private static Event event(String name, int partition) {
        return Event.record(name, name + FILLER).partition(partition);
    }

    private void consume() {
        try (Consumer consumer = client.subscription(stream).group(stream).open()) {
            while (!stopped) {
                Delivery delivery = consumer.poll(PAUSE);
                if (delivery != null) {
                    settle(delivery);
                }
            }
        }
    }

    private void settle(Delivery delivery) {
        if (delivery.offset() % LEAVE_EVERY == 0) {
            delivery.nack(Duration.ofHours(1));
            return;
        }
        Placed record = Placed.of(delivery);
        handled.add(record);
        var _ = delivery.ackAsync().thenRun(() -> acked.add(record));
    }

    public String stream() {
        return stream;
    }

    public long commits() {
        return commits.get();
    }

    /** Returns the records for which an ack was sent. */
    public Set<Placed> handled() {
        return Set.copyOf(handled);
    }

    /** Returns the records whose ack was confirmed. */
    public Set<Placed> acked() {
        return Set.copyOf(acked);
    }

    /** Ends the load, and throws if it has failed. */
    public void finish() throws InterruptedException, ExecutionException {
        stopped = true;
        for (FutureTask<Void> task : tasks) {
            task.get();
        }
    }

    @Override
    public void close() {
        stopped = true;
        client.close();
    }
}
