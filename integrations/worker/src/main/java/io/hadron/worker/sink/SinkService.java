package io.hadron.worker.sink;

import io.hadron.client.HadronException;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Owned;
import io.hadron.core.model.WorkDefaults;
import io.hadron.core.model.WorkSpec;
import io.hadron.operations.work.Document;
import io.hadron.plugin.Batching;
import io.hadron.plugin.Sink;
import io.hadron.plugin.Unusable;
import io.hadron.worker.context.Scope;
import io.hadron.worker.host.PausableService;
import io.hadron.worker.plan.TaskGroup;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Feeds a sink from its input and from its retried records. A pause or low memory gives the window
 * back, so that nothing fetched ahead is written or kept.
 */
public final class SinkService extends PausableService {
    private static final Duration LOOK = Duration.ofMillis(50);
    private static final int POLLS_BETWEEN_TRIMS = 20;

    private final Sink sink;
    private final Batching batching;
    private final RetryRule rule;
    private final InflatedRecords inflated = new InflatedRecords();
    private boolean slow;
    private volatile boolean fetched;

    /** The scope closes the sink. */
    public SinkService(Scope scope, Sink sink) {
        super(scope);
        this.sink = scope.own(Objects.requireNonNull(sink, "the factory returned null"));
        if (sink.needsOrdering() && scope.document().spec().get("ordering") == null) {
            throw new Unusable(
                    "The connector has no spec.ordering, so the records of a key could overtake each other. Set it to key, or to none.");
        }
        this.batching = sink.batching();
        this.rule = new RetryRule(scope.timing(), System.nanoTime());
    }

    @Override
    protected boolean isAble() {
        return isConfirmed() && !scope.lowMemory();
    }

    @Override
    protected boolean hasFetchedWork() {
        return fetched;
    }

    @Override
    protected void work() throws Exception {
        Document document = scope.document();
        boolean runs = takesRuns();
        Window window = Window.of(scope, batching, inflated);
        Backlog backlog =
                new Backlog(batching, window, order(runs), document.spec().keyOrdered() && !runs);
        Session session = new Session(scope, backlog, rule, inflated, this::isConfirmed);
        List<Writer> writers =
                Stream.generate(() -> new Writer(scope, sink, session))
                        .limit(Math.min(document.spec().parallel(), window.input()))
                        .toList();
        Thread review =
                Thread.ofVirtual()
                        .name("worker-sink-review")
                        .start(() -> review(runs, backlog, session));
        try {
            session.subscribe(
                    document.namespace() + "/" + document.spec().input(),
                    Owned.INPUT,
                    window.input(),
                    runs);
            session.subscribe(
                    document.owned(Owned.TASKS), Owned.TASKS, window.credit(Held.RETRIED), runs);
            writers.forEach(writer -> writer.thread().start());
            while (goesOn()
                    && session.mayWrite()
                    && !session.isOutgrown()
                    && review.isAlive()
                    && !backlog.isWornOut()) {
                fetched = backlog.hasFresh();
                watch(writers);
            }
            finish(session, writers);
            session.throwFailure();
        } finally {
            fetched = false;
            session.abandon();
            review.interrupt();
            writers.forEach(Writer::abort);
            session.close();
            showSlow(false);
            // The sink is closed after its last call. The host does not wait for code that hangs.
            if (writers.stream().anyMatch(writer -> writer.thread().isAlive())) {
                var _ = scope.<AutoCloseable>own(() -> join(writers));
            }
        }
    }

    /** True if the group gives this worker several messages of a key at a time. */
    private boolean takesRuns() {
        return scope.document().spec().keyOrdered()
                && batching.records() > 1
                && sink.keepsOrder()
                && scope.featureLevel() >= FeatureLevel.TEAMS;
    }

    private KeyOrder.Mode order(boolean runs) {
        WorkSpec spec = scope.document().spec();
        if (spec.keyOrdered() && WorkDefaults.promisesOrder(spec)) {
            return KeyOrder.Mode.ALL;
        }
        return runs ? KeyOrder.Mode.KEYS : KeyOrder.Mode.NONE;
    }

    /** Returns when the input has changed so that it needs another window. */
    private void review(boolean runs, Backlog backlog, Session session) {
        try {
            long polls = 0;
            do {
                Thread.sleep(scope.timing().poll());
                backlog.probe();
                session.review();
                if (++polls % POLLS_BETWEEN_TRIMS == 0) {
                    trimRetried();
                }
            } while ((runs || polls % POLLS_BETWEEN_TRIMS != 0 || !takesRuns())
                    && backlog.window().equals(Window.of(scope, batching, inflated)));
        } catch (InterruptedException | RuntimeException e) {
            session.fail(e);
        }
    }

    /** Each retry copies the parked records to the stream {@code tasks}, which has no retention. */
    private void trimRetried() {
        String tasks = scope.document().owned(Owned.TASKS);
        try {
            new TaskGroup(scope.client(), tasks, tasks).trim();
        } catch (HadronException | IllegalStateException e) {
            if (!Thread.currentThread().isInterrupted()) {
                scope.activity().warn("retried records are not trimmed yet: " + scope.describe(e));
            }
        }
    }

    private void finish(Session session, List<Writer> writers) throws Exception {
        session.end(batching.linger().isPositive());
        for (Writer writer : writers) {
            while (!writer.thread().join(LOOK)) {
                writers.forEach(Writer::stopWaiting);
                watch(writers);
            }
        }
    }

    private void watch(List<Writer> writers) throws TimeoutException {
        if (!writers.stream().allMatch(Writer::enforceTimeout)) {
            throw new TimeoutException(
                    "A write ignores the interrupt at its timeout. If this lasts, restart worker "
                            + scope.worker()
                            + ".");
        }
        showSlow(writers.stream().anyMatch(writer -> writer.isWritingFor(scope.timing().lease())));
    }

    private void showSlow(boolean now) {
        if (now != slow) {
            slow = now;
            scope.activity().note(now ? "A write waits for the other system." : "");
        }
    }

    private static void join(List<Writer> writers) throws InterruptedException {
        for (Writer writer : writers) {
            writer.thread().join();
        }
    }
}
