package io.hadron.client.internal.net;

import io.hadron.client.HadronException;
import io.hadron.proto.frame.FrameException;

/**
 * Receives the answer to one request. Exactly one of the methods is called, once, on the event
 * loop.
 */
public interface ReplyHandler {
    /**
     * Called with the node's answer.
     *
     * @throws FrameException if the answer is malformed; the connection is then closed
     */
    void replied(Frame frame) throws FrameException;

    /** Called when the node answered with an error, or when no answer came. */
    void failed(HadronException error);

    /** Requests that wait for a quota keep their order within a line. Lines take turns. */
    default Object line() {
        return ReplyHandler.class;
    }

    /** Returns true if a request that has waited for a quota must no longer be sent. */
    default boolean isAbandoned() {
        return false;
    }
}
