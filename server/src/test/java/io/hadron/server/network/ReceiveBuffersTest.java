package io.hadron.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.EventLoopGroup;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReceiveBuffersTest {
    private final ReceiveBuffers buffers = new ReceiveBuffers(1024);
    private final ByteBufAllocator pool = new PooledBuffers(1).allocator();
    private final EventLoopGroup loop = Transport.best().loops(1, "receive");

    private ByteBuf read(int value) throws Exception {
        return loop.submit(() -> buffers.newHandle().allocate(pool).writeInt(value)).get();
    }

    @Test
    void aBufferIsReusedOnlyWhenNoConnectionKeepsAPartOfIt() throws Exception {
        ByteBuf first = read(1);
        ByteBuf kept = first.readRetainedSlice(Integer.BYTES);
        first.release();
        read(2).release();
        assertThat(kept.readInt()).isEqualTo(1);
        kept.release();

        ByteBuf again = read(3);
        assertThat(again).isSameAs(first);
        assertThat(again.readInt()).isEqualTo(3);
        again.release();
        loop.shutdownGracefully(0, 60, TimeUnit.SECONDS).sync();
        assertThat(first.refCnt()).isZero();
    }
}
