package io.hadron.client.internal.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.CoalescingBufferQueue;
import java.nio.channels.ClosedChannelException;

/**
 * Passes frames to TLS until the socket is full. TLS would encrypt all of them at once, and so
 * double the memory of publishers while a node does not read. On the event loop.
 */
final class PacedWrites extends ChannelOutboundHandlerAdapter {
    static final int PIECE_BYTES = 512 << 10;

    private final CoalescingBufferQueue waiting;
    private boolean pieceUnderWay;

    PacedWrites(Channel channel) {
        waiting = new CoalescingBufferQueue(channel, 4, true);
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        ByteBuf bytes = (ByteBuf) message;
        ChannelOutboundBuffer below = ctx.channel().unsafe().outboundBuffer();
        if (waiting.isEmpty()
                && below != null
                && below.totalPendingWriteBytes() + bytes.readableBytes() <= PIECE_BYTES) {
            ctx.write(bytes, promise);
        } else {
            waiting.add(bytes, promise);
        }
    }

    /** Fills the socket before it returns, so that a close loses no more than without TLS. */
    @Override
    public void flush(ChannelHandlerContext ctx) {
        ctx.flush();
        while (!pieceUnderWay && !waiting.isEmpty()) {
            ChannelPromise written = ctx.newPromise();
            pieceUnderWay =
                    !ctx.writeAndFlush(waiting.remove(PIECE_BYTES, written), written).isSuccess();
            if (pieceUnderWay) {
                written.addListener(done ->
                        ctx.executor().execute(done.isSuccess() ? () -> resume(ctx) : ctx::close));
            }
        }
    }

    private void resume(ChannelHandlerContext ctx) {
        pieceUnderWay = false;
        flush(ctx);
    }

    /** Also called when the connection is closed. */
    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (!waiting.isEmpty()) {
            waiting.releaseAndFailAll(new ClosedChannelException());
        }
    }
}
