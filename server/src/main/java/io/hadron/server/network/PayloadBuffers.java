package io.hadron.server.network;

import io.hadron.control.session.Payload;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Converts payloads to Netty buffers, for the network between nodes. */
public final class PayloadBuffers {
    private PayloadBuffers() {}

    /** A view for one write, which releases one reference of the payload. */
    public static ByteBuf forWrite(Payload payload) {
        return payload instanceof NettyPayload pooled
                ? pooled.forWrite()
                : Unpooled.wrappedBuffer(payload.bytes());
    }
}
