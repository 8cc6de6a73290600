package io.hadron.client.internal.consume;

import com.google.protobuf.MessageLite;
import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.LeaderChannel;
import io.hadron.client.internal.cluster.Route;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.proto.frame.Method;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The channel of a consumer or reader. It opens a new session when one ends. Runs on the event
 * loop.
 */
abstract class PartitionChannel<S extends PartitionChannel.LeaderSession> extends LeaderChannel<S> {

    /** The consumer or reader of the channel. */
    interface Owner {
        Lane lane();

        PartitionWaits waits();

        /** Called after a failed attempt that is repeated. */
        void notNow(HadronException why);

        void end(HadronException why);
    }

    /** A session that its owner can close. */
    interface LeaderSession extends Session {
        void close();
    }

    private final Owner owner;
    private final ReceivedMessage.Source source;
    private boolean opening;

    PartitionChannel(Owner owner, StreamName stream, int partition) {
        super(owner.lane(), stream, partition);
        this.owner = owner;
        this.source = new ReceivedMessage.Source(stream.toString(), partition);
    }

    /** Called when a new session works. */
    abstract void opened();

    /** Reports the loss of a session, and returns true if a new one may help. */
    abstract boolean survives(HadronException loss);

    /** Returns true if the channel keeps trying after a failure that is not retryable. */
    boolean outlasts(HadronException error) {
        return false;
    }

    final ReceivedMessage.Source source() {
        return source;
    }

    final @Nullable S session() {
        return session;
    }

    /** Notes the cause of a wait that came with a push; empty = none. */
    final void noteWait(String cause) {
        owner.waits().pushed(source.partition(), cause);
    }

    final void tell(String event) {
        owner.waits().tell(event);
    }

    final boolean isClosed() {
        return closed;
    }

    /** Looks for the leader, at the beginning or after {@link #suspend}. */
    final void start() {
        opening = false;
        leader.seek();
    }

    /** Forgets the session, and opens no other before the next {@link #start}. */
    final void suspend() {
        session = null;
        opening = true;
    }

    @Override
    public final boolean needsLeader() {
        return !closed && session == null && !opening;
    }

    @Override
    public final void delayed(HadronException why) {
        owner.notNow(why);
    }

    @Override
    public final void failed(HadronException error) {
        if (!closed) {
            owner.end(error);
        }
    }

    /**
     * Asks the leader for a session. The caller passes a refusal to {@link #notOpened}, or starts
     * again.
     */
    final void open(
            Route route,
            Method method,
            MessageLite request,
            S next,
            Greeting greeting,
            Consumer<HadronException> refused) {
        opening = true;
        request(
                route,
                method,
                request,
                next,
                frame -> {
                    greeting.read(frame);
                    adopt(next);
                },
                refused);
    }

    private void adopt(S next) {
        session = next;
        opening = false;
        leader.worked();
        if (closed) {
            next.close();
        } else {
            opened();
        }
    }

    final void notOpened(HadronException error) {
        opening = false;
        if (!closed && (error.retryable() || outlasts(error))) {
            owner.notNow(error);
            leader.again(error);
        } else {
            failed(error);
        }
    }

    /** Called when a session has ended. */
    final void lost(S ended, HadronException why) {
        if (!ended.equals(session)) {
            // The connection broke before the answer, which notOpened() reports.
            return;
        }
        session = null;
        owner.waits().lost(source.partition());
        if (!closed && (survives(why) || outlasts(why))) {
            leader.again(why);
        } else {
            failed(why);
        }
    }

    /** Opens no further session. Returns the present one, which the caller must close. */
    final Optional<S> stop() {
        closed = true;
        leader.close();
        S current = session;
        session = null;
        return Optional.ofNullable(current);
    }
}
