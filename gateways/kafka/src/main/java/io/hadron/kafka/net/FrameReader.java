package io.hadron.kafka.net;

import io.hadron.kafka.api.Route;
import io.hadron.server.network.ClientSocket;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the received bytes into frames. Reserves memory for a frame, then copies it once into a
 * direct buffer of its size. One event loop.
 */
final class FrameReader {
    private final ClientSocket socket;
    private final FrameRules rules;
    private final Runnable wake;
    private final ArrayDeque<ByteBuf> chunks = new ArrayDeque<>(2);
    private final ByteBuffer prefix = ByteBuffer.allocate(FrameRules.PREFIX_BYTES);
    private @Nullable Route<?> route;
    private @Nullable ByteBuf frame;
    private boolean queued;
    private volatile boolean granted;

    /**
     * @param wake runs on any thread when memory has become free
     */
    FrameReader(ClientSocket socket, FrameRules rules, Runnable wake) {
        this.socket = socket;
        this.rules = rules;
        this.wake = wake;
    }

    void add(ByteBuf chunk) {
        chunks.add(chunk);
    }

    /** Returns the route of the next frame, or null until its prefix has come. */
    @Nullable Route<?> peek(boolean bareToken) {
        if (route == null && fillPrefix(Integer.BYTES)) {
            if (bareToken) {
                route = rules.bareToken(prefix);
            } else {
                rules.checkLength(prefix);
                route = fillPrefix(FrameRules.PREFIX_BYTES) ? rules.route(prefix) : null;
            }
        }
        return route;
    }

    private boolean fillPrefix(int bytes) {
        while (prefix.position() < bytes && !chunks.isEmpty()) {
            ByteBuf chunk = chunks.element();
            int count = Math.min(chunk.readableBytes(), bytes - prefix.position());
            chunk.readBytes(prefix.array(), prefix.position(), count);
            prefix.position(prefix.position() + count);
            dropIfRead();
        }
        return prefix.position() >= bytes;
    }

    private void dropIfRead() {
        if (!chunks.element().isReadable()) {
            chunks.remove().release();
        }
    }

    /** The length of the next frame; 0 while unknown. */
    int length() {
        return route == null ? 0 : prefix.getInt(0);
    }

    boolean hasBytes() {
        return prefix.position() > 0 || !chunks.isEmpty();
    }

    /** Whether the next frame has its memory, or is queued for it. */
    boolean hasBegun() {
        return frame != null || queued;
    }

    /** Takes memory for the next frame. Returns false if the frame must wait. */
    boolean reserve() {
        if (frame != null) {
            return true;
        }
        if (!queued && !socket.account().tryReserve(length())) {
            queued = true;
            socket.events().paused();
            socket.account()
                    .await(
                            length(),
                            () -> {
                                granted = true;
                                wake.run();
                            });
        }
        if (queued && !granted) {
            return false;
        }
        queued = false;
        granted = false;
        frame =
                socket.channel()
                        .alloc()
                        .directBuffer(length(), length())
                        .writeBytes(
                                prefix.array(), Integer.BYTES, prefix.position() - Integer.BYTES);
        return true;
    }

    /** Returns the frame once it is complete. The caller takes over buffer and reservation. */
    @Nullable ByteBuf read() {
        ByteBuf target = Objects.requireNonNull(frame);
        while (target.isWritable() && !chunks.isEmpty()) {
            ByteBuf chunk = chunks.element();
            target.writeBytes(chunk, Math.min(chunk.readableBytes(), target.writableBytes()));
            dropIfRead();
        }
        if (target.isWritable()) {
            return null;
        }
        restart();
        return target;
    }

    /** A few bytes that wait behind a long poll must not keep a whole receive buffer. */
    void shrink() {
        ByteBuf last = chunks.peekLast();
        if (last != null && last.readableBytes() < last.capacity() / 8) {
            ByteBuf copy =
                    socket.channel().alloc().directBuffer(last.readableBytes()).writeBytes(last);
            chunks.removeLast().release();
            chunks.add(copy);
        }
    }

    /** Drops all input, and frees its memory. */
    void discard() {
        if (frame != null || (queued && !socket.account().leave())) {
            socket.account().release(length());
        }
        if (frame != null) {
            frame.release();
        }
        queued = false;
        restart();
        chunks.forEach(ByteBuf::release);
        chunks.clear();
    }

    private void restart() {
        frame = null;
        route = null;
        prefix.clear();
    }
}
