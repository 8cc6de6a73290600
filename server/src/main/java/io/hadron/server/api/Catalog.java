package io.hadron.server.api;

import io.hadron.core.cluster.MetadataView;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.access.Needs;
import org.jspecify.annotations.Nullable;

/**
 * The metadata and a caller's rights on it, for a protocol that names its objects in its own way.
 * The protocol must show only the objects that the caller may view. Thread-safe.
 */
public final class Catalog {
    private static final long BRIEF_MS = 100;

    private final ApiConnection connection;
    private volatile @Nullable Boolean caughtUp;

    public Catalog(ApiConnection connection) {
        this.connection = connection;
    }

    /** Returns this node's metadata, which may lack the latest changes. */
    public MetadataView view() {
        return connection.api.handlers.metadata.get();
    }

    /**
     * Brings this node's metadata up to date. Blocks for at most a second.
     *
     * @return false if the cluster controller did not answer
     */
    public boolean catchUp() throws InterruptedException {
        return connection.api.handlers.fresh.catchUp();
    }

    /**
     * As {@link #catchUp}, for a catalog that serves one request: later calls repeat the result.
     */
    public boolean catchUpOnce() throws InterruptedException {
        Boolean result = caughtUp;
        if (result == null) {
            result = catchUp();
            caughtUp = result;
        }
        return result;
    }

    /** Catches up if the cluster controller answers at once, so that a fail-over is not delayed. */
    public void catchUpBriefly() throws InterruptedException {
        if (connection.api.handlers.fresh.catchUp(BRIEF_MS)) {
            caughtUp = true;
        }
    }

    /**
     * Returns true if this node reaches no majority, or no controller. Its metadata may then name
     * former leaders.
     */
    public boolean isCutOff() {
        return connection.api.handlers.sight.isCutOff();
    }

    /** Checks needs without a record in the audit trail, as for the rows of a list. */
    public boolean allows(Needs needs) {
        return connection.checkpoint.guard().refusal(needs) == null;
    }

    /** Returns the failure for a request that must not run, or null. A refusal is audited. */
    public @Nullable Failure refusal(String operation, Needs needs) {
        return connection.checkpoint.refusal(operation, needs);
    }
}
