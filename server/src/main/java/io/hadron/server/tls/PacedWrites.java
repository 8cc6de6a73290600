package io.hadron.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.CoalescingBufferQueue;
import java.nio.channels.ClosedChannelException;

/**
 * Passes writes to TLS only as fast as the socket takes them. TLS would encrypt everything at the
 * first flush: that blocks the event loop, and copies batches that slow readers otherwise share.
 * Waiting bytes count as the channel's pending bytes, so back-pressure works as without TLS.
 */
public final class PacedWrites extends ChannelOutboundHandlerAdapter {
    private static final int PIECE_BYTES = 128 << 10;

    private final CoalescingBufferQueue waiting;
    private boolean pieceUnderWay;

    public PacedWrites(Channel channel) {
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

    @Override
    public void flush(ChannelHandlerContext ctx) {
        if (!pieceUnderWay && !waiting.isEmpty()) {
            pieceUnderWay = true;
            ChannelPromise written = ctx.newPromise();
            ctx.write(waiting.remove(PIECE_BYTES, written), written)
                    .addListener(done -> next(ctx, done.isSuccess()));
        }
        ctx.flush();
    }

    private void next(ChannelHandlerContext ctx, boolean written) {
        if (!written) {
            ctx.close();
            return;
        }
        pieceUnderWay = false;
        if (!waiting.isEmpty()) {
            // As a task, so that other connections get their turn.
            ctx.executor().execute(() -> flush(ctx));
        }
    }

    /** Also called when the connection is closed. */
    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (!waiting.isEmpty()) {
            waiting.releaseAndFailAll(new ClosedChannelException());
        }
    }
}
