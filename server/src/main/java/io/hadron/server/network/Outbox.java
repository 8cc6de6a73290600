package io.hadron.server.network;

import io.hadron.proto.frame.FrameKind;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queues frames from any thread for one socket. The frames of one drain share a write. */
final class Outbox implements SocketOutput.Source {
    private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);
    private static final int FRAMES_PER_TURN = 1024;
    private static final long BYTES_PER_TURN = 8 << 20;

    /** Pushes above this size hold a large record. */
    private static final long LARGE_BYTES = 4 << 20;

    private final Channel channel;
    private final FrameWriter writer;
    private final Consumer<OutboundFrame> leaving;
    private final Queue<OutboundFrame> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();

    /** Bytes of large pushes that are not written completely. */
    private final AtomicLong largeBytes = new AtomicLong();

    private final SocketOutput output;
    private volatile boolean closed;

    /**
     * Makes the outbox of a channel.
     *
     * @param leaving receives each frame just before it is written, on the writing thread
     */
    Outbox(Channel channel, Consumer<OutboundFrame> leaving) {
        this.channel = channel;
        this.leaving = leaving;
        this.output = new SocketOutput(channel, this);
        this.writer = new FrameWriter(channel.alloc(), output::write);
    }

    /**
     * Queues a frame. Any thread.
     *
     * @return the waiting bytes, without this frame and large pushes. Large pushes are exempt: they
     *     begin only while few bytes wait, but several partitions may push one at the same time
     */
    long add(OutboundFrame frame) {
        long weight = frame.weight();
        if (isLarge(frame)) {
            largeBytes.addAndGet(weight);
        }
        queuedBytes.addAndGet(weight);
        queue.add(frame);
        if (closed) {
            releaseQueue();
            return 0;
        }
        output.send();
        return pendingBytes() - Math.max(weight, largeBytes.get());
    }

    private static boolean isLarge(OutboundFrame frame) {
        return frame.kind() == FrameKind.PUSH && frame.weight() > LARGE_BYTES;
    }

    /** Bytes that are queued here or in the channel. Any thread. */
    long pendingBytes() {
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        return queuedBytes.get() + (buffer == null ? 0 : buffer.totalPendingWriteBytes());
    }

    @Override
    public long queuedBytes() {
        return queuedBytes.get();
    }

    /** See {@link SocketOutput#allowDirectWrites}. */
    void allowDirectWrites(Runnable counter) {
        output.allowDirectWrites(counter);
    }

    /** Passes frames to the channel. Returns true if it has all of them. Event loop. */
    boolean flush() {
        // Read first: a frame that has left the queue may be in the hands of another thread.
        boolean empty = queue.isEmpty();
        output.writeOnLoop(this::drain);
        return empty;
    }

    @Override
    public void close() {
        closed = true;
        releaseQueue();
    }

    @Override
    public boolean drain() {
        boolean more = true;
        try {
            more = writeTurn();
        } catch (RuntimeException e) {
            LOG.error("closing {}: a frame could not be written", channel.remoteAddress(), e);
            close();
            channel.close();
        }
        writer.finish();
        return more;
    }

    /** Writes some frames. Returns whether there may be more. */
    private boolean writeTurn() {
        long bytes = 0;
        for (int frames = 0; frames < FRAMES_PER_TURN && bytes < BYTES_PER_TURN; frames++) {
            OutboundFrame next = queue.peek();
            if (next != null && !output.takes(next.weight())) {
                return true;
            }
            OutboundFrame frame = next == null ? null : queue.poll();
            if (frame == null) {
                return false;
            }
            long weight = frame.weight();
            long left = queuedBytes.addAndGet(-weight);
            leaving.accept(frame);
            writer.write(frame, left);
            if (isLarge(frame)) {
                // An empty write completes after all writes before it.
                channel.write(Unpooled.EMPTY_BUFFER)
                        .addListener(done -> largeBytes.addAndGet(-weight));
            }
            bytes += weight;
        }
        return true;
    }

    private void releaseQueue() {
        OutboundFrame frame = queue.poll();
        while (frame != null) {
            queuedBytes.addAndGet(-frame.weight());
            frame.release();
            frame = queue.poll();
        }
    }
}
