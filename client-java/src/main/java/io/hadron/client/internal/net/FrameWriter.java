package io.hadron.client.internal.net;

import com.google.protobuf.MessageLite;
import io.hadron.proto.frame.FrameCodec;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and writes the frames of a connection. It flushes at the end of the event loop's turn, so
 * that the frames of one turn are sent together. Used on that loop only.
 */
final class FrameWriter {
    private final Channel channel;
    private final Runnable flush = this::flushNow;
    private boolean flushScheduled;
    private boolean wroteSinceBeat;

    FrameWriter(Channel channel) {
        this.channel = channel;
    }

    /** Encodes a request, with a copy of its payload. */
    ByteBuf request(Method method, long correlation, MessageLite header, List<ByteBuffer> payload) {
        int payloadBytes = 0;
        for (ByteBuffer part : payload) {
            payloadBytes += part.remaining();
        }
        ByteBuf frame = head(FrameKind.REQUEST, method, correlation, header, payloadBytes);
        payload.forEach(frame::writeBytes);
        return frame;
    }

    /** Writes a frame that has neither a method nor a payload. */
    void write(FrameKind kind, long correlation, @Nullable MessageLite header) {
        write(head(kind, null, correlation, header, 0));
    }

    void write(ByteBuf frame) {
        wroteSinceBeat = true;
        channel.write(frame, channel.voidPromise());
        if (!flushScheduled) {
            flushScheduled = true;
            channel.eventLoop().execute(flush);
        }
    }

    /** Writes a PING if nothing was written since the last call. */
    void beat() {
        if (!wroteSinceBeat) {
            write(FrameKind.PING, 0, null);
        }
        wroteSinceBeat = false;
    }

    private ByteBuf head(
            FrameKind kind,
            @Nullable Method method,
            long correlation,
            @Nullable MessageLite header,
            int payloadBytes) {
        int size = FrameCodec.headBytes(header);
        ByteBuf frame = channel.alloc().directBuffer(size + payloadBytes);
        FrameCodec.write(frame.nioBuffer(0, size), kind, method, correlation, header, payloadBytes);
        return frame.writerIndex(size);
    }

    private void flushNow() {
        flushScheduled = false;
        channel.flush();
    }
}
