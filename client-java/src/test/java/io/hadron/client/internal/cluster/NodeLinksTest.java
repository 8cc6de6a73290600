package io.hadron.client.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.ClientOptions;
import io.hadron.client.internal.net.Connector;
import io.hadron.client.internal.net.Transport;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class NodeLinksTest {
    private static final int ATTEMPTS = 8;

    /** Callers between two attempts get the error of the earlier attempt. */
    @Test
    void attemptsToReachADeadNodeBecomeRarer() throws Exception {
        EventLoopGroup loops = Transport.NIO.eventLoops(1);
        try (Socket refusing = new Socket()) {
            refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            ClientOptions options =
                    ClientOptions.of("hadron://127.0.0.1:" + refusing.getLocalPort());
            EventLoop loop = loops.next();
            NodeLinks links =
                    new NodeLinks(
                            loop,
                            new Connector(Transport.NIO, options, notice -> {}),
                            options.addresses());
            Set<Throwable> errors = new HashSet<>(Set.of(failure(loop, links)));
            long begun = System.nanoTime();

            while (errors.size() < ATTEMPTS) {
                errors.add(failure(loop, links));
            }

            assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun))
                    .isGreaterThanOrEqualTo(30 + 60 + 4 * 90);
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    private static Throwable failure(EventLoop loop, NodeLinks links) throws Exception {
        return loop.submit(() -> links.any()).get().handle((connection, error) -> error).get();
    }
}
