package io.hadron.server.auth;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confirms that this node's metadata is current. Strangers can ask for that, so callers share their
 * reads of the cluster controller: one at a time, and at most twenty a second. Thread-safe.
 */
public final class Confirmations {
    private static final Logger LOG = LoggerFactory.getLogger(Confirmations.class);
    static final int MAX_WAITING = 1_024;
    private static final long PAUSE_MS = 50;
    private static final long PATIENCE_MS = 2_000;

    private final Supplier<CompletionStage<?>> read;
    private final LongSupplier steadyMs;
    private final long patienceMs;
    private final List<CompletableFuture<Boolean>> waiting = new ArrayList<>();
    private boolean reading;
    private volatile long confirmedMs;

    /**
     * @param read a linearizable read of the metadata, which fails after a timeout
     */
    public Confirmations(Supplier<CompletionStage<?>> read, LongSupplier steadyMs) {
        this(read, steadyMs, PATIENCE_MS);
    }

    Confirmations(Supplier<CompletionStage<?>> read, LongSupplier steadyMs, long patienceMs) {
        this.read = read;
        this.patienceMs = patienceMs;
        this.steadyMs = steadyMs;
        this.confirmedMs = steadyMs.getAsLong(); // a node catches up before it opens its door
    }

    /**
     * Completes with true once the node has all changes made before this call, or with false after
     * two seconds.
     */
    CompletableFuture<Boolean> confirm() {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        synchronized (this) {
            if (waiting.size() >= MAX_WAITING) {
                return CompletableFuture.completedFuture(false);
            }
            // A read that has begun may miss a change, so the caller waits for the next one.
            waiting.add(result);
            if (!reading) {
                reading = true;
                Thread.ofVirtual().name("confirm-metadata").start(this::readWhileAsked);
            }
        }
        return result.completeOnTimeout(false, patienceMs, TimeUnit.MILLISECONDS);
    }

    /** Returns the time since the start of the last read that succeeded. */
    public long ageMs() {
        return steadyMs.getAsLong() - confirmedMs;
    }

    private void readWhileAsked() {
        for (var callers = take(); !callers.isEmpty(); callers = take()) {
            boolean confirmed = readOnce();
            callers.forEach(caller -> caller.complete(confirmed));
            try {
                Thread.sleep(PAUSE_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private synchronized List<CompletableFuture<Boolean>> take() {
        List<CompletableFuture<Boolean>> callers = List.copyOf(waiting);
        waiting.clear();
        reading = !callers.isEmpty();
        return callers;
    }

    private boolean readOnce() {
        long begunMs = steadyMs.getAsLong();
        try {
            read.get().toCompletableFuture().join();
            confirmedMs = begunMs;
            return true;
        } catch (RuntimeException e) {
            LOG.debug("the cluster controller has not confirmed the metadata", e);
            return false;
        }
    }
}
