package io.hadron.server.auth;

import io.hadron.proto.wire.Failure;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces {@code security.maxStale}. A node that is cut off from the cluster controller misses
 * revocations, so it must stop serving at some point. One thread ticks; any thread may read.
 */
public final class StaleWatch {
    private static final Logger LOG = LoggerFactory.getLogger(StaleWatch.class);
    private static final long CONFIRM_EVERY_MS = 5_000;
    private static final long WARN_EVERY_MS = 60_000;

    private final Confirmations confirmations;
    private final long limitMs;
    private final Consumer<@Nullable Failure> suspend;
    private long warnings;
    private volatile boolean suspended;

    /**
     * @param limit zero for none
     * @param suspend takes the failure for all requests, or null when the node may serve again
     */
    public StaleWatch(
            Confirmations confirmations, Duration limit, Consumer<@Nullable Failure> suspend) {
        this.confirmations = confirmations;
        this.limitMs = limit.isZero() ? Long.MAX_VALUE : limit.toMillis();
        this.suspend = suspend;
    }

    public void tick() {
        long ageMs = confirmations.ageMs();
        if (ageMs >= Math.min(CONFIRM_EVERY_MS, limitMs / 5)) {
            var _ = confirmations.confirm();
        }
        boolean stale = ageMs >= limitMs;
        if (stale && !suspended) {
            suspend.accept(
                    Refusals.notReady(
                            "the node has not reached the cluster controller within security.maxStale, and serves only operators"));
            suspended = true;
            LOG.error("{}", describe(ageMs));
        } else if (!stale && suspended) {
            suspend.accept(null);
            suspended = false;
            LOG.info("the cluster controller answers again; the node serves all clients");
        } else if (ageMs / WARN_EVERY_MS > warnings) {
            LOG.warn("{}", describe(ageMs));
        }
        warnings = ageMs / WARN_EVERY_MS;
    }

    public boolean isSuspended() {
        return suspended;
    }

    /** Returns the text for operators, or null while the metadata is recent. */
    public @Nullable String warning() {
        long ageMs = confirmations.ageMs();
        return suspended || ageMs >= WARN_EVERY_MS ? describe(ageMs) : null;
    }

    private String describe(long ageMs) {
        String cause =
                "the cluster controller has not confirmed this node's tokens and roles for "
                        + ageMs / 1_000
                        + " s; ";
        if (limitMs == Long.MAX_VALUE) {
            return cause + "revoked tokens may still work here";
        }
        return cause
                + (suspended ? "" : "in " + Math.max(0, limitMs - ageMs) / 1_000 + " s ")
                + "the node serves only operators (security.maxStale)";
    }
}
