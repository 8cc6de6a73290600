package io.hadron.server.api;

import io.hadron.control.copy.CopyWindow;
import io.hadron.control.session.Feed;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.access.Needs;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The open channels of one connection. Thread-safe. */
final class Channels {
    /** The most channels of one connection. */
    static final int MAX = 20_000;

    private final Map<Long, Open> byId = new ConcurrentHashMap<>();
    private final CopyWindow copyWindow = new CopyWindow();
    private volatile boolean closed;

    private record Open(ClientChannel<?, ?> channel, Source source) {}

    /** The sender of a channel's pushes. Its methods pass the call to the channel's shard. */
    interface Source {
        void grant(Credit credit);

        /**
         * @param lost false if the client closed the channel
         * @param then runs after the last push
         */
        void close(boolean lost, Runnable then);

        /** The rights may have changed, and the channel stays open. */
        default void checkAgain(Checkpoint checkpoint) {}
    }

    CopyWindow copyWindow() {
        return copyWindow;
    }

    boolean isFull() {
        return byId.size() >= MAX;
    }

    /** Adds a channel. Returns false if its id is in use. */
    boolean add(ClientChannel<?, ?> channel, Source source) {
        return byId.putIfAbsent(channel.id(), new Open(channel, source)) == null;
    }

    @Nullable Source get(long id) {
        Open open = byId.get(id);
        return open == null ? null : open.source;
    }

    @Nullable Feed<?, ?> feedOf(long id) {
        Open open = byId.get(id);
        return open == null ? null : open.channel.feed();
    }

    @Nullable Source remove(long id) {
        Open open = byId.remove(id);
        return open == null ? null : open.source;
    }

    /** Removes a channel, but not a later one with its id. */
    void forget(ClientChannel<?, ?> channel) {
        byId.computeIfPresent(
                channel.id(), (_, open) -> open.channel.equals(channel) ? null : open);
    }

    /** Returns the needs of a channel. An unknown one passes, since the handler refuses it. */
    Needs needsOf(long id) {
        Open open = byId.get(id);
        return open == null ? Needs.EVERY_CALLER : open.channel.needs();
    }

    /** Ends the channels whose needs the caller no longer meets. */
    void checkAgain(Checkpoint checkpoint) {
        byId.forEach((id, open) -> {
            Failure refusal = checkpoint.refusal(open.channel.operation(), open.channel.needs());
            if (refusal == null) {
                open.source.checkAgain(checkpoint);
            } else if (byId.remove(id, open)) {
                open.source.close(true, () -> open.channel.end(refusal));
            }
        });
    }

    boolean isClosed() {
        return closed;
    }

    void closeAll() {
        closed = true;
        byId.values().forEach(open -> open.source.close(true, () -> {}));
        byId.clear();
    }
}
