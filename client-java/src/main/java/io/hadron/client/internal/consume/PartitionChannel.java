package io.hadron.client.internal.consume;

import com.google.protobuf.MessageLite;
import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.LeaderSeeker;
import io.hadron.client.internal.cluster.Route;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.net.ChannelHandler;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a session open at the leader of one partition, and opens a new one when it ends. Runs on
 * the event loop.
 */
abstract class PartitionChannel<S extends PartitionChannel.LeaderSession>
        implements LeaderSeeker.Seeking {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The consumer or reader of the channel. */
    interface Owner {
        Lane lane();

        PartitionWaits waits();

        /** Called after a failed attempt that is repeated. */
        void notNow(HadronException why);

        void end(HadronException why);
    }

    /** One channel on one connection. */
    interface LeaderSession extends ChannelHandler {
        void channel(long id);

        /** Ends the session from this side, which then counts as lost. */
        void abandon(HadronException why);

        void close();
    }

    @FunctionalInterface
    interface Greeting {
        void read(Frame answer) throws FrameException;
    }

    private final Owner owner;
    private final ReceivedMessage.Source source;
    private final LeaderSeeker leader;
    private @Nullable S session;
    private boolean opening;
    private boolean closed;

    PartitionChannel(Owner owner, StreamName stream, int partition) {
        this.owner = owner;
        this.source = new ReceivedMessage.Source(stream.toString(), partition);
        this.leader = new LeaderSeeker(owner.lane(), stream, partition, this);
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
     * The old leader normally ends the session itself. If it does not answer, this side ends it.
     */
    @Override
    public final void moved(Route from) {
        S current = session;
        if (current != null) {
            owner.lane().later(LeaderSeeker.GRACE_MS, () -> abandon(current, from));
        }
    }

    private void abandon(S silent, Route from) {
        if (silent.equals(session)) {
            silent.abandon(LeaderSeeker.silent(from));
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
        ReplyHandler reply =
                new ReplyHandler() {
                    @Override
                    public void replied(Frame frame) throws FrameException {
                        greeting.read(frame);
                        adopt(next);
                    }

                    @Override
                    public void failed(HadronException error) {
                        refused.accept(error);
                    }
                };
        next.channel(route.connection().open(method, request, TIMEOUT, reply, next));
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
