package io.hadron.testkit;

import io.hadron.client.Committed;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Reader;
import io.hadron.client.ReaderBuilder;
import io.hadron.client.Receipt;
import io.hadron.client.StageBuilder;
import io.hadron.client.StartAt;
import io.hadron.client.SubscriptionBuilder;
import io.hadron.client.Topics;
import io.hadron.client.Transaction;
import io.hadron.client.TransactionBlock;
import io.hadron.client.TransactionOutcome;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.GroupInfo;
import io.hadron.core.model.FileText;
import io.hadron.core.model.SecurityMode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A broker in the process of a test, and a client of it. It runs the real streams, groups,
 * transactions, pipelines and topics, in memory and on virtual time. Thread-safe.
 *
 * <pre>{@code
 * try (LocalHadron hadron = LocalHadron.start().apply("fulfil.yaml")) {
 *     hadron.stage("shop/fulfil", "charge").handle(new Charge(cards));
 *     hadron.publish("shop/orders", order);
 *     hadron.advance(Duration.ofHours(24));
 *     assertEquals(1, hadron.outputs("shop/payments").size());
 * }
 * }</pre>
 *
 * <p>The broker's clock moves only by {@link #advance}, except that waits of up to 50 ms pass at
 * once. Timestamps and delays of events follow that clock. So does key compaction. Retention by
 * time or size deletes nothing, and an OutTable stream forgets no id. Streams have one replica.
 *
 * <p>Handlers run on real threads. Client timeouts, quotas, the expiry of tokens and the records of
 * system streams follow the real clock. So do the polls of sources and jobs on a worker. The broker
 * waits neither for those, nor for the handlers of topics.
 */
public final class LocalHadron implements HadronClient {
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration LONGEST_ADVANCE = Duration.ofDays(3_650);
    private static final long LOOK_NANOS = 200_000;

    private final LocalNode node;
    private final VirtualShard shard;
    private final HadronClient client;
    private final AtomicInteger tokens = new AtomicInteger();
    private volatile Duration patience = Duration.ofSeconds(5);

    /**
     * Tasks and messages that clients have held for longer than the patience. They are not waited
     * for again.
     */
    private long tolerated;

    private record Look(long held, long actions) {}

    LocalHadron(LocalNode node) {
        this.node = node;
        this.shard = node.shard();
        this.client =
                HadronClient.builder(url())
                        .name("test")
                        .token(node.adminToken())
                        .eventLoops(1)
                        .connect();
    }

    /** Starts an empty broker. It listens on a free loopback port. */
    public static LocalHadron start() {
        return new LocalHadron(LocalNode.start());
    }

    /**
     * Starts an empty broker that checks tokens and rights, without TLS. The returned client is an
     * admin.
     */
    public static LocalHadron startSecured() {
        return new LocalHadron(LocalNode.start(SecurityMode.REQUIRED));
    }

    /**
     * Creates a token with these roles, and returns its secret.
     *
     * @throws IllegalStateException unless the broker is {@link #startSecured secured}
     */
    public String token(String... roles) {
        if (node.adminToken() == null) {
            throw new IllegalStateException(
                    "this broker allows everything: use LocalHadron.startSecured()");
        }
        return admin().access()
                .createToken("test-" + tokens.incrementAndGet(), List.of(roles))
                .secret();
    }

    /** Connects a client with a new {@link #token token} of these roles. The caller closes it. */
    public HadronClient connectAs(String... roles) {
        return HadronClient.builder(url()).name("test").token(token(roles)).connect();
    }

    /** Returns the URL for further clients. Those in this process follow the broker's clock. */
    public String url() {
        return "hadron://" + node.address();
    }

    /**
     * Applies the documents of a resource on the class path, or else of a file.
     *
     * @throws HadronException.InvalidDdl if the documents have problems
     */
    public LocalHadron apply(String name) {
        try (InputStream resource =
                Thread.currentThread().getContextClassLoader().getResourceAsStream(name)) {
            return apply(
                    name,
                    FileText.decode(
                            resource == null
                                    ? Files.readAllBytes(Path.of(name))
                                    : resource.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(name + " cannot be read, as a resource or as a file", e);
        }
    }

    /** Applies documents that are given as text. */
    public LocalHadron applyYaml(String documents) {
        return apply("documents", documents);
    }

    private LocalHadron apply(String name, String documents) {
        var _ = client.admin().apply(ChangeSet.of(name, documents));
        settle();
        return this;
    }

    /** Publishes an event, and waits until its consequences have {@link #settle settled}. */
    public Receipt publish(String stream, Event event) {
        Receipt receipt;
        try (Publisher publisher = client.publisher(stream)) {
            receipt = publisher.publish(event);
        }
        settle();
        return receipt;
    }

    /**
     * Returns the records of a stream by partition and offset, after {@link #settle}. Records of
     * open transactions are left out.
     */
    public List<Message> outputs(String stream) {
        settle();
        List<Message> all = new ArrayList<>();
        try (Reader reader =
                client.reader(stream).from(StartAt.first()).skipUndecided((_, _) -> {}).open()) {
            while (!reader.caughtUp()) {
                Message next = reader.poll(POLL);
                if (next != null) {
                    all.add(next);
                }
            }
        }
        all.sort(Comparator.comparingInt(Message::partition).thenComparingLong(Message::offset));
        return all;
    }

    /**
     * Returns the dead letters of a group, after {@link #settle}. The letters of other groups and
     * of pipelines on the same stream are left out.
     */
    public List<Message> deadLetters(String group) {
        settle();
        GroupInfo info = client.admin().group(group);
        if (info.deadLetter().isEmpty()) {
            return List.of();
        }
        String prefix = info.namespace() + "/";
        return outputs(prefix + info.deadLetter()).stream()
                .filter(letter -> {
                    String owner = letter.header("hadron-dl-group");
                    return info.name().equals(owner) || (prefix + info.name()).equals(owner);
                })
                .toList();
    }

    /** Returns the broker's time. */
    public Instant now() {
        return shard.now();
    }

    /** Returns the broker's clock in UTC, for code under test that computes times. */
    public Clock clock() {
        InstantSource source = shard::now;
        return source.withZone(ZoneOffset.UTC);
    }

    /**
     * Moves the broker's clock. Back-offs, time limits, delays and waits end in their order, and
     * the broker {@link #settle settles} after each. A long advance is slow while a {@code limit}
     * holds work back, because the clock stops at each request for permits.
     *
     * @param time 0 to 10 years
     */
    public synchronized void advance(Duration time) {
        if (time.isNegative() || time.compareTo(LONGEST_ADVANCE) > 0) {
            throw new IllegalArgumentException("the time must be 0 to 10 years, is " + time);
        }
        settle();
        long target = Math.addExact(shard.nanoTime(), time.toNanos());
        LocalCleaner cleaner = node.cleaner();
        compact();
        boolean more = true;
        while (more) {
            more =
                    shard.whenIdle(() ->
                            shard.stepTowards(Math.min(target, cleaner.nextCheckNanos())) < target);
            awaitClients();
            compact();
        }
    }

    private void compact() {
        shard.execute(node.cleaner()::check);
        awaitClients();
    }

    /**
     * Waits until the broker has nothing to do, and the handlers of stages and groups have
     * returned. A handler that blocks, or a consumer that is not polled, is left behind after the
     * {@link #patience}. An instance that waits for an event or a time counts as settled.
     */
    public synchronized void settle() {
        // The answer proves that the broker has got all earlier requests of the client.
        var _ = client.admin().get("Namespace", "", "default");
        node.awaitSystemStreams();
        awaitClients();
    }

    /**
     * Sets how long, in real time, {@link #settle} waits for handlers while nothing happens. The
     * default is 5 seconds.
     */
    public LocalHadron patience(Duration time) {
        patience = time;
        return this;
    }

    private void awaitClients() {
        long actions = -1;
        long sinceNanos = 0;
        while (true) {
            Look look = shard.whenIdle(() -> new Look(node.heldByClients(), shard.actions()));
            if (look.actions != actions) {
                actions = look.actions;
                sinceNanos = System.nanoTime();
            }
            if (look.held <= tolerated
                    || Duration.ofNanos(System.nanoTime() - sinceNanos).compareTo(patience) >= 0) {
                tolerated = look.held;
                return;
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    // ------------------------------------------------------------------ the client

    @Override
    public Publisher publisher(String stream, PublisherOptions options) {
        return client.publisher(stream, options);
    }

    @Override
    public SubscriptionBuilder subscription(String stream) {
        return client.subscription(stream);
    }

    @Override
    public ReaderBuilder reader(String stream) {
        return client.reader(stream);
    }

    @Override
    public Transaction begin(Duration timeout) {
        return client.begin(timeout);
    }

    @Override
    public Committed inTransaction(Duration timeout, TransactionBlock block) {
        return client.inTransaction(timeout, block);
    }

    @Override
    public TransactionOutcome outcomeOf(String id) {
        return client.outcomeOf(id);
    }

    @Override
    public CompletableFuture<TransactionOutcome> outcomeOfAsync(String id) {
        return client.outcomeOfAsync(id);
    }

    @Override
    public StageBuilder stage(String pipeline, String stage) {
        return client.stage(pipeline, stage);
    }

    @Override
    public Topics topics() {
        return client.topics();
    }

    @Override
    public Admin admin() {
        return client.admin();
    }

    /** Closes the client, and then the broker. Its data is gone. */
    @Override
    public void close() {
        try (node) {
            client.close();
        }
    }
}
