package io.hadron.server.network;

import io.hadron.control.session.Payload;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Converts between payloads and Netty buffers, for the other ports. */
public final class PayloadBuffers {
    private PayloadBuffers() {}

    /** Wraps the readable bytes. The payload shares the buffer's reference count. */
    public static Payload of(ByteBuf buffer) {
        return new NettyPayload(buffer);
    }

    /** Like {@link #forWrite}, with a reference of its own. */
    public static ByteBuf retained(Payload payload) {
        return payload instanceof NettyPayload pooled
                ? pooled.forWrite().retain()
                : Unpooled.wrappedBuffer(payload.bytes());
    }

    /** A view for one write, which releases one reference of the payload. */
    public static ByteBuf forWrite(Payload payload) {
        return payload instanceof NettyPayload pooled
                ? pooled.forWrite()
                : Unpooled.wrappedBuffer(payload.bytes());
    }
}
