package io.hadron.kafkaclients;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Hands out the keys 0, 1, 2 and so on until it is stopped, so that every kill comes in mid-work.
 */
final class Feed implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(100);

    /** Where the keys go. */
    interface Target {
        void accept(int key) throws Exception;
    }

    private final AtomicInteger count = new AtomicInteger();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final FutureTask<Integer> feeding;
    private final AtomicInteger limit = new AtomicInteger(Integer.MAX_VALUE);

    Feed(Target target) {
        feeding =
                new FutureTask<>(() -> {
                    while (!stopped.await(PACE.toMillis(), TimeUnit.MILLISECONDS)) {
                        if (count.get() < limit.get()) {
                            target.accept(count.getAndIncrement());
                        }
                    }
                    return count.get();
                });
        Thread.ofPlatform().name("feed").daemon().start(feeding);
    }

    /** Returns a count that gives each partition a new key. Even a resting feed reaches it. */
    int ahead() {
        int goal = count.get() + Scene.PARTITIONS;
        limit.accumulateAndGet(goal, Math::max);
        return goal;
    }

    /** Hands out this many further keys, and then only those that a wait needs. */
    void restAfter(int keys) {
        limit.set(count.get() + keys);
    }

    void resume() {
        limit.set(Integer.MAX_VALUE);
    }

    /** Returns the number of keys, or throws the failure of the target. */
    int stop() throws Exception {
        close();
        return feeding.get(Scene.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        stopped.countDown();
    }
}
