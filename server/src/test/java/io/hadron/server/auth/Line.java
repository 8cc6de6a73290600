package io.hadron.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.AuthenticateRequest;
import io.hadron.proto.wire.CallerInfo;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Hello;
import io.hadron.proto.wire.LoginRequest;
import io.hadron.proto.wire.Revoked;
import io.hadron.proto.wire.TokenRevokeRequest;
import io.hadron.proto.wire.Welcome;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** One connection without the retries and renewals of the client. */
final class Line implements AutoCloseable {
    final WireClient wire;
    final WireClient.Frame greeting;
    private long correlation;

    Line(SecuredNode node, String token) throws Exception {
        this(node, hello(token));
    }

    /** Repeats a HELLO that a busy machine could not check in time. */
    Line(SecuredNode node, Hello.Builder hello) throws Exception {
        while (true) {
            WireClient attempt = new WireClient(node.port());
            attempt.socket().setSoTimeout(90_000);
            attempt.send(FrameKind.HELLO, null, 0, hello.build());
            WireClient.Frame answer = attempt.read();
            if (!isUnchecked(answer)) {
                wire = attempt;
                greeting = answer;
                return;
            }
            attempt.close();
        }
    }

    static boolean isUnchecked(WireClient.Frame answer) throws Exception {
        if (Thread.interrupted()) {
            throw new InterruptedException("the test has timed out");
        }
        return answer.kind() == FrameKind.ERROR
                && answer.failure().getCode() == ErrorCode.NOT_READY.number();
    }

    static Hello.Builder hello(String token) {
        return Hello.newBuilder()
                .setMinVersion(1)
                .setMaxVersion(1)
                .setKnowsForbidden(true)
                .setToken(ByteString.copyFromUtf8(token));
    }

    static Failure assertFailure(WireClient.Frame frame, ErrorCode code, String text)
            throws Exception {
        assertThat(frame.kind()).isEqualTo(FrameKind.ERROR);
        Failure failure = frame.failure();
        assertThat(ErrorCode.of(failure.getCode())).as(failure.getMessage()).isEqualTo(code);
        assertThat(failure.getMessage()).contains(text);
        assertThat(failure.getAdvice()).isNotEmpty();
        return failure;
    }

    static LoginRequest loginRequest(String session) {
        return LoginRequest.newBuilder()
                .setHash(ByteString.copyFrom(AccessTokens.hash(session)))
                .build();
    }

    Welcome welcome() throws Exception {
        return success(greeting, Welcome.parser());
    }

    WireClient.Frame ask(Method method, @Nullable MessageLite request) throws Exception {
        wire.send(FrameKind.REQUEST, method, ++correlation, request);
        return wire.read();
    }

    /** Repeats a request whose credentials a busy machine could not check in time. */
    WireClient.Frame insist(Method method, @Nullable MessageLite request) throws Exception {
        WireClient.Frame answer;
        do {
            answer = ask(method, request);
        } while (isUnchecked(answer));
        return answer;
    }

    <A extends MessageLite> A call(Method method, @Nullable MessageLite request, Parser<A> answer)
            throws Exception {
        return success(insist(method, request), answer);
    }

    CallerInfo whoAmI() throws Exception {
        return call(Method.WHO_AM_I, null, CallerInfo.parser());
    }

    /** Starts a session, and returns its token. */
    String login() throws Exception {
        String session = AccessTokens.draw();
        call(Method.LOGIN, loginRequest(session), CallerInfo.parser());
        return session;
    }

    WireClient.Frame renew(String token) throws Exception {
        return insist(
                Method.AUTHENTICATE,
                AuthenticateRequest.newBuilder().setToken(ByteString.copyFromUtf8(token)).build());
    }

    Revoked revoke(String name) throws Exception {
        return call(
                Method.TOKEN_REVOKE,
                TokenRevokeRequest.newBuilder().setName(name).build(),
                Revoked.parser());
    }

    void assertClosed(String reason) throws Exception {
        assertFailure(wire.read(), ErrorCode.UNAUTHORIZED, reason);
        assertThat(wire.ended()).isTrue();
    }

    private static <A extends MessageLite> A success(WireClient.Frame frame, Parser<A> answer)
            throws Exception {
        if (frame.kind() == FrameKind.ERROR) {
            throw new AssertionError(frame.failure());
        }
        return frame.header(answer);
    }

    @Override
    public void close() throws IOException {
        wire.close();
    }
}
