package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.SettleRequest;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Reports to the group which messages the application is about to process. The application waits
 * until a report has left this process, so that a message that crashes the process still counts as
 * an attempt. Reports are at least 1 ms apart; in between, they are queued without waiting.
 */
final class TakeReports {
    private static final long GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MOST_MS = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Ignores the response, since a later settlement of the message reports any problem. */
    private static final ReplyHandler UNHEARD =
            new ReplyHandler() {
                @Override
                public void replied(Frame frame) {}

                @Override
                public void failed(HadronException error) {}
            };

    private final Connection connection;
    private final SettleQueue queue;
    private volatile long sentNanos = System.nanoTime() - GAP_NANOS;
    private volatile long channel;

    TakeReports(Connection connection, SettleQueue queue) {
        this.connection = connection;
        this.queue = queue;
    }

    void channel(long id) {
        channel = id;
    }

    /** Returns false if the last request left less than 1 ms ago. Any thread. */
    boolean isDue() {
        return connection.loop().inEventLoop() || System.nanoTime() - sentNanos >= GAP_NANOS;
    }

    /**
     * Sends the queued reports of all these partitions, and waits until they have left. They share
     * one hand-over to the event loop, and one write to each node. Any thread.
     *
     * @param partitions of one consumer, whose connections have the same event loop
     */
    static void send(List<TakeReports> partitions) {
        if (partitions.isEmpty()) {
            return;
        }
        EventLoop loop = partitions.get(0).connection.loop();
        if (loop.inEventLoop()) {
            partitions.forEach(TakeReports::sendNow);
            return;
        }
        CountDownLatch left = new CountDownLatch(1);
        loop.execute(() -> {
            partitions.forEach(TakeReports::sendNow);
            // The connections have queued their flushes ahead of this task.
            loop.execute(left::countDown);
        });
        try {
            // A busy event loop sends the reports as soon as it can.
            boolean unused = left.await(MOST_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sendNow() {
        SettleRequest reports = queue.drainTakes(channel);
        if (reports != null) {
            connection.request(Method.SETTLE, reports, TIMEOUT, UNHEARD);
        }
        sentNanos = System.nanoTime();
    }
}
