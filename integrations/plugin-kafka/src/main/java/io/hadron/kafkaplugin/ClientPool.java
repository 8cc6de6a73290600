package io.hadron.kafkaplugin;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lends each client to one thread at a time. A client is closed after a failure, and when a secret
 * has changed.
 */
final class ClientPool<C> implements AutoCloseable {
    interface Use<C, T> {
        T with(C client) throws ExecutionException, InterruptedException;
    }

    /** No record, since its text would show the secrets. */
    private final class Held {
        final Map<String, Object> settings;
        final C client;
        String purpose = "";

        Held(Map<String, Object> settings) {
            this.settings = settings;
            client = opener.apply(new HashMap<>(settings));
        }
    }

    private final KafkaAccount account;
    private final int spare;
    private final Function<Map<String, Object>, C> opener;
    private final Consumer<C> closer;
    private final Deque<Held> idle = new ArrayDeque<>();

    /**
     * Up to {@code spare} idle clients wait for their last purpose. Beyond that, the newest gets a
     * new one: purposes come in turns, so the oldest is needed next.
     */
    ClientPool(
            KafkaAccount account,
            int spare,
            Function<Map<String, Object>, C> opener,
            Consumer<C> closer) {
        this.account = account;
        this.spare = spare;
        this.opener = opener;
        this.closer = closer;
    }

    <T> T use(String purpose, Use<C, T> use) throws ExecutionException, InterruptedException {
        Map<String, Object> settings = account.settings();
        Held held = take(purpose);
        if (held != null && !held.settings.equals(settings)) {
            discard(held);
            held = null;
        }
        if (held == null) {
            held = new Held(settings);
        }
        held.purpose = purpose;
        try {
            T result = use.with(held.client);
            synchronized (this) {
                idle.addLast(held);
            }
            return result;
        } catch (Throwable e) {
            discard(held);
            throw e;
        }
    }

    private synchronized @Nullable Held take(String purpose) {
        Held fitting =
                idle.reversed().stream()
                        .filter(held -> held.purpose.equals(purpose))
                        .findFirst()
                        .orElse(null);
        if (fitting != null) {
            idle.remove(fitting);
            return fitting;
        }
        return idle.size() < spare ? null : idle.pollLast();
    }

    private void discard(Held held) {
        // Kafka's clients fail to close on an interrupted thread.
        boolean interrupted = Thread.interrupted();
        try {
            closer.accept(held.client);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public synchronized void close() {
        idle.forEach(this::discard);
        idle.clear();
    }
}
