package io.hadron.client.internal.net;

import io.hadron.client.HadronException;
import io.hadron.proto.frame.FrameException;

/** Receives the pushes of one channel. Called on the event loop. */
public interface ChannelHandler {
    /**
     * Returns false to drop the payload of a push before memory is allocated for it. {@link
     * #pushed} then gets the header alone, unless the channel is closed. Only a client that skips
     * frames asks, and only for large ones.
     */
    default boolean admits(int frameBytes) {
        return true;
    }

    /** As {@link #admits}, for pushes above 128 KiB to a client that skips no frames. */
    default boolean admitsLarge(int frameBytes) {
        return true;
    }

    /** Returns true if the channel holds nothing on the node, and so needs no heartbeats. */
    default boolean allowsRest() {
        return false;
    }

    /** Called with each PUSH frame. */
    void pushed(Frame frame) throws FrameException;

    /**
     * Called when the node has ended the channel or the connection is closed. No other call
     * follows.
     */
    void ended(HadronException why);
}
