package io.hadron.server.admin;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultHttpContent;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Writes bytes one slice at a time. Netty copies each write to direct memory, where a whole answer
 * would stay until a slow client has read it. On the port's event loop.
 */
final class SlicedWrite {
    private static final int SLICE_BYTES = 16 << 10;

    private final Channel channel;
    private final byte[] bytes;
    private final Duration stall;
    private final CompletableFuture<Boolean> done;
    private int written;

    SlicedWrite(Channel channel, byte[] bytes, Duration stall, CompletableFuture<Boolean> done) {
        this.channel = channel;
        this.bytes = bytes;
        this.stall = stall;
        this.done = done;
    }

    void next() {
        int length = Math.min(SLICE_BYTES, bytes.length - written);
        ChannelFuture slice =
                channel.writeAndFlush(
                        new DefaultHttpContent(Unpooled.wrappedBuffer(bytes, written, length)));
        written += length;
        if (!slice.isDone()) {
            Future<?> limit =
                    channel.eventLoop()
                            .schedule(
                                    () -> channel.close(), stall.toMillis(), TimeUnit.MILLISECONDS);
            slice.addListener(_ -> limit.cancel(false));
        }
        slice.addListener(_ -> {
            if (!slice.isSuccess()) {
                done.completeExceptionally(slice.cause());
            } else if (written == bytes.length) {
                done.complete(true);
            } else {
                // Other connections get their turn between two slices.
                channel.eventLoop().execute(this::next);
            }
        });
    }
}
