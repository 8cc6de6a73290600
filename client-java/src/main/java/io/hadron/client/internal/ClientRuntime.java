package io.hadron.client.internal;

import io.hadron.client.ClientOptions;
import io.hadron.client.Committed;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.ReaderBuilder;
import io.hadron.client.StageBuilder;
import io.hadron.client.Subscription;
import io.hadron.client.SubscriptionBuilder;
import io.hadron.client.Topics;
import io.hadron.client.Transaction;
import io.hadron.client.TransactionBlock;
import io.hadron.client.TransactionOutcome;
import io.hadron.client.admin.Admin;
import io.hadron.client.internal.admin.AdminCalls;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.HandlerOwner;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Notices;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.consume.ReadRequest;
import io.hadron.client.internal.consume.SubscriptionRequest;
import io.hadron.client.internal.net.Connector;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.Transport;
import io.hadron.client.internal.pipeline.StageRequest;
import io.hadron.client.internal.publish.LazyPublisher;
import io.hadron.client.internal.publish.PublisherOpening;
import io.hadron.client.internal.publish.StreamPublisher;
import io.hadron.client.internal.topic.TopicCalls;
import io.hadron.client.internal.transaction.TransactionQueries;
import io.hadron.client.internal.transaction.Transactions;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.HealthCheck;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The implementation of {@link HadronClient}: owns the event loops and closes everything opened
 * through it.
 */
public final class ClientRuntime implements HadronClient {
    private static final Logger LOG = LoggerFactory.getLogger(ClientRuntime.class);

    /** Null if the client shares the event loops of others. */
    private final @Nullable EventLoopGroup loops;

    private final List<Lane> lanes;

    /** One for each lane. */
    private final List<Transactions> transactions;

    private final AtomicInteger nextLane = new AtomicInteger();
    private final Set<AutoCloseable> open = Collections.synchronizedSet(new LinkedHashSet<>());
    private final TopicCalls topics;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** These threads call error listeners, which may close the client again. */
    private final Set<Thread> closers = ConcurrentHashMap.newKeySet();

    /** Set when the handlers have finished. Until then they may open publishers and readers. */
    private volatile boolean closed;

    ClientRuntime(@Nullable EventLoopGroup loops, List<Lane> lanes) {
        this.loops = loops;
        this.lanes = lanes;
        this.topics = new TopicCalls(lanes.get(0), this::register);
        this.transactions = lanes.stream().map(lane -> new Transactions(lane, topics)).toList();
    }

    /**
     * @param health null = each node's own check
     */
    public static HadronClient connect(ClientOptions options, @Nullable HealthCheck health) {
        Transport transport = Transport.best();
        Notices notices = new Notices(options.notices());
        Connector connector = new Connector(transport, options, notices::tell);
        if (health != null) {
            connector = connector.withHealthCheck(health, notices::tell);
        }
        EventLoopGroup loops = transport.eventLoops(options.eventLoops());
        List<Lane> lanes = new ArrayList<>();
        for (int i = 0; i < options.eventLoops(); i++) {
            lanes.add(new Lane(loops.next(), connector, options, System.nanoTime() + i));
        }
        ClientRuntime runtime = new ClientRuntime(loops, List.copyOf(lanes));
        if (options.lazy()) {
            return runtime;
        }
        try {
            Lane first = lanes.get(0);
            Calls.await(
                    CompletableFuture.supplyAsync(first::connect, first.loop())
                            .thenCompose(connected -> connected));
        } catch (RuntimeException e) {
            runtime.close();
            throw e;
        }
        return runtime;
    }

    private Lane lane() {
        if (closed) {
            throw Failures.of(ErrorCode.CANCELLED, Outcome.DEFINITE, "the client is closed");
        }
        return lanes.get(Math.floorMod(nextLane.getAndIncrement(), lanes.size()));
    }

    @Override
    public Publisher publisher(String stream, PublisherOptions options) {
        return lanes.get(0).options().lazy() && !closed
                ? new LazyPublisher(
                        StreamName.parse(stream).toString(), () -> openPublisher(stream, options))
                : openPublisher(stream, options);
    }

    private Publisher openPublisher(String stream, PublisherOptions options) {
        Lane lane = lane();
        lane.refuseOnClientThread("publisher(stream)");
        StreamName name = StreamName.parse(stream);
        StreamPublisher publisher =
                Calls.await(
                        CompletableFuture.supplyAsync(
                                        () ->
                                                new PublisherOpening(
                                                                lane, name, options, open::remove)
                                                        .open(),
                                        lane.loop())
                                .thenCompose(opened -> opened));
        register(publisher, true);
        return publisher;
    }

    @Override
    public SubscriptionBuilder subscription(String stream) {
        return new SubscriptionRequest(
                transactions.get(lanes.indexOf(lane())),
                StreamName.parse(stream),
                lane -> new AdminCalls(lane, this::publisher),
                this::register);
    }

    @Override
    public ReaderBuilder reader(String stream) {
        return new ReadRequest(lane(), StreamName.parse(stream), this::register);
    }

    @Override
    public StageBuilder stage(String pipeline, String stage) {
        return new StageRequest(
                lane(), StreamName.parse(pipeline), stage, this::topics, this::register);
    }

    @Override
    public Topics topics() {
        return topics;
    }

    @Override
    public Admin admin() {
        return new AdminCalls(lane(), this::publisher);
    }

    /** Works while the client closes, because handlers that are still running may commit. */
    private Transactions transactions() {
        return transactions.get(Math.floorMod(nextLane.getAndIncrement(), lanes.size()));
    }

    @Override
    public Transaction begin(Duration timeout) {
        return transactions().begin(timeout);
    }

    @Override
    public Committed inTransaction(Duration timeout, TransactionBlock block) {
        return transactions().repeat(timeout, block);
    }

    @Override
    public TransactionOutcome outcomeOf(String id) {
        lane().refuseOnClientThread("outcomeOf(id)");
        return Calls.await(outcomeOfAsync(id));
    }

    @Override
    public CompletableFuture<TransactionOutcome> outcomeOfAsync(String id) {
        return new TransactionQueries(lane()).outcomeOf(id);
    }

    private void register(AutoCloseable part, boolean opened) {
        if (opened) {
            open.add(part);
        } else {
            open.remove(part);
        }
    }

    @Override
    public void close() {
        List<AutoCloseable> own =
                parts().stream()
                        .filter(part -> part instanceof HandlerOwner owner && owner.isInHandler())
                        .toList();
        // Closing needs the event loop, and waits for the handlers.
        boolean mayWait = !lanes.get(0).onClientThread() && own.isEmpty();
        if (closing.getAndSet(true)) {
            if (mayWait && !closers.contains(Thread.currentThread())) {
                Calls.await(ended);
            }
        } else if (mayWait) {
            Calls.despiteInterrupt(this::shutDown);
        } else {
            own.forEach(ClientRuntime::closePart);
            Thread closer = new Thread(this::shutDown, "hadron-client-close");
            closer.setDaemon(false);
            closer.start();
            if (!own.isEmpty()) {
                flush(); // the handler may end the process next
            }
        }
    }

    private void flush() {
        for (AutoCloseable part : parts()) {
            if (part instanceof Publisher publisher) {
                closePart(publisher::flush);
            }
        }
        closePart(topics::flush);
    }

    private List<AutoCloseable> parts() {
        synchronized (open) {
            return new ArrayList<>(open);
        }
    }

    private void shutDown() {
        closers.add(Thread.currentThread());
        try {
            closeAll();
        } finally {
            ended.complete(null);
        }
    }

    private void closeAll() {
        // A commit needs the consumers whose messages it acks.
        transactions.forEach(Transactions::awaitCommits);
        closeTogether(parts().stream().filter(Subscription.class::isInstance).toList());
        closed = true;
        List<AutoCloseable> parts = parts();
        Collections.reverse(parts);
        parts.sort((a, b) -> Boolean.compare(a instanceof Publisher, b instanceof Publisher));
        parts.forEach(ClientRuntime::closePart);
        try {
            topics.close();
        } catch (HadronException e) {
            LOG.warn("failed to send the last topic messages", e);
        }
        List<CompletableFuture<Void>> lanesClosed = new ArrayList<>();
        for (Transactions each : transactions) {
            each.awaitCommits();
            Lane lane = each.lane();
            lane.loop().execute(each::close);
            lanesClosed.add(CompletableFuture.runAsync(lane::close, lane.loop()));
        }
        Calls.await(CompletableFuture.allOf(lanesClosed.toArray(new CompletableFuture<?>[0])));
        if (loops != null) {
            loops.shutdownGracefully(0, 5, TimeUnit.SECONDS)
                    .awaitUninterruptibly(10, TimeUnit.SECONDS);
        }
    }

    /** No part takes new work while another waits for its handlers. */
    private void closeTogether(List<AutoCloseable> parts) {
        List<Thread> threads =
                parts.stream()
                        .map(part -> new Thread(() -> closePart(part), "hadron-client-close"))
                        .toList();
        closers.addAll(threads);
        threads.forEach(Thread::start);
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            threads.forEach(Thread::interrupt);
            Thread.currentThread().interrupt();
        }
    }

    private static void closePart(AutoCloseable part) {
        try {
            part.close();
        } catch (HadronException e) {
            LOG.warn("failed to close {}", part, e);
        } catch (Exception e) {
            throw new IllegalStateException("failed to close " + part, e);
        }
    }
}
