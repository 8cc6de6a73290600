package io.hadron.server.api;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Payload;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.calls.RequestFailure;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One channel of a connection. It keeps its needs for later checks, and leaves the connection when
 * it ends. Thread-safe.
 */
final class ClientChannel<A, P> implements Feed<A, P> {
    private final Channels channels;
    private final long id;
    private final String operation;
    private final Needs needs;
    private final Feed<A, P> feed;
    private final AtomicBoolean ended = new AtomicBoolean();

    ClientChannel(Channels channels, long id, String operation, Needs needs, Feed<A, P> feed) {
        this.channels = channels;
        this.id = id;
        this.operation = operation;
        this.needs = needs;
        this.feed = feed;
    }

    long id() {
        return id;
    }

    String operation() {
        return operation;
    }

    Feed<A, P> feed() {
        return feed;
    }

    Needs needs() {
        return needs;
    }

    /** Returns the channels of the same connection. */
    Channels siblings() {
        return channels;
    }

    /**
     * Adds the channel to its connection. A handler must do so before it returns, or a new policy
     * could miss the channel.
     *
     * @throws RequestFailure if the connection has too many channels, or the id is in use
     */
    void attach(Channels.Source source) throws RequestFailure {
        if (channels.isFull()) {
            throw new RequestFailure(
                    ErrorCode.TOO_MANY_CHANNELS,
                    "a connection may have " + Channels.MAX + " channels");
        }
        if (!channels.add(this, source)) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST, "correlation " + id + " names an open channel");
        }
    }

    /** Removes the channel from its connection, and sends nothing. */
    void detach() {
        channels.forget(this);
    }

    @Override
    public Caller caller() {
        return feed.caller();
    }

    @Override
    public void opened(A answer) {
        feed.opened(answer);
    }

    @Override
    public void push(P header, List<Payload> batches) {
        feed.push(header, batches);
    }

    @Override
    public long pendingBytes() {
        return feed.pendingBytes();
    }

    @Override
    public void onWritable(Runnable action) {
        feed.onWritable(action);
    }

    @Override
    public long quotaBytes(Runnable again) {
        return feed.quotaBytes(again);
    }

    @Override
    public boolean isSlowed() {
        return feed.isSlowed();
    }

    @Override
    public void end(Failure failure) {
        // The driver and a new policy may both end the channel.
        if (ended.compareAndSet(false, true)) {
            detach();
            feed.end(failure);
        }
    }
}
