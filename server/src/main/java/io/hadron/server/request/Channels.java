package io.hadron.server.request;

import com.google.protobuf.MessageLite;
import io.hadron.control.session.Feed;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Credit;
import io.hadron.server.session.Request;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The channels that one session has opened. Any thread. */
final class Channels {
    /** Most channels of one session. */
    static final int MAX = 20_000;

    private final Map<Long, Channel> byId = new ConcurrentHashMap<>();

    /** One channel. Its methods pass the call to the channel's shard. */
    interface Channel {
        void grant(Credit credit);

        /**
         * @param lost the connection broke; false if the client closed the channel
         * @param then runs after the last push
         */
        void close(boolean lost, Runnable then);
    }

    /**
     * Opens a channel for a request, whose correlation becomes the channel's number.
     *
     * @throws RequestFailure if the session has too many channels, or the number is in use
     */
    <A extends MessageLite, P extends MessageLite> Feed<A, P> open(Request request, Channel channel)
            throws RequestFailure {
        if (isFull()) {
            throw new RequestFailure(
                    ErrorCode.TOO_MANY_CHANNELS, "a connection may have " + MAX + " channels");
        }
        if (!add(request.correlation(), channel)) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST,
                    "correlation " + request.correlation() + " names an open channel");
        }
        long id = request.correlation();
        return new FrameFeed<>(
                request.session().caller(),
                request.session(),
                request.method(),
                id,
                () -> remove(id));
    }

    boolean isFull() {
        return byId.size() >= MAX;
    }

    /** Adds a channel. False if the number is in use. */
    boolean add(long id, Channel channel) {
        return byId.putIfAbsent(id, channel) == null;
    }

    @Nullable Channel get(long id) {
        return byId.get(id);
    }

    @Nullable Channel remove(long id) {
        return byId.remove(id);
    }

    void closeAll() {
        byId.values().forEach(channel -> channel.close(true, () -> {}));
        byId.clear();
    }
}
