package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.SettleRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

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
    private final AtomicReference<@Nullable CompletableFuture<Void>> next = new AtomicReference<>();
    private volatile long sentNanos = System.nanoTime() - GAP_NANOS;
    private volatile long channel;

    TakeReports(Connection connection, SettleQueue queue) {
        this.connection = connection;
        this.queue = queue;
    }

    void channel(long id) {
        channel = id;
    }

    /**
     * Sends the queued reports and waits until they have left. Any thread.
     *
     * @return false if the last request was sent less than 1 ms ago, so that the caller must send
     *     the reports later
     */
    boolean send() {
        if (connection.loop().inEventLoop()) {
            sendNow();
            return true;
        }
        CompletableFuture<Void> sent = next.get();
        if (sent == null) {
            if (System.nanoTime() - sentNanos < GAP_NANOS) {
                return false;
            }
            CompletableFuture<Void> mine = new CompletableFuture<>();
            sent = next.compareAndExchange(null, mine);
            if (sent == null) {
                sent = mine;
                connection.loop().execute(this::sendNow);
            }
        }
        try {
            sent.get(MOST_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The event loop is busy. It sends the report as soon as it can.
        }
        return true;
    }

    private void sendNow() {
        // All waiting threads have added their reports before this line.
        CompletableFuture<Void> sent = next.getAndSet(null);
        SettleRequest reports = queue.drainTakes(channel);
        if (reports != null) {
            connection.request(Method.SETTLE, reports, TIMEOUT, UNHEARD);
        }
        sentNanos = System.nanoTime();
        if (sent != null) {
            // The connection flushes at the end of the event loop's turn, which is before this task
            // runs.
            connection.loop().execute(() -> sent.complete(null));
        }
    }
}
