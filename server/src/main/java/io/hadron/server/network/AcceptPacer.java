package io.hadron.server.network;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Stops accepting while connections wait for their event loop. A connection is counted against the
 * limit only on that loop, so a slow loop would let a burst use up the file handles of the store.
 * The burst waits in the system's backlog instead, where it needs no handle.
 */
final class AcceptPacer extends ChannelInboundHandlerAdapter {
    private static final int MOST_WAITING = 8;

    private final AtomicInteger waiting = new AtomicInteger();

    @Override
    public void channelRead(ChannelHandlerContext port, Object accepted) {
        ChannelConfig config = port.channel().config();
        port.fireChannelRead(accepted);
        if (waiting.incrementAndGet() >= MOST_WAITING) {
            config.setAutoRead(false);
        }
        // The loop runs this task after the registration, which admits or refuses the connection.
        ((Channel) accepted)
                .eventLoop()
                .execute(() -> {
                    if (waiting.decrementAndGet() == 0) {
                        config.setAutoRead(true);
                    }
                });
    }
}
