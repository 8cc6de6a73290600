package io.hadron.client.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PacedWritesTest {
    private final List<ChannelPromise> passed = new ArrayList<>();

    @Test
    void passesOnePieceToAFullSocketAndReleasesTheRestAtClose() {
        EmbeddedChannel channel =
                new EmbeddedChannel(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void write(
                                    ChannelHandlerContext ctx,
                                    Object message,
                                    ChannelPromise promise) {
                                assertThat(((ByteBuf) message).readableBytes())
                                        .isEqualTo(PacedWrites.PIECE_BYTES);
                                ReferenceCountUtil.release(message);
                                passed.add(promise);
                            }
                        });
        channel.pipeline().addLast(new PacedWrites(channel));
        ByteBuf large = Unpooled.wrappedBuffer(new byte[3 * PacedWrites.PIECE_BYTES]);
        ByteBuf small = Unpooled.wrappedBuffer(new byte[1]);
        channel.writeAndFlush(large);
        channel.writeAndFlush(small);
        assertThat(passed).hasSize(1);
        passed.get(0).setSuccess();
        channel.runPendingTasks();
        assertThat(passed).hasSize(2);
        channel.close();
        assertThat(large.refCnt() + small.refCnt()).isZero();
    }
}
