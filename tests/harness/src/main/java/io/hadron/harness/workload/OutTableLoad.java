package io.hadron.harness.workload;

import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Reader;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.admin.ChangeSet;
import io.hadron.harness.cluster.Contact;
import io.hadron.history.History;
import io.hadron.history.Observation.FinalIds;
import io.hadron.history.Observation.IdConfirmed;
import io.hadron.history.Observation.Identified;
import io.hadron.history.Observation.KeyAcked;
import io.hadron.history.Observation.KeyDelivered;
import io.hadron.history.Observation.KeyRecovers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Two producers that publish the same rows to an OutTable stream, and a group that consumes them in
 * the order of their keys. Within each three ids, the highest comes first.
 */
public final class OutTableLoad implements AutoCloseable {
    public static final String STREAM = "table";

    private static final String FAILING_KEY = "key0";
    private static final int KEYS = 50;
    private static final int AT_ONCE = 12;
    private static final long PACE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final String DDL =
            """
            {kind: Stream, metadata: {name: table}, spec: {type: OutTable, dedupe: {ids: KIND}}}
            ---
            {kind: Group, metadata: {name: keyed}, spec: {stream: table, ordering: key, backoff: {from: 10ms, to: 200ms}}}
            """;

    private final History history = new History();
    private final List<HadronClient> clients = new ArrayList<>();
    private final List<Thread> producers = new ArrayList<>();
    private final Set<String> problems = ConcurrentHashMap.newKeySet();
    private final Set<Long> done = ConcurrentHashMap.newKeySet();
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong rows = new AtomicLong();
    private final LongAdder confirmed = new LongAdder();
    private final LongAdder duplicates = new LongAdder();
    private final long startNanos = System.nanoTime();
    private volatile boolean ending;
    private volatile boolean recovered;

    /**
     * @param ids the value of {@code dedupe.ids}
     */
    public OutTableLoad(Contact contact, String ids) {
        connect(contact).admin().apply(ChangeSet.of("table.yaml", DDL.replace("KIND", ids)));
        for (int i = 0; i < 2; i++) {
            HadronClient client = connect(contact);
            client.subscription(STREAM).group("keyed").onError((_, _) -> {}).handle(this::handle);
            producers.add(
                    Thread.ofPlatform()
                            .name("relay-" + i)
                            .uncaughtExceptionHandler(
                                    (_, failure) -> problems.add(failure.toString()))
                            .start(() -> produce(client)));
        }
    }

    private HadronClient connect(Contact contact) {
        clients.add(contact.builder().name("relay").onNotice(_ -> {}).connect());
        return clients.getLast();
    }

    private static long idOf(long row) {
        return row / 3 * 3 + 2 - row % 3;
    }

    /** Small batches, so that many are in flight. */
    private static Publisher publisher(HadronClient client) {
        return client.publisher(
                STREAM,
                PublisherOptions.defaults()
                        .withBatchBytes(4 << 10)
                        .withDeliveryTimeout(Duration.ofMinutes(2)));
    }

    private void produce(HadronClient client) {
        try (Publisher publisher = publisher(client)) {
            for (long row = 0; !ending; LockSupport.parkNanos(PACE_NANOS)) {
                long due = (System.nanoTime() - startNanos) / PACE_NANOS * AT_ONCE;
                rows.accumulateAndGet(due, Math::max);
                for (; row < due; row++) {
                    publish(publisher, row);
                }
            }
        }
    }

    private void publish(Publisher publisher, long row) {
        long id = idOf(row);
        publisher.publish(
                Event.record("key" + id % KEYS, ".".repeat(500)).id(id),
                ReceiptCallback.of(
                        STREAM,
                        receipt -> {
                            history.add(
                                    new IdConfirmed(
                                            Long.toString(id),
                                            receipt.offset(),
                                            receipt.duplicate()));
                            confirmed.increment();
                            duplicates.add(receipt.duplicate() ? 1 : 0);
                        },
                        error -> problems.add("a row failed with " + error.code())));
    }

    private Outcome handle(Delivery message) {
        history.add(
                new KeyDelivered(
                        keyOf(message), message.offset(), turns.incrementAndGet(), false, 0));
        if ((!recovered && keyOf(message).equals(FAILING_KEY))
                || ThreadLocalRandom.current().nextInt(50) == 0) {
            return Outcome.retryLater(Duration.ofMillis(20));
        }
        history.add(new KeyAcked(message.offset()));
        done.add(message.offset());
        return Outcome.ack();
    }

    private static String keyOf(Message message) {
        return new String(Objects.requireNonNull(message.key()), StandardCharsets.UTF_8);
    }

    public long confirmed() {
        return confirmed.sum();
    }

    public long duplicates() {
        return duplicates.sum();
    }

    /** Stops the producers, publishes all rows again, and returns the records of the stream. */
    public List<Identified> end() throws InterruptedException {
        ending = true;
        for (Thread producer : producers) {
            producer.join();
        }
        try (Publisher again = publisher(clients.getFirst())) {
            LongStream.range(0, rows.get()).forEach(row -> publish(again, row));
        }
        List<Identified> records = new ArrayList<>();
        try (Reader reader = clients.getFirst().reader(STREAM).open()) {
            while (!reader.caughtUp()) {
                Message record = reader.poll(Duration.ofMillis(100));
                if (record != null) {
                    records.add(
                            new Identified(
                                    String.valueOf(record.header("ce_id")),
                                    keyOf(record),
                                    record.offset(),
                                    false));
                }
            }
        }
        if (!IntStream.range(0, records.size())
                .allMatch(row -> records.get(row).id().equals(Long.toString(idOf(row))))) {
            problems.add("P5: the records are not in the order in which both producers sent them");
        }
        history.add(
                new FinalIds(
                        records,
                        LongStream.range(0, rows.get())
                                .mapToObj(row -> Long.toString(idOf(row)))
                                .collect(Collectors.toSet())));
        return records;
    }

    /**
     * Returns whether the records are processed. The failing key counts only after {@link
     * #recoverKey}.
     */
    public boolean hasProcessed(List<Identified> records) {
        return records.stream()
                .allMatch(record ->
                        done.contains(record.offset())
                                || (!recovered && record.key().equals(FAILING_KEY)));
    }

    public void recoverKey() {
        history.add(new KeyRecovers(FAILING_KEY));
        recovered = true;
    }

    public History history() {
        return history;
    }

    public Set<String> problems() {
        return problems;
    }

    @Override
    public void close() {
        ending = true;
        clients.forEach(HadronClient::close);
    }
}
