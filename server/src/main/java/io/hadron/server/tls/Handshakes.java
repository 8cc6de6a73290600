package io.hadron.server.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs the handshakes of clients on at most half of the processors, away from the event loops. */
final class Handshakes {
    private static final int MAX_WAITING = 4096;
    private static final long CLOSE_MS = 500;
    private static final Executor WORKERS = workers();

    private Handshakes() {}

    /** Makes the handler of one connection. */
    static WorkerHandshake handler(SslContext context, Channel channel) {
        SslHandler handler = context.newHandler(channel.alloc());
        handler.setCloseNotifyFlushTimeoutMillis(CLOSE_MS);
        return new WorkerHandshake(channel, handler, WORKERS);
    }

    private static Executor workers() {
        int threads = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 8);
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(
                        threads,
                        threads,
                        10,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(MAX_WAITING),
                        new DefaultThreadFactory("hadron-tls", true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
