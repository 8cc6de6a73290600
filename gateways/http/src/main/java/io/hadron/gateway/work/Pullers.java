package io.hadron.gateway.work;

import io.hadron.client.Fault;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.internal.pull.Puller;
import io.hadron.gateway.caller.Caller;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The pullers of a node: one for each client and source, while receives or tickets use it.
 * Thread-safe.
 */
final class Pullers implements AutoCloseable {
    private static final Duration CLOSE_TIME = Duration.ofSeconds(3);

    /** Each name has its own channels, so changing names must not use up those of a client. */
    private static final int MOST_IDLE_NAMES = 32;

    private final Map<Key, Shared<?>> open = new HashMap<>();
    private boolean closed;

    private record Key(HadronClient client, String source, String worker) {}

    /** A puller with the number of its users. */
    final class Shared<T> {
        private final CompletableFuture<Puller<T>> puller = new CompletableFuture<>();
        private final Caller caller;
        private final Duration idle;

        /** Held only while there are users, so that an idle puller takes no place in the pool. */
        private @Nullable Caller lease;

        private int users;
        private long usedNanos;

        private Shared(Caller caller, Duration idle) {
            this.caller = caller;
            this.idle = idle;
        }

        /** Waits until the puller is open. */
        Puller<T> puller() {
            return Futures.join(puller);
        }

        boolean hasEnded() {
            return puller.isDone()
                    && (puller.isCompletedExceptionally() || !puller.join().isOpen());
        }

        void retain() {
            synchronized (Pullers.this) {
                if (users++ == 0) {
                    lease = caller.retain();
                    lease.onEnd(_ -> {
                        var _ = close();
                    });
                }
            }
        }

        void release() {
            synchronized (Pullers.this) {
                usedNanos = System.nanoTime();
                if (--users == 0) {
                    endLease();
                }
            }
        }

        private void endLease() {
            synchronized (Pullers.this) {
                if (lease != null) {
                    lease.close();
                    lease = null;
                }
            }
        }

        private CompletableFuture<Void> close() {
            return puller.thenAcceptAsync(Puller::close, Thread::startVirtualThread)
                    .whenComplete((_, _) -> endLease());
        }
    }

    static HadronException stopping() {
        return HadronException.of(
                Fault.of(
                                ErrorCode.SHUTTING_DOWN,
                                HadronException.Outcome.DEFINITE,
                                "this node is stopping")
                        .withAdvice("Repeat the request on another node."));
    }

    /** Returns the caller's puller, and opens it if there is none. The caller releases it. */
    <T> Shared<T> acquire(Caller caller, Source<T, ?> source) {
        Key key = new Key(caller.client(), source.name(), source.worker());
        Shared<T> fresh;
        synchronized (this) {
            if (closed) {
                throw stopping();
            }
            @SuppressWarnings("unchecked") // the name of a source includes its kind
            Shared<T> known = (Shared<T>) open.get(key);
            if (known != null && !known.hasEnded()) {
                known.retain();
                return known;
            }
            if (known != null) {
                var _ = known.close();
            }
            fresh = new Shared<>(caller, source.idle());
            fresh.retain();
            open.put(key, fresh);
            closeOldNames(key.client);
        }
        var _ = fresh.puller.completeAsync(() -> source.open().apply(key.client), Runnable::run);
        return fresh;
    }

    /** As {@link #acquire}, but returns null if that would wait. */
    synchronized <T> @Nullable Shared<T> acquireIfOpen(Caller caller, Source<T, ?> source) {
        Shared<?> known = open.get(new Key(caller.client(), source.name(), source.worker()));
        @SuppressWarnings("unchecked") // the name of a source includes its kind
        Shared<T> ready =
                known != null && known.puller.isDone() && !known.hasEnded()
                        ? (Shared<T>) known
                        : null;
        if (ready != null) {
            ready.retain();
        }
        return ready;
    }

    private void closeOldNames(HadronClient client) {
        long now = System.nanoTime();
        List<Map.Entry<Key, Shared<?>>> old =
                open.entrySet().stream()
                        .filter(each ->
                                each.getKey().client.equals(client)
                                        && !each.getKey().worker.isEmpty()
                                        && each.getValue().users == 0)
                        .sorted(Comparator.comparingLong(each -> now - each.getValue().usedNanos))
                        .skip(MOST_IDLE_NAMES)
                        .toList();
        for (Map.Entry<Key, Shared<?>> each : old) {
            var _ = each.getValue().close();
            open.remove(each.getKey());
        }
    }

    /** Closes the pullers that have ended, or have been without users for their time. */
    synchronized void sweep() {
        long now = System.nanoTime();
        open.values()
                .removeIf(each -> {
                    boolean over =
                            each.hasEnded()
                                    || (each.users == 0
                                            && now - each.usedNanos > each.idle.toNanos());
                    if (over) {
                        var _ = each.close();
                    }
                    return over;
                });
    }

    @Override
    public void close() {
        List<CompletableFuture<Void>> closing;
        synchronized (this) {
            closed = true;
            closing = open.values().stream().map(Shared::close).toList();
            open.clear();
        }
        Futures.awaitAll(closing, CLOSE_TIME);
    }
}
