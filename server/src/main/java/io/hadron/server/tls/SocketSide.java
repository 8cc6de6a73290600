package io.hadron.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DuplexChannel;
import java.util.concurrent.TimeUnit;

/**
 * The handler between a socket and its TLS engine. Bounds the memory of input that is not decrypted
 * yet. One event loop.
 */
final class SocketSide extends ChannelDuplexHandler {
    private static final int HANDSHAKE_BYTES = 64 << 10;
    private static final int PIECE_BYTES = 8 << 10;
    private static final long LINGER_MS = 1000;

    private long handshakeBytes;
    private boolean established;
    private boolean copies = true;
    private boolean holds;
    private boolean discards;
    private boolean lingers;

    /**
     * Ends the limits of the handshake.
     *
     * @param keepsInput true for an engine that leaves an incomplete record in its input buffer
     */
    void established(Channel channel, boolean keepsInput) {
        established = true;
        copies = keepsInput;
        if (holds) {
            holds = false;
            channel.config().setAutoRead(true);
        }
    }

    /** Drops further input, which a closed engine would pile up. */
    void discard() {
        discards = true;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (!copies && !discards) {
            ctx.fireChannelRead(bytes);
            return;
        }
        try {
            handshakeBytes += bytes.readableBytes();
            // Without the copy, one waiting byte would pin a whole receive buffer.
            while (bytes.isReadable() && !discards) {
                int size = Math.min(bytes.readableBytes(), PIECE_BYTES);
                ctx.fireChannelRead(ctx.alloc().directBuffer(size).writeBytes(bytes, size));
            }
        } finally {
            bytes.release();
        }
        if (!established && !discards && handshakeBytes > HANDSHAKE_BYTES) {
            // Not an error: a client may send requests while its certificate is being checked.
            holds = true;
            ctx.channel().config().setAutoRead(false);
        }
    }

    @Override
    public void read(ChannelHandlerContext ctx) {
        if (!holds) {
            ctx.read();
        }
    }

    /**
     * Lingers after a failed handshake. Closing with unread bytes would reset the connection, and
     * the client would lose the alert.
     */
    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        discards = true;
        if (established || !ctx.channel().isActive()) {
            ctx.close(promise);
            return;
        }
        ctx.channel().closeFuture().addListener(closed -> promise.trySuccess());
        if (!lingers) {
            lingers = true;
            // As a task, since the engine may write its alert after it has asked to close.
            ctx.executor()
                    .execute(() ->
                            ctx.writeAndFlush(Unpooled.EMPTY_BUFFER)
                                    .addListener(sent ->
                                            ((DuplexChannel) ctx.channel()).shutdownOutput()));
            ctx.executor().schedule(() -> ctx.close(), LINGER_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Closes a connection at once, which frees the memory of its handshake. Any thread. */
    static void drop(Channel channel) {
        ChannelHandlerContext own = channel.pipeline().context(SocketSide.class);
        if (own != null) {
            own.close();
        }
    }
}
