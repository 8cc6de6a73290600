package io.hadron.client.internal.net;

import com.google.protobuf.ByteString;
import io.hadron.client.HadronException;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.AuthenticateRequest;
import io.hadron.proto.wire.CallerInfo;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Gives an open connection each new token of the source. A new connection would roll the open
 * transactions back. Runs on the event loop.
 */
final class Renewal implements ReplyHandler {
    private static final long LOOK_MS = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Connection connection;
    private final TokenCache tokens;

    /** The last token that the node has got; empty = it could not check that one. */
    private String offered;

    private long offeredMs;
    private long acceptedMs;

    /** Counts from {@link #acceptedMs}; 0 = the token never expires. */
    private long lifetimeMs;

    Renewal(Connection connection, TokenCache tokens, String token, long offeredMs) {
        this.connection = connection;
        this.tokens = tokens;
        this.offered = token;
        this.offeredMs = offeredMs;
        accepted(connection.welcome().getExpiresInMs());
    }

    /** Counts from the request, since the answer may have been long on its way. */
    private void accepted(long expiresInMs) {
        lifetimeMs = expiresInMs;
        acceptedMs = offeredMs;
        tokens.accepted(offered, acceptedMs, lifetimeMs);
    }

    void start() {
        // Older nodes name no caller, and ignore tokens.
        if (!connection.welcome().getCaller().isEmpty()) {
            connection.outliveToken();
            later();
        }
    }

    private void later() {
        if (connection.isOpen()) {
            connection.loop().schedule(this::look, LOOK_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void look() {
        if (!connection.isOpen()) {
            return;
        }
        // The source is asked more often as the end comes closer.
        long leftMs =
                lifetimeMs == 0 ? Long.MAX_VALUE : lifetimeMs - (TokenCache.nowMs() - acceptedMs);
        String newest = tokens.poll(leftMs / 3);
        if (newest == null || newest.equals(offered)) {
            later();
            return;
        }
        offered = newest;
        offeredMs = TokenCache.nowMs();
        connection.request(
                Method.AUTHENTICATE,
                AuthenticateRequest.newBuilder().setToken(ByteString.copyFromUtf8(newest)).build(),
                TIMEOUT,
                this);
    }

    @Override
    public void replied(Frame frame) throws FrameException {
        accepted(frame.header(CallerInfo.parser()).getExpiresInMs());
        later();
    }

    @Override
    public void failed(HadronException error) {
        if (error.retryable()) {
            offered = "";
        }
        if (connection.isOpen()) {
            tokens.tell(
                    "the connection to "
                            + connection.peer()
                            + " keeps its old token until that ends: "
                            + error.fault().message());
        }
        later();
    }
}
