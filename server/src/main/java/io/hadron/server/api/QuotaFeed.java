package io.hadron.server.api;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Payload;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.proto.wire.TopicOpenRequest;
import io.hadron.server.quota.ConnectionQuota;
import io.hadron.server.quota.Gate;
import io.hadron.server.quota.HeldMessages;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Charges the pushes of a channel to its caller's quota. Thread-safe. */
final class QuotaFeed<A, P> implements Feed<A, P> {
    private final Feed<A, P> feed;
    private final ConnectionQuota quota;
    private final Gate gate;

    /** Only for listeners of topics: all other senders can wait, or choose another receiver. */
    private final @Nullable HeldMessages held;

    /**
     * @param request opened the channel
     */
    QuotaFeed(
            Feed<A, P> feed, ConnectionQuota quota, Object request, Predicate<Feed<?, ?>> isOpen) {
        boolean responds = request instanceof TopicOpenRequest topic && topic.getResponds();
        this.feed = feed;
        this.quota = quota;
        this.gate =
                new Gate(
                        quota,
                        () -> isOpen.test(this),
                        responds || request instanceof StageOpenRequest);
        this.held =
                request instanceof TopicOpenRequest && !responds
                        ? new HeldMessages(quota, gate)
                        : null;
    }

    @Override
    public void push(P header, List<Payload> batches) {
        if (held != null && (quota.isLimited() || !held.isEmpty())) {
            held.add(batches, () -> feed.push(header, batches));
        } else {
            gate.charge(batches);
            feed.push(header, batches);
        }
    }

    /** Sends the waiting topic messages, since their listener is about to leave. */
    void flush() {
        if (held != null) {
            held.flush();
        }
    }

    @Override
    public long quotaBytes(Runnable again) {
        return gate.allowance(again);
    }

    @Override
    public boolean isSlowed() {
        return held != null ? !held.isEmpty() : gate.allowance(() -> {}) == 0;
    }

    @Override
    public long pendingBytes() {
        return feed.pendingBytes() + (held == null ? 0 : quota.backlogBytes());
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
    public void onWritable(Runnable action) {
        feed.onWritable(action);
    }

    @Override
    public void end(Failure failure) {
        feed.end(failure);
    }
}
