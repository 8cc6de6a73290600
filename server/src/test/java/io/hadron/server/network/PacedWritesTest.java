package io.hadron.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

class PacedWritesTest {

    @Test
    void aLargeWriteWaitsForTheChannelAndIsReleasedWithIt() {
        EmbeddedChannel channel = new EmbeddedChannel(new PacedWrites());
        ByteBuf large = Unpooled.wrappedBuffer(new byte[8 << 20]);

        ChannelFuture written = channel.write(large);

        assertThat(channel.bytesBeforeWritable()).isBetween(1L, 1L << 20);
        channel.close();
        assertThat(written.cause()).isInstanceOf(ClosedChannelException.class);
        assertThat(large.refCnt()).isZero();
    }
}
