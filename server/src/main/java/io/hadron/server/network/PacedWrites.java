package io.hadron.server.network;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Passes a large write to TLS in pieces, while the channel is writable. TLS would encrypt all of it
 * at once: that blocks the event loop, and makes a copy that no limit counts. Later writes wait
 * behind it, so writers must respect the channel's writability.
 */
public final class PacedWrites extends ChannelDuplexHandler {

    private static final int PIECE_BYTES = 1 << 20;

    private record Write(ByteBuf bytes, ChannelPromise promise) {}

    private final Queue<Write> waiting = new ArrayDeque<>();
    private boolean scheduled;

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        ByteBuf bytes = (ByteBuf) message;
        if (waiting.isEmpty() && bytes.readableBytes() <= PIECE_BYTES) {
            ctx.write(bytes, promise);
        } else {
            waiting.add(new Write(bytes, promise));
            pass(ctx);
        }
    }

    private void pass(ChannelHandlerContext ctx) {
        while (!waiting.isEmpty() && ctx.channel().isWritable()) {
            Write next = waiting.element();
            if (next.bytes().readableBytes() > PIECE_BYTES) {
                ctx.write(next.bytes().readRetainedSlice(PIECE_BYTES), ctx.voidPromise());
            } else {
                waiting.remove();
                ctx.write(next.bytes(), next.promise());
            }
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (!waiting.isEmpty() && !scheduled && ctx.channel().isWritable()) {
            // Later, since TLS changes the writability in the middle of its own work.
            scheduled = true;
            ctx.executor()
                    .execute(() -> {
                        scheduled = false;
                        pass(ctx);
                        ctx.flush();
                    });
        }
        ctx.fireChannelWritabilityChanged();
    }

    /** Also called when the connection is closed. */
    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        while (!waiting.isEmpty()) {
            Write next = waiting.remove();
            next.bytes().release();
            if (!next.promise().isVoid()) {
                next.promise().tryFailure(new ClosedChannelException());
            }
        }
    }
}
