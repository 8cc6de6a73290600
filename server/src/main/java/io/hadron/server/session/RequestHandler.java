package io.hadron.server.session;

import com.google.protobuf.Descriptors.Descriptor;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Hello;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Handles the frames of clients. Called on event loops: must not block. Frames of one session
 * arrive in order.
 */
public interface RequestHandler {
    /**
     * Judges the credentials of a new session. Its other frames wait for the result, which may
     * complete on any thread, even after {@link #closed}.
     */
    CompletableFuture<HelloAnswer> admit(Session session, Hello hello);

    /**
     * Judges a batch above the usual limit before memory is allocated, since some streams allow
     * large records.
     *
     * @param group control group of the target partition
     * @return the refusal, or null
     */
    @Nullable Failure judgeLarge(Session session, long group, int batchBytes);

    /** Returns true if these requests open channels that count towards the limit. */
    boolean opensChannel(Method method);

    /** Returns the type of the message in the header of these requests. */
    Descriptor headerType(Method method);

    /** Answers a request; takes it over. */
    void handle(Request request);

    /** A CREDIT frame on a channel of this session. */
    void credit(Session session, long channel, Credit credit);

    /**
     * Returns true if the channel is open. The network knows only the channels that count towards
     * its limit.
     */
    boolean hasChannel(Session session, long channel);

    /** A CLOSE frame on a channel of this session. */
    void closeChannel(Session session, long channel);

    /** The session has ended. */
    void closed(Session session);

    /** The reason why this node cannot answer now, or null. Any thread. */
    default @Nullable Failure trouble() {
        return null;
    }
}
