package io.hadron.server.network;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.unix.FileDescriptor;
import io.netty.channel.unix.UnixChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Moves the queued messages of a connection to its socket. The event loop can always do that. The
 * thread of a {@link SendRound} does it with one <i>direct write</i> that never waits, if the
 * messages are small and no earlier byte is unsent. The loop gets all that is left, so slow readers
 * and broken sockets are handled by Netty alone.
 */
public final class SocketOutput {
    /** For more bytes, the copy costs more than a wake, and is better made by another core. */
    static final int DIRECT_BYTES = 64 << 10;

    /** The queue of a connection. */
    public interface Source {
        /** The size of the queued messages. Any thread. */
        long queuedBytes();

        /**
         * Passes messages to {@link #write} while {@link #takes} allows it. One thread at a time.
         *
         * @return true if the event loop should call again
         */
        boolean drain();

        /** Drops all queued and later messages. Any thread. */
        void close();
    }

    private final Channel channel;
    private final Source source;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Runnable drainOnLoop = this::drainOnLoop;

    /** Orders the writers, and keeps the socket open during a direct write. */
    private final ReentrantLock lock = new ReentrantLock();

    /** The buffers of a direct write; afterwards, those that the socket did not take. */
    private final ArrayDeque<ByteBuf> unsent = new ArrayDeque<>(0);

    /** Null while direct writes are not allowed. */
    private volatile @Nullable FileDescriptor socket;

    private Runnable onDirectWrite = () -> {};
    private boolean direct;
    private long directBytes;

    public SocketOutput(Channel channel, Source source) {
        this.channel = channel;
        this.source = source;
    }

    /**
     * Allows direct writes, unless the connection has TLS or the transport is NIO. Call it after
     * the handshake, when the pipeline is final. From then on, all bytes must pass this output.
     * Event loop.
     *
     * @param counter runs for each direct write
     */
    public void allowDirectWrites(Runnable counter) {
        if (channel.isActive()
                && channel.pipeline().get(SslHandler.class) == null
                && channel instanceof UnixChannel unix
                && channel.eventLoop() instanceof SocketLoop loop) {
            loop.beforeClose(unix.fd(), this::endDirectWrites);
            onDirectWrite = counter;
            socket = unix.fd();
        }
    }

    private void endDirectWrites() {
        lock.lock();
        try {
            socket = null;
            unsent.forEach(ByteBuf::release);
            unsent.clear();
        } finally {
            lock.unlock();
        }
    }

    /** Sends the queued messages soon, by this thread if possible. Any thread. */
    public void send() {
        if (!scheduled.get()
                && (socket == null
                        || channel.eventLoop().inEventLoop()
                        || source.queuedBytes() > DIRECT_BYTES
                        || !SendRound.takes(this))) {
            sendOnLoop();
        }
    }

    /** Leaves the queued messages to the event loop. Any thread. */
    public void sendOnLoop() {
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            try {
                channel.eventLoop().execute(drainOnLoop);
            } catch (RejectedExecutionException e) {
                source.close();
            }
        }
    }

    private void drainOnLoop() {
        scheduled.set(false);
        writeOnLoop(() -> {
            if (source.drain()) {
                sendOnLoop();
            }
        });
    }

    /** Runs an action that calls {@link #write}, and flushes. Event loop. */
    public void writeOnLoop(Runnable writes) {
        lock.lock();
        try {
            while (!unsent.isEmpty()) {
                write(unsent.remove());
            }
            writes.run();
        } finally {
            lock.unlock();
        }
        channel.flush(); // needs no lock: pending bytes keep other threads out
    }

    /** Whether the present drain takes a further message of this size. */
    public boolean takes(long bytes) {
        directBytes += bytes;
        return !direct || directBytes <= DIRECT_BYTES;
    }

    /** Takes over the next bytes of the stream. Only during a drain, or {@link #writeOnLoop}. */
    public void write(ByteBuf bytes) {
        if (!direct) {
            channel.write(bytes, channel.voidPromise());
        } else if (bytes.isDirect() && bytes.nioBufferCount() == 1) {
            unsent.add(bytes);
        } else {
            try {
                unsent.add(channel.alloc().directBuffer(bytes.readableBytes()).writeBytes(bytes));
            } finally {
                bytes.release();
            }
        }
    }

    /** Does not throw: the trouble of one connection must not end a shard or the store's writer. */
    void sendHere() {
        if (scheduled.get() || !lock.tryLock()) {
            sendOnLoop();
            return;
        }
        boolean done = true;
        try {
            done = writeDirectly();
        } catch (RuntimeException | Error e) {
            source.close(); // no message may follow half a frame
            endDirectWrites();
            channel.pipeline().fireExceptionCaught(e);
        } finally {
            direct = false;
            lock.unlock();
        }
        if (!done) {
            sendOnLoop();
        }
    }

    /** Returns false if something is left for the event loop. */
    private boolean writeDirectly() {
        FileDescriptor open = socket;
        ChannelOutboundBuffer pending = channel.unsafe().outboundBuffer();
        if (open == null
                || pending == null
                || pending.totalPendingWriteBytes() > 0
                || !unsent.isEmpty()) {
            return false;
        }
        direct = true;
        directBytes = 0;
        boolean more = source.drain();
        if (!unsent.isEmpty()) {
            onDirectWrite.run();
            dropSent(writeUnsent(open));
        }
        return !more && unsent.isEmpty();
    }

    private long writeUnsent(FileDescriptor open) {
        ByteBuffer[] views = new ByteBuffer[unsent.size()];
        int count = 0;
        for (ByteBuf part : unsent) {
            views[count++] = part.nioBuffer();
        }
        try {
            return open.writev(views, 0, count, Integer.MAX_VALUE);
        } catch (IOException _) {
            return 0; // the event loop's write fails too, and closes the channel
        }
    }

    private void dropSent(long bytes) {
        long left = bytes;
        while (!unsent.isEmpty() && unsent.element().readableBytes() <= left) {
            ByteBuf sent = unsent.remove();
            left -= sent.readableBytes();
            sent.release();
        }
        if (left > 0) {
            unsent.element().skipBytes((int) left);
        }
    }
}
