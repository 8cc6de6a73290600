package io.hadron.operations.backup.inspect;

import io.hadron.operations.Figures;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Tells the state of long work: after two seconds, then every five, also while the work is stuck.
 */
public final class StatusLines implements AutoCloseable {
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("hadron-backup-status").factory());
    private volatile Supplier<String> state;

    public StatusLines(Consumer<String> say, String first) {
        state = () -> first;
        var _ =
                timer.scheduleWithFixedDelay(
                        () -> say.accept(state.get() + " ..."), 2, 5, TimeUnit.SECONDS);
    }

    public void step(String text) {
        state = () -> text;
    }

    /**
     * Begins a step with a total of bytes (-1 = unknown). Returns the counter of finished bytes.
     */
    public LongConsumer step(String text, long total) {
        AtomicLong done = new AtomicLong();
        state =
                () ->
                        text
                                + ": "
                                + (total < 0
                                        ? Figures.size(done.get())
                                        : Figures.size(Math.min(total, done.get()))
                                                + " of "
                                                + Figures.size(total));
        return done::addAndGet;
    }

    @Override
    public void close() {
        timer.close();
    }
}
