package io.hadron.client.internal.publish;

import io.hadron.client.AsyncPublisher;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.client.ReceiptCallback;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens its publisher at the first use, and tries again at the next use if that fails. Thread-safe.
 */
public final class LazyPublisher implements Publisher {
    private final String stream;
    private final Supplier<Publisher> opening;
    private final AtomicReference<Publisher> opened = new AtomicReference<>();
    private volatile boolean closed;

    public LazyPublisher(String stream, Supplier<Publisher> opening) {
        this.stream = stream;
        this.opening = opening;
    }

    /** Threads open side by side: behind a lock their timeouts would add up. */
    public Publisher open() {
        if (opened.get() == null && !closed) {
            try {
                Publisher own = opening.get();
                if (!opened.compareAndSet(null, own) || closed) {
                    own.close();
                }
            } catch (HadronException e) {
                throw HadronException.of(
                        e.fault().withOutcome(HadronException.Outcome.DEFINITE), e);
            }
        }
        return current().orElseThrow(() -> StreamPublisher.closed(stream));
    }

    private Optional<Publisher> current() {
        return Optional.ofNullable(opened.get());
    }

    @Override
    public String stream() {
        return stream;
    }

    @Override
    public int partitions() {
        return open().partitions();
    }

    @Override
    public Receipt publish(Event event) {
        return open().publish(event);
    }

    @Override
    public void publish(Event event, ReceiptCallback callback) {
        open().publish(event, callback);
    }

    @Override
    public CompletableFuture<Receipt> publishAsync(Event event) {
        try {
            return open().publishAsync(event);
        } catch (HadronException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public @Nullable String check(Event event) {
        return open().check(event);
    }

    @Override
    public AsyncPublisher async() {
        return new AsyncPublisher() {
            @Override
            public CompletableFuture<Receipt> publish(Event event) {
                return publishAsync(event);
            }

            @Override
            public CompletableFuture<Void> flush() {
                return current()
                        .map(publisher -> publisher.async().flush())
                        .orElseGet(() -> CompletableFuture.completedFuture(null));
            }
        };
    }

    @Override
    public void flush() {
        current().ifPresent(Publisher::flush);
    }

    @Override
    public long bufferedBytes() {
        return current().map(Publisher::bufferedBytes).orElse(0L);
    }

    @Override
    public void close() {
        closed = true;
        current().ifPresent(Publisher::close);
    }
}
