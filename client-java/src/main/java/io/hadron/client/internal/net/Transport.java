package io.hadron.client.internal.net;

import io.hadron.proto.NativeAccess;
import io.netty.channel.Channel;
import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.ThreadFactory;

/** The Netty transport: epoll where it is available, else NIO. */
public enum Transport {
    EPOLL(EpollSocketChannel.class),
    NIO(NioSocketChannel.class);

    /** Sockets that one wake of a loop reports. Netty's default takes 48 KiB. */
    private static final int EPOLL_EVENTS = 256;

    private final Class<? extends Channel> channelType;

    Transport(Class<? extends Channel> channelType) {
        this.channelType = channelType;
    }

    /** Returns the fastest transport that works here without a JVM warning about native access. */
    public static Transport best() {
        return NativeAccess.isQuiet() && Epoll.isAvailable() ? EPOLL : NIO;
    }

    /**
     * Creates event loops on daemon threads, so that an unclosed client does not keep the JVM
     * running.
     */
    public EventLoopGroup eventLoops(int threads) {
        ThreadFactory names = new DefaultThreadFactory("hadron-client", true);
        return new MultiThreadIoEventLoopGroup(
                threads,
                names,
                this == EPOLL
                        ? EpollIoHandler.newFactory(
                                EPOLL_EVENTS, DefaultSelectStrategyFactory.INSTANCE)
                        : NioIoHandler.newFactory());
    }

    Class<? extends Channel> channelType() {
        return channelType;
    }
}
