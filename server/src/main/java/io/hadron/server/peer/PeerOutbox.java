package io.hadron.server.peer;

import com.google.protobuf.MessageLite;
import io.hadron.control.session.Payload;
import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.server.network.SocketOutput;
import io.netty.channel.Channel;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queues messages from any thread for one connection. The messages of one drain share its frames
 * and its write. Writes only while the socket is writable. Exceeding the limit ends the connection;
 * replication then continues on a new one, from the state of the other node.
 */
final class PeerOutbox implements SocketOutput.Source {
    private static final Logger LOG = LoggerFactory.getLogger(PeerOutbox.class);
    private static final int WEIGHT_OF_MESSAGE = 96;
    private static final int EAGER_BYTES = 256 << 10;
    private static final int MESSAGES_PER_TURN = 4096;

    private record QueuedMessage(long group, PeerMessage message, List<Payload> bytes, int size) {
        int weight() {
            return WEIGHT_OF_MESSAGE + size;
        }

        void release() {
            bytes.forEach(Payload::release);
        }
    }

    private final Channel channel;
    private final PeerFrameWriter writer;
    private final long limit;
    private final Runnable overflow;
    private final Queue<QueuedMessage> groups = new ConcurrentLinkedQueue<>();
    private final Queue<NodeMessage> node = new ConcurrentLinkedQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();

    /** Waiting bytes of single large batches. */
    private final AtomicLong largeBytes = new AtomicLong();

    private final SocketOutput output;
    private volatile boolean closed;
    private volatile boolean wrote;

    /** Whether the next flush has something to send. Held messages do not count. */
    private volatile boolean due;

    private volatile long nextTickNanos = System.nanoTime();

    /**
     * Makes the outbox of a channel.
     *
     * @param overflow ends the connection; called on any thread
     */
    PeerOutbox(Channel channel, long limit, Runnable overflow) {
        this.channel = channel;
        this.output = new SocketOutput(channel, this);
        this.writer = new PeerFrameWriter(channel.alloc(), output::write);
        this.limit = limit;
        this.overflow = overflow;
    }

    /** Queues a message; takes over the references. Any thread. */
    void add(long group, PeerMessage message, List<Payload> bytes) {
        hold(group, message, bytes);
        due = true;
    }

    /** Queues a message that leaves with the next one, or at {@link #release}. Any thread. */
    void hold(long group, PeerMessage message, List<Payload> bytes) {
        int size = 0;
        for (int i = 0; i < bytes.size(); i++) {
            size = Math.addExact(size, bytes.get(i).size());
        }
        QueuedMessage waiting = new QueuedMessage(group, message, bytes, size);
        if (closed) {
            waiting.release();
            return;
        }
        if (size > PeerLayout.MAX_PAYLOAD_BYTES) {
            // Only a copy of a state can be so large. Its group lacks a replica then, but the other
            // groups go on.
            waiting.release();
            LOG.error(
                    "control group {}: a message with a payload of {} bytes is not sent; the limit is {}",
                    group,
                    size,
                    PeerLayout.MAX_PAYLOAD_BYTES);
            return;
        }
        // A batch with one large record may exceed the limit alone. It is read only while there is
        // room, so it must not count against the small messages behind it.
        if (isLarge(waiting)) {
            largeBytes.addAndGet(waiting.weight());
        }
        long now = waitingBytes.addAndGet(waiting.weight()) - largeBytes.get();
        groups.add(waiting);
        if (closed) {
            releaseAll();
        } else if (now > limit) {
            close();
            overflow.run();
        } else if (now > EAGER_BYTES) {
            send();
        }
    }

    /** Sends the queued messages, unless all of them are held. Any thread. */
    void flush() {
        if (due) {
            release();
        }
    }

    /** Sends the queued messages, also held ones. Any thread. */
    void release() {
        if (!groups.isEmpty()) {
            send();
        }
    }

    /** Queues a message ahead of messages of groups. Any thread. */
    void add(NodeMessage message) {
        if (!closed) {
            if (isOfLargeBatch(message)) {
                largeBytes.addAndGet(message.getSerializedSize());
            }
            waitingBytes.addAndGet(message.getSerializedSize());
            node.add(message);
            send();
        }
    }

    /** Whether there is room for more messages. Any thread. */
    boolean hasRoom() {
        return waitingBytes.get() < limit / 2;
    }

    @Override
    public long queuedBytes() {
        return waitingBytes.get();
    }

    @Override
    public void close() {
        closed = true;
        releaseAll();
    }

    /** The socket is writable again. Event loop. */
    void writable() {
        if (!groups.isEmpty() || !node.isEmpty()) {
            send();
        }
    }

    /** Writes a frame of the connection itself at once. Event loop. */
    void plain(int kind, MessageLite content) {
        output.writeOnLoop(() -> writer.plain(kind, content));
        wrote = true;
    }

    /** Counts the written bytes there, too. Event loop. */
    void countInto(PeerTraffic total) {
        writer.countInto(total);
    }

    /** Whether bytes were written since the last call. Event loop. */
    boolean wroteSince() {
        boolean was = wrote;
        wrote = false;
        return was;
    }

    /** See {@link SocketOutput#allowDirectWrites}. */
    void allowDirectWrites() {
        output.allowDirectWrites(() -> {});
    }

    /** Notes by when the event loop will have checked the connection again. */
    void expectTick(long nanos) {
        nextTickNanos = nanos;
    }

    /**
     * Every byte counts as a heartbeat. A node whose event loop hangs reads nothing, so it must
     * fall silent too, or no other node would take over.
     */
    private void send() {
        if (System.nanoTime() - nextTickNanos < 0) {
            output.send();
        } else {
            output.sendOnLoop();
        }
    }

    @Override
    public boolean drain() {
        due = false;
        boolean more = drainNode() || drainGroups();
        writer.finish();
        return more;
    }

    private boolean drainNode() {
        NodeMessage next;
        // The parts of a large batch wait for the socket, or all would take direct memory at once.
        while ((next = node.peek()) != null && (!isOfLargeBatch(next) || channel.isWritable())) {
            int size = next.getSerializedSize();
            if (!output.takes(size)) {
                return true;
            }
            node.poll();
            waitingBytes.addAndGet(-size);
            if (isOfLargeBatch(next)) {
                largeBytes.addAndGet(-size);
            }
            writer.plain(PeerLayout.KIND_NODE, next);
            wrote = true;
        }
        return false;
    }

    private boolean drainGroups() {
        QueuedMessage first;
        for (int count = 0; channel.isWritable() && (first = groups.peek()) != null; count++) {
            if (count == MESSAGES_PER_TURN || !output.takes(first.weight())) {
                return true;
            }
            QueuedMessage next = groups.poll(); // a close may have released the first one
            if (next != null) {
                gone(next);
                writer.group(next.group(), next.message(), next.bytes(), next.size());
                wrote = true;
            }
        }
        return false;
    }

    private boolean isOfLargeBatch(NodeMessage message) {
        return message.getBatchPart().getSize() > limit / 8;
    }

    private boolean isLarge(QueuedMessage waiting) {
        return waiting.size() > limit / 8;
    }

    private void gone(QueuedMessage waiting) {
        waitingBytes.addAndGet(-waiting.weight());
        if (isLarge(waiting)) {
            largeBytes.addAndGet(-waiting.weight());
        }
    }

    private void releaseAll() {
        QueuedMessage next = groups.poll();
        while (next != null) {
            gone(next);
            next.release();
            next = groups.poll();
        }
        node.clear();
    }
}
