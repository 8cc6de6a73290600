package io.hadron.worker.rate;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.HadronException;
import io.hadron.worker.report.Activity;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * One member of a rate's group. It is subscribed only while calls are made, since an idle member
 * would hold the message up. Thread-safe.
 */
final class RateLimit implements AutoCloseable {
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final RateMessage message;
    private final String member;
    private final Activity activity;
    private final Slices slices;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition granted = lock.newCondition();
    private final Condition wanted = lock.newCondition();
    private final Thread thread = Thread.ofVirtual().name("worker-rate").unstarted(this::run);
    private long calledNanos = System.nanoTime() - Slices.SLICE_NANOS;
    private long countedNanos;
    private int waiting;
    private @Nullable HadronException refusal;
    private volatile boolean closed;

    private RateLimit(RateMessage message, double perSecond, String member, Activity activity) {
        this.message = message;
        this.member = member;
        this.activity = activity;
        this.slices = new Slices(perSecond);
    }

    static RateLimit start(
            RateMessage message, double perSecond, String member, Activity activity) {
        RateLimit limit = new RateLimit(message, perSecond, member, activity);
        limit.thread.start();
        return limit;
    }

    /** Waits until one call is allowed. No call is allowed while the cluster is away. */
    void acquire() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (!slices.tryCall(System.nanoTime())) {
                awaitCall();
            }
            calledNanos = System.nanoTime();
        } finally {
            lock.unlock();
        }
    }

    private void awaitCall() throws InterruptedException {
        if (waiting++ == 0) {
            countedNanos = System.nanoTime();
            refusal = null;
            wanted.signal();
        }
        try {
            while (!slices.tryCall(System.nanoTime())) {
                if (closed || refusal != null) {
                    throw new IllegalStateException(
                            "The rate limit is no longer available.", refusal);
                }
                granted.await();
            }
        } finally {
            countWait();
            waiting--;
        }
    }

    /** Counts the time in which any caller has waited. */
    private void countWait() {
        if (waiting > 0) {
            long ms = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - countedNanos);
            countedNanos += TimeUnit.MILLISECONDS.toNanos(ms);
            activity.throttled(ms);
        }
    }

    private void run() {
        try {
            boolean checked = false;
            while (!closed) {
                awaitCaller();
                try (Consumer consumer =
                        message.subscribe(
                                member,
                                (what, error) -> activity.warn(what + ": " + error.getMessage()))) {
                    if (!checked) {
                        message.ensure();
                        checked = true;
                    }
                    takeTurns(consumer);
                } catch (HadronException e) {
                    if (!closed) {
                        activity.mishap(e);
                        wake(e.retryable() || e instanceof HadronException.TimedOut ? null : e);
                        Thread.sleep(LOOK);
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            closed = true;
            wake(null);
        }
    }

    private void awaitCaller() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (waiting == 0) {
                wanted.await();
            }
        } finally {
            lock.unlock();
        }
    }

    private void takeTurns(Consumer consumer) throws InterruptedException {
        while (true) {
            Delivery held = consumer.poll(LOOK);
            Duration rest = Duration.ZERO;
            lock.lockInterruptibly();
            try {
                countWait();
                if (closed
                        || (waiting == 0
                                && System.nanoTime() - calledNanos > Slices.SLICE_NANOS / 2)) {
                    return;
                }
                if (held != null) {
                    rest = slices.take(held.attempt(), waiting, System.nanoTime());
                    granted.signalAll();
                }
            } finally {
                lock.unlock();
            }
            if (held == null) {
                message.ensure();
            } else {
                message.passOn(held, rest);
            }
        }
    }

    private void wake(@Nullable HadronException failure) {
        lock.lock();
        try {
            refusal = failure;
            granted.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
