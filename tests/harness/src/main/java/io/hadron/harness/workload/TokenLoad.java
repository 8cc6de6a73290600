package io.hadron.harness.workload;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.Transaction;
import io.hadron.harness.cluster.Contact;
import io.hadron.harness.workload.TokenUse.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * Uses one token in all {@linkplain Kind ways}, and tries again after each refusal. Every message
 * holds the time of its publish, so a slow client cannot make a node look late.
 */
public final class TokenLoad implements AutoCloseable {
    public static final String STREAM = "stamps";
    public static final String ROLE = "stamper";

    /** An open transaction holds up the readers of its partition, so it gets its own stream. */
    public static final String DDL =
            """
            kind: Stream
            metadata: {name: stamps}
            spec: {partitions: 3}
            ---
            kind: Stream
            metadata: {name: undecided}
            ---
            kind: Role
            metadata: {name: stamper}
            spec:
              allow:
                - {namespace: default, publish: [stamps, undecided], consume: [stamps], groups: ["*"]}
                - {topicsListen: ["stamps.>"]}
            """;

    private static final int PARTITIONS = 3;
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final String name;
    private final int node;
    private final Contact contact;
    private final HadronClient client;
    private final HadronClient sender;
    private final Queue<TokenUse> uses = new ConcurrentLinkedQueue<>();
    private final Map<Kind, String> failures = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean going = true;

    /**
     * Connects and begins.
     *
     * @param name the name of this load's group and topic
     * @param admin an admin of that node alone. It feeds the topic, also behind a cut
     */
    public TokenLoad(String name, int node, Contact admin, String token) {
        this.name = name;
        this.node = node;
        contact = admin.withToken(token);
        client = Workload.connect(contact, name);
        sender = Workload.connect(admin, "sender");
        var _ =
                client.topics()
                        .subscribe(topic(), message -> received(Kind.TOPIC_MESSAGE, message));
        for (Kind kind : Kind.values()) {
            threads.add(
                    Thread.ofPlatform().name(name + "-" + kind).daemon().start(() -> run(kind)));
        }
    }

    private void run(Kind kind) {
        while (going) {
            try {
                switch (kind) {
                    case PUBLISH -> publish();
                    case TRANSACTION -> repeat(() -> request(kind, this::commit));
                    case READ -> read();
                    case DELIVERY -> consume();
                    case TOPIC_MESSAGE -> repeat(() -> sender.topics().publish(topic(), stamp()));
                    case NEW_CONNECTION -> request(kind, this::connect);
                }
            } catch (HadronException e) {
                failures.put(kind, e.toString());
            }
            LockSupport.parkNanos(RETRY.toNanos());
        }
    }

    private void repeat(Runnable step) {
        while (going) {
            step.run();
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private void publish() {
        try (Publisher publisher = client.publisher(STREAM)) {
            repeat(() -> request(Kind.PUBLISH, () -> publisher.publish(record())));
        }
    }

    private void commit() {
        try (Transaction transaction = client.begin()) {
            transaction.publish(STREAM, record());
            transaction.commit();
        }
    }

    private void connect() {
        try (HadronClient fresh = contact.builder().name(name).onNotice(_ -> {}).connect()) {
            fresh.admin().access().whoAmI();
        }
    }

    private void read() {
        try (Reader reader = client.reader(STREAM).from(StartAt.latest()).open()) {
            while (going) {
                Message message = reader.poll(PAUSE);
                if (message != null) {
                    received(Kind.READ, message);
                }
            }
        }
    }

    private void consume() {
        try (Consumer consumer =
                client.subscription(STREAM)
                        .group(name)
                        .from(StartAt.latest())
                        .createGroup()
                        .onError((_, _) -> {})
                        .open()) {
            while (going) {
                Delivery delivery = consumer.poll(PAUSE);
                if (delivery != null) {
                    received(Kind.DELIVERY, delivery);
                    delivery.ack();
                }
            }
        }
    }

    /** Begins a transaction that this client never ends, and returns its id. */
    public String leaveTransactionOpen() {
        Transaction transaction = client.begin(Duration.ofMinutes(10));
        transaction.publish("undecided", stamp());
        return transaction.id();
    }

    private String topic() {
        return "stamps." + name;
    }

    private Event stamp() {
        return Event.record(name, Long.toString(Recorder.now()));
    }

    private Event record() {
        return stamp().partition(ThreadLocalRandom.current().nextInt(PARTITIONS));
    }

    private void request(Kind kind, Runnable call) {
        long begun = Recorder.now();
        call.run();
        uses.add(new TokenUse(kind, node, begun, Recorder.now()));
    }

    private void received(Kind kind, Message message) {
        long published = Long.parseLong(String.valueOf(message.valueText()));
        uses.add(new TokenUse(kind, node, published, Recorder.now()));
    }

    public List<TokenUse> uses() {
        return List.copyOf(uses);
    }

    /** Returns the kinds without a success that began after this time, with their last failures. */
    public Map<Kind, String> idleSince(long time) {
        Map<Kind, String> idle = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            idle.put(kind, failures.getOrDefault(kind, "no failure"));
        }
        uses.stream().filter(use -> use.begun() > time).forEach(use -> idle.remove(use.kind()));
        return idle;
    }

    @Override
    public void close() throws InterruptedException {
        going = false;
        client.close();
        sender.close();
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
