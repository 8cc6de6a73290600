package io.hadron.worker.turn;

import io.hadron.operations.work.Report;
import io.hadron.worker.context.Scope;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The runners of one connector or job. One of them is always ready for a task, up to the worker's
 * slots and the document's {@code parallel}. Thread-safe.
 */
public final class TaskPool {
    private static final int MAX_SPREADS = 2;
    private static final int FEW_TURNS = 2;

    private final Scope scope;
    private final TaskQueue queue;
    private final TaskHandler handler;
    private final Slots slots;
    private final int limit;
    private final Freezes freezes = new Freezes(System.nanoTime());

    /** Includes abandoned runners, so that code that hangs cannot collect threads without end. */
    private final Set<Runner> threads = ConcurrentHashMap.newKeySet();

    private final Set<Runner> runners = ConcurrentHashMap.newKeySet();
    private final Set<Runner> ready = new HashSet<>();

    /** The runners whose present turns began after the last runner was added. */
    private final Set<Runner> takers = new HashSet<>();

    private boolean growing;
    private long takenNanos = System.nanoTime();
    private long finishedTurns;
    private final AtomicInteger failures = new AtomicInteger();
    private volatile boolean stopped;

    public TaskPool(Scope scope, TaskHandler handler, Slots slots) {
        this.scope = scope;
        this.queue = new TaskQueue(scope);
        this.handler = handler;
        this.slots = slots;
        this.limit = Math.min(slots.total(), scope.document().spec().parallel());
    }

    /** Takes tasks until {@link #stop}, and returns when all turns have ended or are abandoned. */
    public synchronized void run() throws InterruptedException {
        grow();
        while (!stopped || !runners.isEmpty()) {
            wait();
        }
        scope.activity().recovered(this);
    }

    /** Takes no more tasks. Running turns finish. */
    public synchronized void stop() {
        stopped = true;
        runners.forEach(Runner::dismiss);
        notifyAll();
    }

    /** Also interrupts the running turns, and gives their tasks back. */
    public void abort() {
        stop();
        runners.forEach(runner -> runner.attempt().ifPresent(Attempt::recall));
    }

    /** Extends leases, enforces timeouts and follows the memory. Never blocks. */
    public void tick(long nowNanos) {
        freezes.tick(nowNanos);
        for (Runner runner : runners) {
            runner.tick(nowNanos);
            if (!mayTake()) {
                runner.dismiss();
            }
        }
        growLater();
    }

    public List<Report.Running> running() {
        return threads.stream()
                .flatMap(runner -> runner.attempt().flatMap(Attempt::report).stream())
                .toList();
    }

    public boolean hasThreads() {
        return !threads.isEmpty();
    }

    boolean frozeSince(long nanos) {
        return freezes.anyBetween(nanos, System.nanoTime());
    }

    boolean mayTake() {
        return !stopped && !scope.lowMemory();
    }

    private boolean needsRunner() {
        return ready.isEmpty() && threads.size() < limit && mayTake();
    }

    private synchronized void growLater() {
        if (!growing && needsRunner()) {
            growing = true;
            finishedTurns = 0;
            later((failures.get() > 0 ? scope.timing().poll() : scope.timing().spread()).toNanos());
        }
    }

    private void later(long nanos) {
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(this::growIfDue);
    }

    /**
     * Lets the other workers take a long task for each one that this worker has taken. Short turns
     * need no such care, since their tasks move anyway.
     */
    private synchronized void growIfDue() {
        long left =
                takenNanos
                        + scope.timing().spread().toNanos() * Math.min(takers.size(), MAX_SPREADS)
                        - System.nanoTime();
        if (left > 0 && finishedTurns <= FEW_TURNS) {
            later(left);
        } else {
            grow();
        }
    }

    private synchronized void grow() {
        growing = false;
        if (needsRunner()) {
            Runner runner = new Runner(this, queue, handler, slots);
            runner.start();
            threads.add(runner);
            runners.add(runner);
            ready.add(runner);
            takers.clear();
        }
    }

    synchronized void began(Runner runner) {
        ready.remove(runner);
        takers.add(runner);
        takenNanos = System.nanoTime();
        growLater();
    }

    synchronized void finished(Runner runner) {
        finishedTurns++;
        takers.remove(runner);
        ready.add(runner);
    }

    /** Returns true if the idle runner must leave, since another one is ready. */
    synchronized boolean dropsIfSurplus(Runner runner) {
        return ready.size() > 1 && ready.remove(runner);
    }

    synchronized void subscribed() {
        failures.set(0);
        scope.activity().recovered(this);
    }

    /** The first failure is usually a deleted document, which the next poll finds. */
    void failed(RuntimeException cause) {
        if (mayTake() && failures.incrementAndGet() > 1) {
            scope.activity().retrying(this, cause);
        }
    }

    synchronized void hangs(Runner runner) {
        if (threads.contains(runner)) {
            scope.activity().count("abandonedTurns", 1);
            scope.activity()
                    .retrying(
                            runner,
                            new IllegalStateException(
                                    "A turn ignores its interrupt, and still occupies a thread of worker "
                                            + scope.worker()
                                            + ". It may be waiting for the cluster. If this lasts, restart the worker, and give the code's calls a timeout."));
        }
    }

    synchronized void left(Runner runner) {
        runners.remove(runner);
        ready.remove(runner);
        takers.remove(runner);
        notifyAll();
    }

    synchronized void threadEnded(Runner runner) {
        threads.remove(runner);
        scope.activity().recovered(runner);
        growLater();
    }
}
