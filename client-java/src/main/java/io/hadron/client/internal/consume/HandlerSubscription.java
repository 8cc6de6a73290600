package io.hadron.client.internal.consume;

import io.hadron.client.Delivery;
import io.hadron.client.HadronException;
import io.hadron.client.Handler;
import io.hadron.client.Outcome;
import io.hadron.client.Subscription;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.HandlerOwner;
import io.hadron.client.internal.cluster.HandlerWatch;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Workers;
import io.hadron.client.internal.transaction.HandlerScope;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Runs threads that poll a consumer and pass each delivery to the handler. */
final class HandlerSubscription implements Subscription, HandlerOwner {
    private static final long CLOSE_SECONDS = 60;
    private static final long LONGEST_PAUSE_MS = 2_000;
    private static final Duration STEP = Duration.ofMinutes(10);

    private final Set<Thread> workerThreads = ConcurrentHashMap.newKeySet();
    private final GroupConsumer consumer;
    private final Handler handler;
    private final CountDownLatch running;
    private final HandlerWatch watch;
    private final AtomicBoolean toldEnd = new AtomicBoolean();
    private final AtomicBoolean toldFull = new AtomicBoolean();
    private volatile boolean stopping;

    HandlerSubscription(GroupConsumer consumer, Handler handler, int workers) {
        this.consumer = consumer;
        this.handler = handler;
        this.running = new CountDownLatch(workers);
        this.watch =
                new HandlerWatch(
                        consumer.lane(), "group " + consumer.group(), workers, consumer.ended());
        watch.start();
        ThreadFactory threads = Workers.threads("hadron-handler-" + consumer.group());
        int started = 0;
        try {
            for (; started < workers; started++) {
                int index = started;
                threads.newThread(() -> work(index)).start();
            }
        } catch (Throwable e) { // no memory for a thread: stop the threads that have started
            stopping = true;
            for (; started < workers; started++) {
                running.countDown();
            }
            consumer.close();
            throw e;
        }
    }

    private void work(int index) {
        HandlerScope scope = HandlerScope.ofThisThread();
        workerThreads.add(Thread.currentThread());
        try {
            while (!stopping) {
                GroupDelivery delivery = consumer.poll(STEP);
                if (delivery != null) {
                    delivery.handlerBegins();
                    watch.handles(index, delivery);
                    handle(delivery, scope);
                    watch.handles(index, null);
                    delivery.handlerEnded();
                } else {
                    // Only a handler can have interrupted this thread, and its message is settled.
                    boolean unused = Thread.interrupted();
                }
            }
        } catch (HadronException.Closed e) {
            // The subscription was closed.
        } catch (HadronException e) {
            if (toldEnd.compareAndSet(false, true)) { // report once, not once per thread
                consumer.reports().report("consuming as " + consumer.group(), e);
            }
        } catch (Throwable e) {
            consumer.fail(e);
        } finally {
            running.countDown();
        }
    }

    private void handle(GroupDelivery delivery, HandlerScope scope) {
        try {
            settle(delivery, outcomeOf(delivery, scope));
        } catch (Throwable e) { // continue with the next message after any failure
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            delivery.nack();
            consumer.reports().report("handling " + delivery, e);
            if (e instanceof VirtualMachineError && !(e instanceof StackOverflowError)) {
                // After an OutOfMemoryError, other threads may be broken too, so end the
                // subscription.
                consumer.fail(e);
            }
        }
    }

    /** Calls the handler, and again while the broker has no room for its transaction. */
    private @Nullable Outcome outcomeOf(GroupDelivery delivery, HandlerScope scope)
            throws Exception {
        for (long pauseMs = 50; ; pauseMs = Math.min(LONGEST_PAUSE_MS, 2 * pauseMs)) {
            try {
                Outcome outcome = call(delivery, scope);
                if (outcome instanceof Outcome.Reject || !waitsForRoom(delivery)) {
                    return outcome;
                }
            } catch (RuntimeException e) {
                if (!waitsForRoom(delivery)) {
                    throw e;
                }
            }
            delivery.extend(Duration.ZERO);
            Thread.sleep(pauseMs);
            delivery.forgetFailure();
        }
    }

    private @Nullable Outcome call(GroupDelivery delivery, HandlerScope scope) throws Exception {
        Outcome outcome = null;
        try {
            outcome = handler.handle(delivery);
            return outcome;
        } finally {
            scope.end(delivery, outcome == null);
        }
    }

    private boolean waitsForRoom(GroupDelivery delivery) {
        boolean waits =
                !stopping
                        && !delivery.isSettled()
                        && delivery.lackedRoom()
                        && !delivery.push().isStale();
        if (waits && toldFull.compareAndSet(false, true)) {
            consumer.lane()
                    .notices()
                    .tell(
                            "handlers of group "
                                    + consumer.group()
                                    + " wait, because too many transactions are open. Lower maxInFlight or parallelism.");
        }
        return waits;
    }

    private void settle(Delivery delivery, @Nullable Outcome outcome) {
        if (outcome instanceof Outcome.Ack) {
            delivery.ack();
        } else if (outcome instanceof Outcome.RetryLater later) {
            delivery.nack(later.delay());
        } else if (outcome instanceof Outcome.Reject rejected) {
            delivery.reject(rejected.reason());
        } else {
            delivery.nack();
            consumer.reports()
                    .report(
                            "handling " + delivery,
                            new NullPointerException("the handler returned null"));
        }
    }

    @Override
    public void await() throws InterruptedException {
        awaitEnd(consumer.lane(), consumer.ended(), Long.MAX_VALUE);
    }

    @Override
    public boolean await(Duration timeout) throws InterruptedException {
        return awaitEnd(consumer.lane(), consumer.ended(), timeout.toMillis());
    }

    static boolean awaitEnd(Lane lane, CompletableFuture<Void> ended, long timeoutMs)
            throws InterruptedException {
        lane.refuseOnClientThread("await()");
        try {
            ended.get(timeoutMs, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            HadronException error = Calls.errorOf(e);
            throw HadronException.of(error.fault(), error);
        }
    }

    @Override
    public boolean isInHandler() {
        return workerThreads.contains(Thread.currentThread());
    }

    @Override
    public void close() {
        stopping = true;
        consumer.stopTaking();
        if (consumer.lane().onClientThread() || isInHandler()) {
            // Running handlers may need this thread.
            new Thread(this::leave, "hadron-subscription-close").start();
        } else {
            Calls.despiteInterrupt(this::leave);
        }
    }

    private void leave() {
        try {
            if (!running.await(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                consumer.reports()
                        .report(
                                "closing a subscription as " + consumer.group(),
                                new TimeoutException(
                                        "handlers are still running; their messages return to the"
                                                + " group"));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        consumer.close();
    }
}
