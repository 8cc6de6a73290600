package io.hadron.client.internal.cluster;

import com.google.protobuf.MessageLite;
import io.hadron.client.HadronException;
import io.hadron.client.internal.net.ChannelHandler;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a session open at the leader of one partition. Subclasses decide when to open a new one.
 * Runs on the event loop.
 */
public abstract class LeaderChannel<S extends LeaderChannel.Session>
        implements LeaderSeeker.Seeking {
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** One channel on one connection. */
    public interface Session extends ChannelHandler {
        void channel(long id);

        /** Ends the session from this side, which then counts as lost. */
        void abandon(HadronException why);
    }

    /** Reads the answer that opens a session. */
    @FunctionalInterface
    public interface Greeting {
        void read(Frame answer) throws FrameException;
    }

    protected final Lane lane;
    protected final LeaderSeeker leader;
    protected @Nullable S session;
    protected boolean closed;

    protected LeaderChannel(Lane lane, StreamName stream, int partition) {
        this.lane = lane;
        this.leader = new LeaderSeeker(lane, stream, partition, this);
    }

    /** Asks the leader for a session. */
    protected final void request(
            Route route,
            Method method,
            MessageLite request,
            S next,
            Greeting greeting,
            Consumer<HadronException> refused) {
        ReplyHandler reply =
                new ReplyHandler() {
                    @Override
                    public void replied(Frame frame) throws FrameException {
                        greeting.read(frame);
                    }

                    @Override
                    public void failed(HadronException error) {
                        refused.accept(error);
                    }
                };
        next.channel(route.connection().open(method, request, TIMEOUT, reply, next));
    }

    /**
     * The old leader normally ends the session itself. If it does not answer, this side ends it.
     */
    @Override
    public final void moved(Route from) {
        S current = session;
        if (current != null) {
            lane.later(LeaderSeeker.GRACE_MS, () -> abandon(current, from));
        }
    }

    private void abandon(S silent, Route from) {
        if (silent.equals(session)) {
            silent.abandon(LeaderSeeker.silent(from));
        }
    }
}
