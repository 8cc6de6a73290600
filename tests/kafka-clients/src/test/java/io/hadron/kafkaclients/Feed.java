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

    Feed(Target target) {
        feeding =
                new FutureTask<>(() -> {
                    while (!stopped.await(PACE.toMillis(), TimeUnit.MILLISECONDS)) {
                        target.accept(count.getAndIncrement());
                    }
                    return count.get();
                });
        Thread.ofPlatform().name("feed").daemon().start(feeding);
    }

    /** Returns a count that gives each partition a key that is not handed out yet. */
    int ahead() {
        return count.get() + Scene.PARTITIONS;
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
