package io.hadron.server.topic;

import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.TopicBatch;
import io.hadron.proto.wire.peer.TopicBatches;
import io.hadron.proto.wire.peer.TopicNews;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits the topic messages that are on their way to one node, so that they never crowd out
 * replication. Thread-safe.
 */
final class PeerFlow {
    /** Above this, publishers wait for their answer. */
    private static final long SLOW_BYTES = 1L << 20;

    /** Above this, messages are dropped. */
    private static final long MOST_BYTES = 32L << 20;

    /** With the largest batch on top, a message stays below the largest frame between nodes. */
    private static final int MESSAGE_BYTES = 256 << 10;

    private final NodeId node;
    private final TopicPeers peers;
    private final List<Runnable> waiting = new ArrayList<>();
    private long untaken;
    private boolean closed;

    PeerFlow(NodeId node, TopicPeers peers) {
        this.node = node;
        this.peers = peers;
    }

    /**
     * Sends batches. Returns false if they are dropped.
     *
     * @param then runs when the publisher may go on
     */
    synchronized boolean send(List<TopicBatch> batches, Runnable then) {
        if (closed || untaken > MOST_BYTES) {
            then.run();
            return false;
        }
        TopicBatches.Builder message = TopicBatches.newBuilder();
        int bytes = 0;
        for (int i = 0; i < batches.size(); i++) {
            message.addBatches(batches.get(i));
            bytes += batches.get(i).getSerializedSize();
            untaken += batches.get(i).getRecords().size();
            if (bytes >= MESSAGE_BYTES || i == batches.size() - 1) {
                peers.send(node, TopicNews.newBuilder().setBatches(message));
                message = TopicBatches.newBuilder();
                bytes = 0;
            }
        }
        waiting.add(then);
        taken(0);
        return true;
    }

    synchronized void taken(long bytes) {
        untaken = Math.max(0, untaken - bytes);
        if (untaken <= SLOW_BYTES || closed) {
            waiting.forEach(Runnable::run);
            waiting.clear();
        }
    }

    synchronized void close() {
        closed = true;
        taken(0);
    }
}
