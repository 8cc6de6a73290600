package io.hadron.server.network;

import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The threads and socket options of the connections of one port.
 *
 * @param loops made by the same transport
 */
public record SocketSetup(
        Transport transport, EventLoopGroup loops, Map<ChannelOption<?>, Object> options) {
    /** For connections that carry batches: they use the node's pool, and send without delay. */
    public static SocketSetup forBatches(
            Transport transport,
            EventLoopGroup loops,
            PooledBuffers buffers,
            int receiveBytes,
            WriteBufferWaterMark waterMark) {
        return new SocketSetup(
                transport,
                loops,
                Map.ofEntries(
                        Map.entry(ChannelOption.ALLOCATOR, buffers.allocator()),
                        Map.entry(
                                ChannelOption.RECVBUF_ALLOCATOR, new ReceiveBuffers(receiveBytes)),
                        Map.entry(ChannelOption.WRITE_BUFFER_WATER_MARK, waterMark),
                        Map.entry(ChannelOption.TCP_NODELAY, true),
                        Map.entry(ChannelOption.SO_KEEPALIVE, true)));
    }

    @SuppressWarnings("unchecked") // each value has the type of its option
    void eachOption(BiConsumer<ChannelOption<Object>, Object> setter) {
        options.forEach((option, value) -> setter.accept((ChannelOption<Object>) option, value));
    }
}
