package io.hadron.client.internal.net;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.NettyRuntime;

/**
 * The buffers of all connections of a process. Netty's default allocator takes at least 128 KiB for
 * each size of buffer and each thread, so small buffers come from a pool with small chunks. Any
 * thread.
 */
final class SocketBuffers extends AbstractByteBufAllocator {
    static final SocketBuffers SHARED = new SocketBuffers();

    private static final int PAGE_BYTES = 4 << 10;
    private static final int CHUNK_ORDER = 3;
    private static final int CHUNK_BYTES = PAGE_BYTES << CHUNK_ORDER;
    private static final int LEAST_BYTES = 256;
    private static final int CACHED_BUFFERS = 64;

    private final ByteBufAllocator small;

    private SocketBuffers() {
        super(true);
        int arenas = NettyRuntime.availableProcessors();
        small =
                new PooledByteBufAllocator(
                        true,
                        0,
                        arenas,
                        PAGE_BYTES,
                        CHUNK_ORDER,
                        CACHED_BUFFERS,
                        CACHED_BUFFERS,
                        false);
    }

    @Override
    protected ByteBuf newDirectBuffer(int bytes, int maxBytes) {
        if (bytes > CHUNK_BYTES) {
            return ByteBufAllocator.DEFAULT.directBuffer(bytes, maxBytes);
        }
        // Each size in use keeps pages of its own, so there are few sizes.
        int rounded = Math.max(LEAST_BYTES, Integer.highestOneBit(2 * bytes - 1));
        return small.directBuffer(Math.min(rounded, maxBytes), maxBytes);
    }

    @Override
    protected ByteBuf newHeapBuffer(int bytes, int maxBytes) {
        return ByteBufAllocator.DEFAULT.heapBuffer(bytes, maxBytes);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return true;
    }
}
