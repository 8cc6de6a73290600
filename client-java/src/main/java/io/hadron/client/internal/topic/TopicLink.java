package io.hadron.client.internal.topic;

import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Connection;
import io.hadron.proto.ErrorCode;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The connection of all topic traffic of a client. It stays the same while it lasts, so that
 * messages keep their order. Runs on the event loop.
 */
final class TopicLink {
    private final Lane lane;
    private @Nullable CompletableFuture<Connection> current;

    TopicLink(Lane lane) {
        this.lane = lane;
    }

    /** Makes one attempt if there is no connection. */
    CompletableFuture<Connection> get() {
        CompletableFuture<Connection> known = current;
        if (known == null
                || known.isCompletedExceptionally()
                || (known.isDone() && !known.join().isOpen())) {
            known = lane.anyNode();
            current = known;
        }
        return known;
    }

    /** Prefers another node from now on, if the error says that this one cannot serve. */
    void failed(Connection connection, HadronException error) {
        if (error.code() == ErrorCode.NOT_READY
                || error.code() == ErrorCode.SHUTTING_DOWN
                || error.code() == ErrorCode.UNAVAILABLE) {
            lane.shun(connection);
            current = null;
        }
    }
}
