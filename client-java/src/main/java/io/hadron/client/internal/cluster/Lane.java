package io.hadron.client.internal.cluster;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.client.ClientOptions;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Connector;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.Slowdowns;
import io.hadron.client.internal.text.Plural;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.HealthCheck;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.PartitionInfo;
import io.hadron.proto.wire.StreamInfo;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One event loop with its own connections and metadata cache. Unless noted otherwise, methods run
 * on the event loop, and their futures complete there.
 */
public final class Lane {
    /** Lets the last attempt of a request get its answer, which can make the outcome definite. */
    private static final Duration SHORTEST_ATTEMPT = Duration.ofSeconds(2);

    private final EventLoop loop;
    private final ClientOptions options;
    private final Connector connector;
    private final NodeLinks links;
    private final MetadataCache metadata;
    private final SplittableRandom random;
    private final BatchCodec codec;
    private final Notices notices;
    private final EventClock clock;
    private final Duration requestTimeout;
    private final AtomicBoolean closed;
    private final SuspectTurns suspects;
    private final Map<HealthCheck, Lane> byHealthCheck;

    public Lane(EventLoop loop, Connector connector, ClientOptions options, long seed) {
        this(loop, connector, options, seed, new BatchCodec());
    }

    /** The codec stays open after a {@link #isShared shared} lane has closed. */
    public Lane(
            EventLoop loop,
            Connector connector,
            ClientOptions options,
            long seed,
            BatchCodec codec) {
        this.codec = codec;
        this.loop = loop;
        this.options = options;
        this.connector = connector;
        this.notices = new Notices(options.notices());
        this.clock = EventClock.of(options.addresses(), connector.nodeClock());
        this.random = new SplittableRandom(seed);
        this.links = new NodeLinks(loop, connector, options.addresses());
        this.requestTimeout = options.requestTimeout();
        this.closed = new AtomicBoolean();
        this.suspects = new SuspectTurns();
        this.byHealthCheck = new ConcurrentHashMap<>();
        this.metadata = new MetadataCache(this);
    }

    private Lane(Lane lane, Duration requestTimeout) {
        this.codec = lane.codec;
        this.loop = lane.loop;
        this.options = lane.options;
        this.connector = lane.connector;
        this.notices = lane.notices;
        this.clock = lane.clock;
        this.random = lane.random;
        this.links = lane.links;
        this.metadata = lane.metadata;
        this.closed = lane.closed;
        this.suspects = lane.suspects;
        this.byHealthCheck = lane.byHealthCheck;
        this.requestTimeout = requestTimeout;
    }

    /** Returns a view of this lane whose calls give up after another time. Any thread. */
    public Lane withRequestTimeout(Duration timeout) {
        return new Lane(this, timeout);
    }

    /** Any thread. */
    public Duration requestTimeout() {
        return requestTimeout;
    }

    /**
     * Returns the lane for a health check, which closes with this one. Its connections are its own,
     * so that a strict check ends nobody else's work. Any thread.
     *
     * @param check null = that of this lane
     */
    public Lane withHealthCheck(@Nullable HealthCheck check) {
        return check == null || isClosed()
                ? this
                : byHealthCheck.computeIfAbsent(
                        check,
                        wanted ->
                                new Lane(
                                        loop,
                                        connector.withHealthCheck(wanted, notices::tell),
                                        options,
                                        System.nanoTime(),
                                        codec));
    }

    /** Returns a lane whose connections present a password. The caller closes it. Any thread. */
    public Lane withPassword(String user, String password) {
        return new Lane(loop, connector.withPassword(user, password), options, System.nanoTime());
    }

    /** Any thread. */
    public SuspectTurns suspects() {
        return suspects;
    }

    /** Any thread. */
    public Slowdowns slowdowns() {
        return connector.slowdowns();
    }

    /** Any thread. */
    public EventLoop loop() {
        return loop;
    }

    /** Returns true if other clients share the event loop, which outlives the lane. Any thread. */
    public boolean isShared() {
        return connector.isRelayed();
    }

    /**
     * Returns whether a refused write is repeated. A disk quota may stay full for hours, and the
     * caller of a gateway gets no notice of a wait, so it gets the refusal. Any thread.
     */
    public boolean repeatsAfter(HadronException error) {
        return error.retryable()
                && !(connector.isRelayed() && error.why() == FailureCause.DISK_QUOTA);
    }

    /** Returns whether the current thread is an event loop of this client. */
    public boolean onClientThread() {
        for (EventExecutor each : loop.parent()) {
            if (each.inEventLoop()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Throws if the current thread is an event loop of this client: a blocking call would wait
     * there for an answer that only this thread can receive. Any thread.
     *
     * @param call name of the blocking call, for the message
     */
    public void refuseOnClientThread(String call) {
        if (onClientThread()) {
            throw new IllegalStateException(
                    call
                            + " blocks, but this thread belongs to the client and must not block:"
                            + " it runs receipt callbacks and actions on the client's futures. Use"
                            + " a method that returns a future, or continue on another thread, as"
                            + " with thenAcceptAsync(action, executor)");
        }
    }

    /** Any thread. */
    public ClientOptions options() {
        return options;
    }

    /** Any thread. */
    public Notices notices() {
        return notices;
    }

    /** Any thread. */
    public EventClock clock() {
        return clock;
    }

    /** Returns the compressors of this event loop. */
    public BatchCodec codec() {
        return codec;
    }

    public Backoff backoff() {
        return new Backoff(random.split());
    }

    public Backoff backoff(long longestMs) {
        return new Backoff(random.split(), longestMs);
    }

    NodeLinks links() {
        return links;
    }

    /** Opens the first connection. Tries all addresses until the connect timeout is over. */
    public CompletableFuture<Connection> connect() {
        return retrying("connecting", options.connectTimeout(), links::any);
    }

    /** Returns a connection to any node. Makes one attempt. */
    public CompletableFuture<Connection> anyNode() {
        return links.any();
    }

    /** Makes {@link #anyNode} avoid a node for a moment. */
    public void shun(Connection connection) {
        links.shun(connection);
    }

    /** Makes {@link #anyNode} avoid the node with this id for a moment. */
    public void shun(String nodeId) {
        links.shun(nodeId);
    }

    /** Returns a connection to this node. */
    public CompletableFuture<Connection> node(String nodeId) {
        return links.node(nodeId);
    }

    /** Learns the addresses of the nodes, and changes of cached streams, from a response. */
    public void learn(MetadataResponse response) {
        metadata.learnNodes(response);
        metadata.learnStreams(response);
    }

    /** Returns the stream's metadata, from the cache or from a node. */
    public CompletableFuture<StreamInfo> stream(StreamName name) {
        return metadata.stream(name);
    }

    /** Returns the largest batch that nodes accept, in bytes; 0 = no limit. */
    public CompletableFuture<Integer> maxBatchBytes() {
        return links.any().thenApply(connection -> connection.welcome().getMaxBatchBytes());
    }

    /** Marks the stream's cached metadata as possibly outdated, after a failure. */
    public void doubt(StreamName name) {
        metadata.doubt(name);
    }

    /**
     * Marks the stream's metadata as possibly outdated, after a request to the partition's leader
     * failed. The error may name the new leader.
     */
    public void doubt(StreamName name, int partition, HadronException error) {
        Fault.Leader leader = error.fault().leader();
        if (leader != null) {
            metadata.hint(name, partition, leader.node(), leader.term());
        }
        metadata.doubt(name);
    }

    /** Returns the stream's cached metadata; null = none. */
    public @Nullable StreamInfo known(StreamName name) {
        return metadata.known(name);
    }

    /**
     * Keeps the stream's metadata up to date, and runs the action after every change of the
     * partition's leader.
     *
     * @param partition partition, from 0; -1 = any partition
     */
    public void listen(StreamName name, int partition, Runnable action) {
        metadata.listen(name, partition, action);
    }

    /** Ends a registration made with {@link #listen}. */
    public void unlisten(StreamName name, Runnable action) {
        metadata.unlisten(name, action);
    }

    /**
     * Finds the leader of a partition and connects to it. Makes one attempt; the future fails with
     * a retryable error if the partition has no leader now.
     */
    public CompletableFuture<Route> route(StreamName name, int partition) {
        return route(name, partition, term -> false);
    }

    /**
     * Finds the leader of a partition like {@link #route(StreamName, int)}, but may return a leader
     * that is not ready yet.
     *
     * @param early decides by term whether a leader that is not ready is acceptable
     */
    CompletableFuture<Route> route(StreamName name, int partition, LongPredicate early) {
        return metadata.stream(name)
                .thenCompose(info -> {
                    if (partition >= info.getPartitionsCount()) {
                        throw Failures.of(
                                ErrorCode.INVALID_REQUEST,
                                name
                                        + " has "
                                        + Plural.of(info.getPartitionsCount(), "partition")
                                        + "; there is no partition "
                                        + partition);
                    }
                    return toLeader(name, info, info.getPartitions(partition), early);
                });
    }

    private CompletableFuture<Route> toLeader(
            StreamName name, StreamInfo info, PartitionInfo at, LongPredicate early) {
        if (at.getLeader().isEmpty()) {
            doubt(name);
            return CompletableFuture.failedFuture(
                    Failures.of(
                            ErrorCode.UNAVAILABLE,
                            name + "/" + at.getIndex() + " has no leader now"));
        }
        CompletableFuture<Connection> connecting = links.node(at.getLeader());
        if (at.getRecovering() && !early.test(at.getTerm())) {
            // The connection started above will be open when the leader is ready.
            doubt(name);
            return CompletableFuture.failedFuture(StreamEntry.recovering(name, at.getIndex()));
        }
        return connecting
                .thenApply(c ->
                        new Route(
                                c,
                                at.getGroup(),
                                info.getMaxRecordBytes(),
                                at.getLeader(),
                                at.getTerm()))
                .whenComplete((route, error) -> {
                    if (error != null) {
                        doubt(name);
                    }
                });
    }

    /** Sends a request to any node, without retries. */
    <M extends MessageLite> CompletableFuture<M> callOnce(
            Method method, MessageLite request, Parser<M> parser, Duration timeout) {
        return links.any()
                .thenCompose(c ->
                        Calls.send(c, method, request, parser, timeout)
                                .whenComplete((answer, error) -> {
                                    if (error != null && Calls.errorOf(error).retryable()) {
                                        links.shun(c);
                                    }
                                }));
    }

    /**
     * Sends a request to any node and retries until the request timeout is over. The request must
     * be safe to repeat.
     */
    public <M extends MessageLite> CompletableFuture<M> call(
            Method method, MessageLite request, Parser<M> parser) {
        long startNanos = System.nanoTime();
        return retrying(
                Calls.nameOf(method),
                requestTimeout,
                () -> callOnce(method, request, parser, attemptTimeout(startNanos)));
    }

    /** A request that only the leader of a partition can answer. */
    public record LeaderCall<M extends MessageLite>(
            Method method, StreamName stream, int partition, Parser<M> parser) {}

    /**
     * Sends a request to a partition's leader and retries until the request timeout is over. The
     * request must be safe to repeat.
     *
     * @param request creates the request from the id of the partition's control group
     */
    public <M extends MessageLite> CompletableFuture<M> callLeader(
            LeaderCall<M> call, LongFunction<MessageLite> request) {
        long startNanos = System.nanoTime();
        return retrying(
                Calls.nameOf(call.method) + " to " + call.stream + "/" + call.partition,
                requestTimeout,
                () ->
                        route(call.stream, call.partition)
                                .thenCompose(to ->
                                        Calls.send(
                                                to.connection(),
                                                call.method,
                                                request.apply(to.group()),
                                                call.parser,
                                                attemptTimeout(startNanos)))
                                .whenComplete((answer, error) -> {
                                    if (error != null) {
                                        doubt(call.stream, call.partition, Calls.errorOf(error));
                                    }
                                }));
    }

    /** Returns the rest of the request timeout, so that a late attempt does not double the wait. */
    private Duration attemptTimeout(long startNanos) {
        Duration whole = requestTimeout;
        Duration left = whole.minusNanos(System.nanoTime() - startNanos);
        Duration least = whole.compareTo(SHORTEST_ATTEMPT) < 0 ? whole : SHORTEST_ATTEMPT;
        return left.compareTo(least) < 0 ? least : left;
    }

    /** Repeats an action until it succeeds, fails for good, or runs out of time. */
    public <T> CompletableFuture<T> retrying(
            String what, Duration time, Supplier<CompletableFuture<T>> action) {
        return retrying(what, time, backoff(), action);
    }

    /** As {@link #retrying(String, Duration, Supplier)}, with the given pauses. */
    public <T> CompletableFuture<T> retrying(
            String what, Duration time, Backoff backoff, Supplier<CompletableFuture<T>> action) {
        Retry<T> retry = new Retry<>(this, what, time, backoff, action);
        retry.run();
        return retry.result();
    }

    /** Runs an action on the event loop after a delay. Any thread. */
    public void later(long delayMs, Runnable action) {
        // A repeating timer would keep a closed client alive on a shared loop.
        if (!isClosed() || !isShared()) {
            loop.schedule(action, delayMs, TimeUnit.MILLISECONDS);
        }
    }

    boolean isClosed() {
        return closed.get();
    }

    static HadronException closedError() {
        return Failures.of(ErrorCode.CANCELLED, Outcome.DEFINITE, "the client was closed");
    }

    /** Closes all connections. */
    public void close() {
        if (!closed.getAndSet(true)) {
            byHealthCheck.values().forEach(Lane::close);
            metadata.close();
            links.close(closedError());
            connector.close();
            if (!isShared()) {
                codec.close();
            }
        }
    }
}
