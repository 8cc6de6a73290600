package io.hadron.control.session;

import io.hadron.proto.wire.Failure;
import java.util.List;

/**
 * The sending side of a client's channel. Thread-safe; the calls of one thread keep their order. No
 * method blocks.
 *
 * @param <A> the answer to the request that opens the channel
 * @param <P> the header of a push
 */
public interface Feed<A, P> {

    long NO_QUOTA = Long.MAX_VALUE;

    Caller caller();

    /** Answers the request that opened the channel. */
    void opened(A answer);

    /** Sends a push. Takes over one reference of each batch, even if the client has gone. */
    void push(P header, List<Payload> batches);

    /**
     * Bytes that wait for the connection's socket. A sender pauses above its own limit, and
     * continues after {@link #onWritable}.
     */
    long pendingBytes();

    /** Runs the action once, as soon as the pending bytes are below the low water mark. */
    void onWritable(Runnable action);

    /**
     * Returns about how many bytes of records the caller's quota allows now. One batch may exceed
     * them. After the answer 0, the latest action runs once, on any thread, when the sender should
     * ask again.
     */
    default long quotaBytes(Runnable again) {
        return NO_QUOTA;
    }

    /** Returns true if a push would have to wait for the caller's quota. */
    default boolean isSlowed() {
        return false;
    }

    /** Ends the channel, or refuses it if it is not open yet. */
    void end(Failure failure);
}
