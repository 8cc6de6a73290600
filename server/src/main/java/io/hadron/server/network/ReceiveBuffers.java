package io.hadron.server.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.concurrent.FastThreadLocal;

/**
 * Lets each event loop read into the same buffer again. Buffers of this size are too large for the
 * pool's caches, so each read would search and split a chunk. While a paused connection keeps the
 * loop's buffer, the pool serves the other reads.
 */
final class ReceiveBuffers extends DefaultMaxMessagesRecvByteBufAllocator {
    private final int bytes;
    private final FastThreadLocal<ByteBuf> ofLoop =
            new FastThreadLocal<>() {
                @Override
                protected ByteBuf initialValue() {
                    return Unpooled.directBuffer(bytes, bytes);
                }

                @Override
                protected void onRemoval(ByteBuf buffer) {
                    buffer.release();
                }
            };

    ReceiveBuffers(int bytes) {
        this.bytes = bytes;
    }

    @Override
    public ExtendedHandle newHandle() {
        return new MaxMessageHandle() {
            @Override
            public int guess() {
                return bytes;
            }

            @Override
            public ByteBuf allocate(ByteBufAllocator pool) {
                ByteBuf own = ofLoop.get();
                return own.refCnt() == 1 ? own.clear().retain() : pool.ioBuffer(bytes);
            }
        };
    }
}
