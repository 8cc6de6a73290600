package io.hadron.client.internal.net;

import com.google.protobuf.ByteString;
import io.hadron.client.ClientOptions;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Hello;
import io.netty.channel.EventLoop;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The token or password that the connections of a client present. Thread-safe. */
final class Credential {
    private final Hello hello;
    private final @Nullable TokenCache tokens;

    private Credential(Hello hello, @Nullable TokenCache tokens) {
        this.hello = hello;
        this.tokens = tokens;
    }

    static Credential of(ClientOptions options, Consumer<String> notices) {
        String version =
                Objects.toString(
                        Credential.class.getPackage().getImplementationVersion(), "development");
        // A token that was read from a file often ends with a line break.
        ByteString token = ByteString.copyFromUtf8(Objects.toString(options.token(), "").strip());
        Supplier<String> source = options.tokenSource();
        return new Credential(
                Handshake.hello(options.name(), token, version),
                source == null ? null : new TokenCache(source, options, notices));
    }

    Credential withPassword(String user, String password) {
        return new Credential(with(password).setUser(user).build(), null);
    }

    /**
     * Opens a connection. If the node refuses the token of a source, a newer token gets one more
     * attempt. Runs on the event loop.
     */
    CompletableFuture<Connection> present(
            EventLoop loop, Function<Hello, CompletableFuture<Connection>> dial) {
        TokenCache cache = tokens;
        if (cache == null) {
            return send(hello, dial);
        }
        Function<String, CompletableFuture<Connection>> attempt =
                token ->
                        send(with(token).build(), dial)
                                .thenApply(connection -> {
                                    new Renewal(connection, cache, token).start();
                                    return connection;
                                });
        return on(loop, cache.get())
                .thenCompose(token ->
                        attempt.apply(token)
                                .exceptionallyCompose(failure -> {
                                    CompletableFuture<Connection> refused =
                                            CompletableFuture.failedFuture(failure);
                                    return failure.getCause()
                                                            instanceof
                                                            HadronException.Unauthorized why
                                                    && !TlsFailures.isRefusal(why)
                                            ? on(loop, cache.after(token))
                                                    .thenCompose(next ->
                                                            next.equals(token)
                                                                    ? refused
                                                                    : attempt.apply(next))
                                            : refused;
                                }));
    }

    /** A node ends the connection at an oversized greeting, and its reason may get lost. */
    private static CompletableFuture<Connection> send(
            Hello greeting, Function<Hello, CompletableFuture<Connection>> dial) {
        if (greeting.getToken().size() <= AccessTokens.MAX_BYTES) {
            return dial.apply(greeting);
        }
        return CompletableFuture.failedFuture(
                HadronException.of(
                        Fault.of(ErrorCode.UNAUTHORIZED, "the token is larger than 16 KiB")
                                .withAdvice(
                                        "Check that the text is a token, or ask its issuer for one with fewer claims.")));
    }

    /** Moves a failure to the event loop too, which {@code thenComposeAsync} does not. */
    private static CompletableFuture<String> on(EventLoop loop, CompletableFuture<String> token) {
        return token.isDone() ? token : token.whenCompleteAsync((text, failure) -> {}, loop);
    }

    private Hello.Builder with(String token) {
        return hello.toBuilder().setToken(ByteString.copyFromUtf8(token));
    }

    void close() {
        if (tokens != null) {
            tokens.close();
        }
    }
}
