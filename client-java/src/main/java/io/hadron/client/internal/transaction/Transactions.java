package io.hadron.client.internal.transaction;

import io.hadron.client.Committed;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.StageOutcome;
import io.hadron.client.Topics;
import io.hadron.client.Transaction;
import io.hadron.client.TransactionBlock;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionLimits;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** The transactions of one event loop of a client. Thread-safe, unless a method says otherwise. */
public final class Transactions {
    /** Statements wait at least this long for a commit to take them along. */
    static final long LINGER_MS = 5;

    /** The timer sends them within this further time. */
    private static final long FLUSH_MS = 20;

    private static final long WATCH_MS = 250;

    private final Lane lane;
    private final Topics topics;
    private final Controllers controllers;
    private final TargetStreams targets;
    private final SpareBuffers spareBuffers = new SpareBuffers();
    private final Queue<OpenTransaction> lingering = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean flushScheduled = new AtomicBoolean();
    private final Set<TransactionSender> live = ConcurrentHashMap.newKeySet();
    private boolean watching;
    private volatile boolean prepared;
    private volatile boolean closed;

    public Transactions(Lane lane, Topics topics) {
        this.topics = topics;
        this.lane = lane;
        this.controllers = new Controllers(lane);
        this.targets = new TargetStreams(lane);
    }

    public Transaction begin(Duration timeout) {
        int timeoutMs = millis(timeout);
        prepare();
        return open(timeoutMs, false);
    }

    /** Begins a transaction with its first statements. It is closed if they fail. */
    public Transaction beginWith(TransactionBlock first) {
        Transaction transaction = begin(Transaction.DEFAULT_TIMEOUT);
        try {
            first.run(transaction);
            return transaction;
        } catch (RuntimeException e) {
            transaction.close();
            throw e;
        }
    }

    public Committed repeat(Duration timeout, TransactionBlock block) {
        lane.refuseOnClientThread("inTransaction(block)");
        int timeoutMs = millis(timeout);
        prepare();
        return new Repetition(this, timeoutMs, block).run();
    }

    private static int millis(Duration timeout) {
        if (timeout.compareTo(Duration.ofMillis(1)) < 0
                || timeout.compareTo(Duration.ofMillis(TransactionLimits.TIMEOUT_MS)) > 0) {
            throw HadronException.of(
                    Fault.of(
                                    ErrorCode.INVALID_REQUEST,
                                    "the timeout of a transaction is " + timeout)
                            .withAdvice("Use 1 ms to 15 minutes."));
        }
        return (int) timeout.toMillis();
    }

    private void prepare() {
        if (closed) {
            throw closedError();
        }
        if (!prepared && !lane.onClientThread()) {
            lookUp(lane, controllers::prepare);
            prepared = true;
        }
    }

    OpenTransaction open(int timeoutMs, boolean repeated) {
        OpenTransaction transaction = new OpenTransaction(this, timeoutMs, repeated);
        transaction.linger();
        HandlerScope.begun(transaction);
        return transaction;
    }

    /** One timer serves all transactions: a timer for each would wake the event loop each time. */
    void linger(OpenTransaction transaction) {
        lingering.add(transaction);
        if (!closed && flushScheduled.compareAndSet(false, true)) {
            lane.later(FLUSH_MS, this::flush);
        }
    }

    private void flush() {
        long now = System.nanoTime();
        lingering.removeIf(transaction -> transaction.flushIfDue(now));
        flushScheduled.set(false);
        if (!lingering.isEmpty() && flushScheduled.compareAndSet(false, true)) {
            lane.later(FLUSH_MS, this::flush);
        }
    }

    /** Event loop only. */
    void bind(TransactionSender transaction, String node) {
        live.add(transaction);
        controllers.bind(transaction, node);
        if (!watching) {
            watching = true;
            lane.later(WATCH_MS, this::watch);
        }
    }

    private void watch() {
        live.forEach(TransactionSender::sayIfSilent);
        watching = !live.isEmpty();
        if (watching) {
            lane.later(WATCH_MS, this::watch);
        }
    }

    void ended(TransactionSender transaction) {
        live.remove(transaction);
    }

    /** Waits for the commits under way, at most for the request timeout. */
    public void awaitCommits() {
        lane.slowdowns()
                .orTimeout(onLoop(lane, this::commits), lane.options().requestTimeout())
                .exceptionally(reportedToItsCaller -> null)
                .join();
    }

    private CompletableFuture<Void> commits() {
        return CompletableFuture.allOf(
                live.stream()
                        .filter(TransactionSender::isCommitting)
                        .map(TransactionSender::result)
                        .toArray(CompletableFuture<?>[]::new));
    }

    /** Fails all transactions. Event loop only. */
    public void close() {
        closed = true;
        List.copyOf(live).forEach(transaction -> transaction.closed(closedError()));
    }

    static HadronException closedError() {
        return Failures.of(ErrorCode.CANCELLED, Outcome.DEFINITE, "the client is closed");
    }

    /** Waits for a call that has no effect on any transaction, so that its failure is definite. */
    static <T> T lookUp(Lane lane, Supplier<CompletableFuture<T>> call) {
        try {
            return Calls.await(onLoop(lane, call));
        } catch (HadronException e) {
            throw HadronException.of(e.fault().withOutcome(Outcome.DEFINITE), e.getCause());
        }
    }

    static <T> CompletableFuture<T> onLoop(Lane lane, Supplier<CompletableFuture<T>> action) {
        try {
            return CompletableFuture.supplyAsync(action, lane.loop())
                    .thenCompose(started -> started);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(closedError());
        }
    }

    boolean hasSameClient(Transactions other) {
        return lane.loop().parent().equals(other.lane.loop().parent());
    }

    public Lane lane() {
        return lane;
    }

    void publishNotices(List<StageOutcome.Notice> notices) {
        for (StageOutcome.Notice notice : notices) {
            try {
                topics.publish(notice.topic(), notice.event());
            } catch (HadronException e) {
                lane.notices()
                        .tell(
                                "a topic message of a committed transaction is lost: "
                                        + e.getMessage());
            }
        }
    }

    Controllers controllers() {
        return controllers;
    }

    TargetStreams targets() {
        return targets;
    }

    SpareBuffers spareBuffers() {
        return lane.isShared() ? SpareBuffers.SHARED : spareBuffers;
    }
}
