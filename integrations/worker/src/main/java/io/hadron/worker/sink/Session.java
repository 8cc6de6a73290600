package io.hadron.worker.sink;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.DeliveryBatch;
import io.hadron.client.SubscriptionBuilder;
import io.hadron.client.internal.ClientTools;
import io.hadron.core.model.Owned;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.RetryAfter;
import io.hadron.worker.context.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of a sink and their messages. Closing gives all unwritten messages back.
 * Thread-safe.
 */
final class Session implements AutoCloseable {
    private static final Duration LONG_POLL = Duration.ofMinutes(1);

    private final Scope scope;
    private final Backlog backlog;
    private final RetryRule rule;
    private final InflatedRecords inflated;
    private final BooleanSupplier confirmed;
    private final List<Runnable> closers = new CopyOnWriteArrayList<>();
    private final Set<Receipt> failing = new HashSet<>();
    private volatile @Nullable Throwable failure;
    private volatile boolean ending;
    private volatile boolean stale;
    private volatile boolean outgrown;

    /**
     * While set, the status shows the failure of records that have stepped aside until this time.
     */
    private @Nullable Long asideUntilNanos;

    Session(
            Scope scope,
            Backlog backlog,
            RetryRule rule,
            InflatedRecords inflated,
            BooleanSupplier confirmed) {
        this.scope = scope;
        this.backlog = backlog;
        this.rule = rule;
        this.inflated = inflated;
        this.confirmed = confirmed;
    }

    void subscribe(String stream, Owned group, int credit, boolean runs) {
        SubscriptionBuilder member =
                scope.client()
                        .subscription(stream)
                        .group(scope.document().ownedName(group))
                        .member(scope.worker())
                        .onError(this::unsettled);
        if (runs) {
            ClientTools.takeRuns(member);
        }
        if (group == Owned.INPUT && backlog.window().pulls()) {
            PulledInput input =
                    new PulledInput(member, backlog.window().bytes(), runs, this::unsettled);
            closers.add(input::close);
            feed(input::next);
        } else {
            Consumer consumer = ClientTools.openMixed(member.maxInFlight(credit));
            closers.add(consumer::close);
            ClientTools.endBatchesAfter(
                    consumer, message -> !backlog.window().fits(Held.size(message)));
            feed(() -> admit(consumer.pollBatch(credit, LONG_POLL), group == Owned.TASKS));
        }
    }

    private void feed(Callable<List<Held>> intake) {
        Thread.ofVirtual()
                .name("worker-sink-intake")
                .start(() -> {
                    try {
                        while (!ending && !outgrown) {
                            add(intake.call());
                        }
                    } catch (Throwable e) {
                        fail(e);
                    }
                });
    }

    private void add(List<Held> messages) {
        long largest = messages.stream().mapToLong(Held::bytes).max().orElse(0);
        if (backlog.window().fits(largest)) {
            inflated.fitted(largest);
            backlog.add(messages);
        } else {
            inflated.outgrown(largest);
            outgrown = true;
        }
    }

    /** True if a record needs a smaller window. It comes again in the next session. */
    boolean isOutgrown() {
        return outgrown;
    }

    /**
     * Another worker may have the waiting messages by now. Writing them late would break the order
     * of their keys.
     */
    private void unsettled(String what, Throwable error) {
        if (!stale) {
            stale = true;
            scope.activity().warn(what + ": " + scope.describe(error));
        }
    }

    private List<Held> admit(DeliveryBatch deliveries, boolean retried) {
        List<Held> held = new ArrayList<>(deliveries.size());
        for (Delivery delivery : deliveries) {
            Receipt receipt = new Receipt.Pushed(delivery);
            try {
                held.add(
                        retried
                                ? Held.of(receipt, Retried.of(delivery), Held.RETRIED)
                                : Held.of(receipt, delivery, delivery.partition()));
            } catch (Fatal e) {
                delivery.reject(scope.describe(e));
            }
        }
        return held;
    }

    @Nullable Batch next() throws InterruptedException {
        return backlog.take();
    }

    /** Once false, it stays false: a batch that was left out comes again only in a new session. */
    boolean mayWrite() {
        if (!confirmed.getAsBoolean()) {
            stale = true;
        }
        return !stale && failure == null;
    }

    void written(Batch batch) {
        rule.succeeded(System.nanoTime());
        backlog.finished(batch.held());
        scope.activity().progressed(batch.held().size());
        if (batch.failures() > 0) {
            left(batch.first());
        }
    }

    /** The time is that of the write and of its wait for the rate. */
    void failed(Batch tried, Throwable cause, Duration time) {
        if (stale) {
            return;
        }
        Batch written = backlog.loosen(tried);
        Batch batch = written.failed(System.nanoTime());
        Held first = batch.first();
        Throwable judged =
                mayWait(batch, cause) ? cause : new Fatal("A retried record has failed.", cause);
        RetryRule.Verdict verdict =
                rule.failed(batch, judged, backlog.isCrowded(batch), System.nanoTime());
        Duration held = verdict.holdsAll() ? backlog.hold(verdict.hold()) : Duration.ZERO;
        if (!(cause instanceof Fatal)) {
            rule.spent(
                    held.plus(
                            time.dividedBy(
                                    Math.min(
                                            scope.document().spec().parallel(),
                                            backlog.window().input()))),
                    System.nanoTime());
        }
        switch (verdict.fate()) {
            case RETRY -> {
                show(first, cause);
                backlog.retry(batch, verdict.delay());
            }
            // The search is no further failure, which would lengthen the delays.
            case SPLIT -> backlog.split(written, verdict.delay());
            case STEP_ASIDE -> {
                backlog.stepAside(first, verdict.delay());
                showAside(cause, verdict.delay());
                left(first);
            }
            case PARK -> {
                String reason = scope.describe(cause);
                first.receipt().reject(reason);
                backlog.finished(batch.held());
                scope.activity().warn("parked " + first.message() + ": " + reason);
                left(first);
            }
        }
    }

    /** A retried record holds no key in the input, so newer ones would pass it while it waits. */
    private boolean mayWait(Batch batch, Throwable cause) {
        return cause instanceof RetryAfter
                || !scope.document().spec().keyOrdered()
                || batch.held().stream()
                        .noneMatch(held ->
                                held.lane() == Held.RETRIED && held.message().keyBuffer() != null);
    }

    private synchronized void show(Held message, Throwable cause) {
        if (!stale) {
            failing.add(message.receipt());
            scope.activity().retrying(this, cause);
        }
    }

    private synchronized void showAside(Throwable cause, Duration delay) {
        if (!stale) {
            asideUntilNanos = System.nanoTime() + delay.toNanos();
            scope.activity().retrying(backlog, cause);
        }
    }

    /**
     * Another worker may get the records that have stepped aside, so only time ends their error.
     */
    synchronized void review() {
        if (asideUntilNanos != null && System.nanoTime() - asideUntilNanos > 0) {
            asideUntilNanos = null;
            scope.activity().recovered(backlog);
        }
    }

    private synchronized void left(Held message) {
        if (failing.remove(message.receipt()) && failing.isEmpty()) {
            scope.activity().recovered(this);
        }
    }

    synchronized void fail(Throwable cause) {
        if (!ending && failure == null) {
            failure = cause;
        }
    }

    void throwFailure() throws Exception {
        Throwable cause = failure;
        if (cause != null) {
            throw cause instanceof Exception exception ? exception : new ExecutionException(cause);
        }
    }

    void end(boolean flush) {
        ending = true;
        backlog.end(flush);
    }

    /** Starts no further write, and ignores the failures of running ones. */
    synchronized void abandon() {
        stale = true;
        end(false);
        scope.activity().recovered(this);
        scope.activity().recovered(backlog);
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
    }
}
