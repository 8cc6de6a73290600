package io.hadron.gateway.caller;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.Admin;
import io.hadron.client.internal.ClientTools;
import io.hadron.control.share.Team;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** An authenticated caller. Its client stays open while this lease is. Thread-safe. */
public final class Caller implements AutoCloseable {
    private final PooledClient pooled;
    private final CompletableFuture<HadronException> ended = new CompletableFuture<>();

    Caller(PooledClient pooled) {
        this.pooled = pooled;
    }

    /** Names the caller on all nodes, such as {@code token:ci} or {@code anonymous}. */
    public String id() {
        return pooled.caller();
    }

    public Team team() {
        return pooled.team();
    }

    public boolean isAnonymous() {
        return pooled.isAnonymous();
    }

    /** Other requests share the client, so never close it, and never block in its callbacks. */
    public HadronClient client() {
        return pooled.client();
    }

    /** Returns the client's admin calls, each of which gives up after this time. */
    public Admin admin(Duration timeout) {
        return ClientTools.of(client().admin()).within(timeout);
    }

    /** Returns the client's one part of a type. Parts close before their client. */
    public <T extends AutoCloseable> T part(Class<T> type, Function<HadronClient, T> make) {
        return pooled.part(type, make);
    }

    /** Returns a further lease, for work that outlasts the request. */
    public Caller retain() {
        return pooled.lease();
    }

    /**
     * Runs the action on a virtual thread if the credential ends, or the node stops, during this
     * lease.
     */
    public void onEnd(Consumer<HadronException> action) {
        var _ = ended.thenAccept(reason -> Thread.startVirtualThread(() -> action.accept(reason)));
    }

    /** Throws once the credential has ended, or the node stops. */
    public void check() {
        HadronException reason = pooled.endReason();
        if (reason != null) {
            throw HadronException.of(reason.fault());
        }
    }

    void end(HadronException reason) {
        ended.complete(reason);
    }

    @Override
    public void close() {
        pooled.release(this);
    }
}
