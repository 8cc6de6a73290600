package io.hadron.control.log;

import io.hadron.control.session.Payload;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import java.util.List;

/**
 * The network between nodes, as a group's log uses it. Messages to the same node keep their order,
 * but any message may be lost. Thread-safe.
 */
public interface PeerPort {
    /** The port of a node without peers: drops every message. */
    PeerPort NONE =
            new PeerPort() {
                @Override
                public void send(
                        NodeId to, long group, PeerMessage message, List<Payload> batches) {
                    batches.forEach(Payload::release);
                }

                @Override
                public boolean isUp(NodeId peer) {
                    return false;
                }
            };

    /**
     * Queues a message, which may wait until {@link #flush}. The message is dropped if the node is
     * not connected or too many bytes are queued for it.
     *
     * @param batches the payload, in order; their references are taken over
     */
    void send(NodeId to, long group, PeerMessage message, List<Payload> batches);

    /**
     * Like {@link #send}, but the message may wait for the next one to the same node, or for {@link
     * #release}.
     */
    default void hold(NodeId to, long group, PeerMessage message, List<Payload> batches) {
        send(to, group, message, batches);
    }

    /** Sends the messages that are queued for a node, also held ones. */
    default void release(NodeId to) {
        flush();
    }

    /**
     * Tells the sender of a state how many parts of this copy have arrived. This message may be
     * lost.
     */
    default void confirm(NodeId to, long group, long copy, int parts) {}

    /** Sends the queued messages. Called once per shard turn that sent any. */
    default void flush() {}

    /** Bytes queued for a node; 0 if it is not connected. */
    default long waitingBytes(NodeId peer) {
        return 0;
    }

    /**
     * How long a connected node may accept no data before its queue is dropped, in milliseconds.
     */
    default long patienceMs() {
        return 10_000;
    }

    /** Whether the node is connected. Becomes true before the event that reports the connection. */
    boolean isUp(NodeId peer);

    /**
     * Whether the node can take more data now. Sending anyway is allowed, but too much queued data
     * closes the connection: the send window of one group is small, those of a thousand groups
     * together are not.
     */
    default boolean hasRoom(NodeId peer) {
        return true;
    }
}
