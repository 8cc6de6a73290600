package io.hadron.client.internal;

import io.hadron.client.ClientOptions;
import io.hadron.client.HadronClient;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Notices;
import io.hadron.client.internal.net.Connector;
import io.hadron.client.internal.net.Relay;
import io.hadron.client.internal.net.Transport;
import io.hadron.proto.batch.BatchCodec;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Event loops and compressors for the many clients of a gateway. Thread-safe. */
public final class SharedLoops implements AutoCloseable {
    private final Transport transport = Transport.best();
    private final EventLoopGroup loops;
    private final Map<EventLoop, BatchCodec> codecs = new ConcurrentHashMap<>();

    public SharedLoops(int threads) {
        loops = transport.eventLoops(threads);
    }

    /** Returns at once. The client connects at its first call. */
    public HadronClient open(ClientOptions options, Relay relay) {
        Connector connector =
                new Connector(transport, options, new Notices(options.notices())::tell, relay);
        EventLoop loop = loops.next();
        BatchCodec codec = codecs.computeIfAbsent(loop, unused -> new BatchCodec());
        return new ClientRuntime(
                null, List.of(new Lane(loop, connector, options, System.nanoTime(), codec)));
    }

    /** Call it after the clients have closed. */
    @Override
    public void close() {
        if (loops.shutdownGracefully(0, 5, TimeUnit.SECONDS)
                .awaitUninterruptibly(10, TimeUnit.SECONDS)) {
            codecs.values().forEach(BatchCodec::close);
        }
    }
}
