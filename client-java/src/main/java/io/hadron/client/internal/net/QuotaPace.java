package io.hadron.client.internal.net;

import io.hadron.client.HadronException;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.QuotaNews;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the publishes of one connection within its quota. They wait here and not in the socket,
 * where acks and heartbeats would wait behind them. Event loop only.
 */
public final class QuotaPace {
    /** A node delays an answer for at most this long. */
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(5);

    private static final long STUCK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A node repeats its news while it lives. */
    private static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Connection connection;
    private final Slowdowns slowdowns;

    /** The lines take turns, so that a bulk publisher does not hold up a handler's. */
    private final Map<Object, Deque<Publish>> lines = new LinkedHashMap<>();

    private QuotaNews news;
    private long newsNanos;
    private long unansweredBytes;
    private long activeNanos;
    private int generation;
    private boolean sending;

    QuotaPace(Connection connection, long publishRate, Slowdowns slowdowns) {
        this.connection = connection;
        this.slowdowns = slowdowns;
        this.news = QuotaNews.newBuilder().setPublishRate(publishRate).build();
    }

    public boolean delaysPublishes() {
        return connection.isOpen()
                && !news.getPublishCause().isEmpty()
                && System.nanoTime() - newsNanos < STALE_NANOS;
    }

    boolean hasWaiting() {
        return !lines.isEmpty();
    }

    boolean appliesTo(Method method) {
        return (news.getPublishRate() > 0 || !lines.isEmpty()) && method.waitsForQuota();
    }

    /** The timeout starts when the request is sent. */
    void add(long correlation, Method method, ByteBuf frame, Duration timeout, ReplyHandler reply) {
        lines.computeIfAbsent(reply.line(), line -> new ArrayDeque<>())
                .add(new Publish(correlation, method, frame, timeout.plus(LONGEST_DELAY), reply));
        send();
    }

    void heard(QuotaNews next) {
        long now = System.nanoTime();
        long since = now - newsNanos;
        slowdowns.report(
                Slowdowns.PUBLISH,
                next.getPublishCause(),
                news.getPublishCause().isEmpty() ? 0 : since);
        slowdowns.report(
                Slowdowns.CONSUME,
                next.getConsumeCause(),
                news.getConsumeCause().isEmpty() ? 0 : since);
        news = next;
        newsNanos = now;
        send();
    }

    /** Requests that wait for something else, such as a majority, must not keep others waiting. */
    void tick(long nowNanos) {
        if (!lines.isEmpty() && !delaysPublishes() && nowNanos - activeNanos > STUCK_NANOS) {
            generation++;
            unansweredBytes = 0;
            send();
        }
    }

    /** Sends as much as the quota allows. On a closed connection, that fails all requests. */
    void send() {
        if (sending) {
            return;
        }
        sending = true;
        try {
            while (!lines.isEmpty() && (!connection.isOpen() || hasRoom())) {
                Map.Entry<Object, Deque<Publish>> first = lines.entrySet().iterator().next();
                Object key = first.getKey();
                Deque<Publish> line = first.getValue();
                Publish next = line.remove();
                lines.remove(key);
                if (!line.isEmpty()) {
                    lines.put(key, line);
                }
                next.send();
            }
        } finally {
            sending = false;
        }
    }

    private boolean hasRoom() {
        long rate = news.getPublishRate();
        return rate == 0 || (!news.getHold() && 2 * unansweredBytes < rate);
    }

    private final class Publish implements ReplyHandler {
        private final long correlation;
        private final Method method;
        private final ByteBuf frame;
        private final int bytes;
        private final Duration timeout;
        private final ReplyHandler reply;
        private int sentIn;

        Publish(
                long correlation,
                Method method,
                ByteBuf frame,
                Duration timeout,
                ReplyHandler reply) {
            this.correlation = correlation;
            this.method = method;
            this.frame = frame;
            this.bytes = frame.readableBytes();
            this.timeout = timeout;
            this.reply = reply;
        }

        void send() {
            if (reply.isAbandoned()) {
                frame.release();
                reply.failed(
                        Failures.of(ErrorCode.CANCELLED, "given up while waiting for the quota"));
                return;
            }
            sentIn = generation;
            unansweredBytes += bytes;
            activeNanos = System.nanoTime();
            connection.sendNow(correlation, method, frame, timeout, this);
        }

        @Override
        public void replied(Frame answer) throws FrameException {
            reply.replied(answer);
            ended();
        }

        @Override
        public void failed(HadronException error) {
            reply.failed(error);
            ended();
        }

        private void ended() {
            unansweredBytes -= sentIn == generation ? bytes : 0;
            if (connection.isOpen()) {
                QuotaPace.this.send();
            }
        }
    }
}
