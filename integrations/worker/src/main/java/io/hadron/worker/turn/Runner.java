package io.hadron.worker.turn;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Transaction;
import io.hadron.operations.work.Task;
import io.hadron.worker.context.Scope;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One subscription and its thread, which takes a task, runs it and commits it. It is a platform
 * thread, since a job that computes for an hour would occupy a carrier of virtual threads.
 */
final class Runner {
    private static final Duration IDLE_POLL = Duration.ofMinutes(1);
    private static final int BUSY_TURNS = 20;

    /** A task that has waited here for longer may have been handed out before a pause. */
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final TaskPool pool;
    private final TaskQueue queue;
    private final TaskHandler handler;
    private final Slots slots;
    private final Scope scope;
    private final Thread thread;
    private final AtomicBoolean holdsSlot = new AtomicBoolean();
    private final AtomicBoolean left = new AtomicBoolean();
    private volatile @Nullable Consumer consumer;
    private volatile @Nullable Attempt attempt;
    private boolean waiting = true;
    private boolean abandoned;
    private long subscribedNanos;

    /** The time since the last ack, in which the next task may have lain in the subscription. */
    private long unattendedNanos;

    Runner(TaskPool pool, TaskQueue queue, TaskHandler handler, Slots slots) {
        this.pool = pool;
        this.queue = queue;
        this.handler = handler;
        this.slots = slots;
        this.scope = queue.scope();
        this.thread =
                Thread.ofPlatform()
                        .name("worker-turn-" + scope.document().name())
                        .daemon()
                        .unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            // A full worker queues for a slot without a subscription, so that it holds no task
            // back.
            if (slots.hasFree() || acquire(Long.MAX_VALUE)) {
                subscribedNanos = System.nanoTime();
                Consumer opened = queue.subscribe(this::subscriptionFailed);
                consumer = opened;
                pool.subscribed();
                serve(opened);
            }
        } catch (RuntimeException e) {
            pool.failed(e);
        } finally {
            setWaiting(false);
            if (!isAbandoned()) {
                leave();
            }
            pool.threadEnded(this);
        }
    }

    private void serve(Consumer opened) {
        Duration brief = scope.timing().spread().multipliedBy(2);
        Duration wait = brief;
        long turnsInRow = 0;
        while (pool.mayTake() && !thread.isInterrupted()) {
            Delivery delivery = opened.poll(wait);
            if (delivery == null) {
                release();
                unattendedNanos = 0;
                if (pool.dropsIfSurplus(this)) {
                    return;
                }
                turnsInRow = 0;
                wait = IDLE_POLL;
            } else if (handle(delivery)) {
                // Runners open one by one, so a stall of the node must not end the busy ones.
                wait = ++turnsInRow < BUSY_TURNS ? brief : brief.multipliedBy(10);
            } else {
                return;
            }
        }
    }

    /** Returns false if the subscription must end. */
    private boolean handle(Delivery delivery) {
        Task task;
        try {
            task = Task.decode(delivery);
        } catch (IllegalArgumentException e) {
            passOn(delivery, e);
            return false;
        }
        Attempt next = new Attempt(queue, handler, delivery, task);
        attempt = next;
        long since = System.nanoTime() - unattendedNanos;
        boolean hasSlot = holdsSlot.get() || acquire(scope.timing().slotWait().toNanos());
        setWaiting(false);
        if (!hasSlot || !mayBegin(since)) {
            release();
            next.giveBack();
            return false;
        }
        pool.began(this);
        boolean settled = next.run();
        if (isAbandoned()) {
            return false;
        }
        unattendedNanos = next.sinceAckNanos();
        attempt = null;
        release();
        setWaiting(true);
        pool.finished(this);
        return settled;
    }

    private boolean mayBegin(long sinceNanos) {
        // A task may have lain in the socket during a freeze, and belong to another worker by now.
        if (pool.frozeSince(subscribedNanos)) {
            return false;
        }
        try {
            return (System.nanoTime() - sinceNanos < FRESH_NANOS || !queue.isPaused())
                    && pool.mayTake();
        } catch (HadronException e) {
            scope.activity().mishap(e);
            pool.failed(e);
            return false;
        }
    }

    /** Keeps a task that only a newer worker can read. */
    private void passOn(Delivery delivery, IllegalArgumentException problem) {
        scope.activity().mishap(problem);
        try (Transaction transaction = scope.client().begin()) {
            transaction.publish(
                    queue.tasks(),
                    Event.record(delivery.key(), delivery.value())
                            .deliverAfter(scope.timing().report()));
            transaction.ack(delivery);
            transaction.commit();
        }
    }

    private boolean acquire(long nanos) {
        holdsSlot.set(slots.acquire(scope.document().id(), nanos));
        return holdsSlot.get();
    }

    private void release() {
        if (holdsSlot.getAndSet(false)) {
            slots.release(scope.document().id());
        }
    }

    /** Closing the subscription returns a task that no commit has settled. */
    private void leave() {
        if (!left.getAndSet(true)) {
            release();
            try {
                Optional.ofNullable(consumer).ifPresent(Consumer::close);
            } finally {
                pool.left(this);
            }
        }
    }

    private synchronized void setWaiting(boolean now) {
        waiting = now;
        var _ = Thread.interrupted();
    }

    private synchronized boolean isAbandoned() {
        return abandoned;
    }

    /** Ends the wait for a task or a slot. A turn goes on. */
    synchronized void dismiss() {
        if (waiting) {
            thread.interrupt();
        }
    }

    Optional<Attempt> attempt() {
        return Optional.ofNullable(attempt);
    }

    private void subscriptionFailed(String operation, Throwable error) {
        attempt().ifPresent(running -> running.subscriptionFailed(operation, error));
    }

    synchronized void tick(long nowNanos) {
        Attempt running = attempt;
        if (running != null && running.tick(nowNanos)) {
            boolean first = !abandoned;
            abandoned = true;
            Thread.ofPlatform()
                    .name("worker-rescue")
                    .daemon()
                    .start(() -> {
                        try {
                            // If the record of the failure hangs too, the task only loses its
                            // lease.
                            if (first) {
                                pool.hangs(this);
                                running.rescue();
                            }
                        } finally {
                            leave();
                        }
                    });
        }
    }
}
