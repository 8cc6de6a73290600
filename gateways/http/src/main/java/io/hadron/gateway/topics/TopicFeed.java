package io.hadron.gateway.topics;

import io.hadron.client.Subscription;
import io.hadron.client.TopicHandler;
import io.hadron.client.TopicMessage;
import io.hadron.gateway.route.EventFeed;
import io.hadron.gateway.route.EventStream;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.topic.TopicRow;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The messages of a subscription as events. They have no ids, since a topic cannot be resumed. */
final class TopicFeed implements EventFeed {
    private static final long WAIT_MS = 500;

    private final RecordJson form;
    private final Subscription subscription;
    private long left;
    private boolean begun;
    private @Nullable TopicMessage offered;
    private boolean closed;

    TopicFeed(Function<TopicHandler, Subscription> subscribe, RecordJson form, long count) {
        this.form = form;
        this.left = count;
        this.subscription = subscribe.apply(this::offer);
    }

    /** Returns once the message is written, because its memory is charged only until then. */
    private synchronized void offer(TopicMessage message) throws InterruptedException {
        offered = message;
        notifyAll();
        while (offered != null && !closed) {
            wait();
        }
    }

    private synchronized @Nullable TopicMessage next() throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MS);
        while (offered == null && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return offered;
    }

    private synchronized void written() {
        offered = null;
        notifyAll();
    }

    @Override
    public boolean pump(EventStream out) throws IOException, InterruptedException {
        if (!begun) {
            begun = true;
            out.comment("listening");
            return true;
        }
        TopicMessage message = next();
        if (message == null) {
            return !subscription.await(Duration.ZERO);
        }
        out.data(null, TopicRow.of(message, form));
        written();
        return --left > 0;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        subscription.close();
    }
}
