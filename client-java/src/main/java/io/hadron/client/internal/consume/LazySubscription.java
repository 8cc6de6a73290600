package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.client.Subscription;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Reports;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Joins a group in the background, as soon as the cluster answers. Thread-safe. */
final class LazySubscription implements Subscription {
    private static final long PAUSE_MS = 200;

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Lane lane;
    private @Nullable Subscription running;

    LazySubscription(Lane lane) {
        this.lane = lane;
    }

    /** Returns a future of the subscription's end. */
    CompletableFuture<Void> start(
            Supplier<GroupConsumer> join,
            Function<GroupConsumer, Subscription> run,
            Reports reports) {
        Thread thread =
                new Thread(
                        () -> {
                            try {
                                do {
                                    if (attempt(join, run)) {
                                        return;
                                    }
                                } while (!closed.await(PAUSE_MS, TimeUnit.MILLISECONDS));
                            } catch (RuntimeException | InterruptedException e) {
                                if (ended.completeExceptionally(e)) {
                                    reports.report("subscribing", e);
                                }
                            }
                        },
                        "hadron-subscribe");
        thread.setDaemon(true);
        thread.start();
        return ended;
    }

    private boolean attempt(
            Supplier<GroupConsumer> join, Function<GroupConsumer, Subscription> run) {
        GroupConsumer consumer;
        try {
            consumer = join.get();
        } catch (HadronException.Unavailable | HadronException.TimedOut away) {
            return false; // the wait was reported as a notice
        }
        synchronized (this) {
            if (closed.getCount() > 0) {
                running = run.apply(consumer);
                consumer.ended()
                        .whenComplete((done, failure) -> {
                            if (failure == null) {
                                ended.complete(null);
                            } else {
                                ended.completeExceptionally(failure);
                            }
                        });
                return true;
            }
        }
        consumer.close();
        return true;
    }

    @Override
    public void await() throws InterruptedException {
        HandlerSubscription.awaitEnd(lane, ended, Long.MAX_VALUE);
    }

    @Override
    public boolean await(Duration timeout) throws InterruptedException {
        return HandlerSubscription.awaitEnd(lane, ended, timeout.toMillis());
    }

    @Override
    public void close() {
        Subscription joined;
        synchronized (this) {
            closed.countDown();
            joined = running;
        }
        if (joined == null) {
            ended.complete(null);
        } else {
            joined.close();
        }
    }
}
