package io.hadron.server.topic;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Feed;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.proto.wire.TopicDone;
import io.hadron.proto.wire.TopicPush;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The channel of one subscription. A slow subscriber loses its newest messages, is told their
 * number, and keeps its connection. Thread-safe.
 */
public final class Subscriber {
    /** The bytes that may be on their way to a subscriber, or wait in its process. */
    static final long WINDOW_BYTES = 8L << 20;

    final Interest.Key key;

    private final Feed<TopicDone, TopicPush> feed;
    private final LongAdder droppedInAll;
    private long credit = WINDOW_BYTES;
    private long dropped;
    private @Nullable Runnable unconfirmed;
    private volatile boolean closed;
    private volatile boolean leaving;

    Subscriber(Interest.Key key, Feed<TopicDone, TopicPush> feed, LongAdder droppedInAll) {
        this.key = key;
        this.feed = feed;
        this.droppedInAll = droppedInAll;
    }

    /** No message is pushed after this call, even if another thread has drawn the subscriber. */
    synchronized void leave() {
        leaving = true;
    }

    boolean isLeaving() {
        return leaving;
    }

    boolean isSlowed() {
        return feed.isSlowed();
    }

    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    Caller caller() {
        return feed.caller();
    }

    /**
     * Sends as many of the batches as the subscriber has room for. Returns false if it is leaving.
     */
    synchronized boolean push(List<Published> batches) {
        if (leaving) {
            return false;
        }
        TopicPush.Builder header = TopicPush.newBuilder().setDropped(dropped);
        List<Payload> payload = new ArrayList<>(batches.size());
        boolean room = feed.pendingBytes() < WINDOW_BYTES;
        long lost = 0;
        for (Published batch : batches) {
            room &= credit >= batch.records().remaining();
            if (room) {
                credit -= batch.records().remaining();
                header.addTopics(batch.topic());
                payload.add(new HeapPayload(batch.records()));
            } else {
                lost += batch.count();
            }
        }
        if (!payload.isEmpty()) {
            dropped = 0;
            feed.push(header.build(), payload);
        }
        dropped += lost;
        droppedInAll.add(lost);
        return true;
    }

    /**
     * Sends the confirmation of the last reply, and keeps that of the next. No client waits for it,
     * so it shares a write with the next request instead of waking the responder.
     */
    synchronized void confirm(@Nullable Runnable next) {
        if (unconfirmed != null) {
            unconfirmed.run();
        }
        unconfirmed = next;
    }

    /** Sends a request. Returns false if the subscriber is leaving or has no room for it. */
    synchronized boolean ask(long token, Published request, int timeoutMs) {
        if (leaving
                || isSlowed()
                || credit < request.records().remaining()
                || feed.pendingBytes() >= WINDOW_BYTES) {
            return false;
        }
        credit -= request.records().remaining();
        confirm(null);
        feed.push(
                TopicPush.newBuilder()
                        .addTopics(request.topic())
                        .setToken(token)
                        .setTimeoutMs(timeoutMs)
                        .build(),
                List.of(new HeapPayload(request.records())));
        return true;
    }

    /**
     * Takes back the bytes of handled batches. Reports lost messages, since no later message may
     * come to do so.
     */
    public synchronized void grant(long bytes) {
        credit = Math.min(WINDOW_BYTES, credit + bytes);
        if (dropped > 0) {
            feed.push(TopicPush.newBuilder().setDropped(dropped).build(), List.of());

            dropped = 0;
        }
    }
}
