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
    /** A source may make a new token for each call, but a file changes only by a rotation. */
    private static final int SOURCE_RETRIES = 1;

    private static final int FILE_RETRIES = 8;

    /** Clients that wait for their source must not flood the nodes with handshakes. */
    private static final long REFUSAL_MEMORY_MS = 2_000;

    private record Refusal(String token, HadronException why, long atMs) {}

    private final Hello hello;
    private final @Nullable TokenCache tokens;
    private volatile @Nullable Refusal awaitingSource;

    private Credential(Hello hello, @Nullable TokenCache tokens) {
        this.hello = hello;
        this.tokens = tokens;
    }

    static Credential of(ClientOptions options, Consumer<String> notices) {
        String version =
                Objects.toString(
                        Credential.class.getPackage().getImplementationVersion(), "development");
        // A token that was read from a file may have a byte-order mark and a line break.
        ByteString token =
                ByteString.copyFromUtf8(
                        Objects.toString(options.token(), "").replace("\ufeff", "").strip());
        Supplier<String> source = options.tokenSource();
        return new Credential(
                Handshake.hello(options.name(), token, version),
                source == null ? null : new TokenCache(source, options, notices));
    }

    Credential withPassword(String user, String password) {
        return new Credential(with(password).setUser(user).build(), null);
    }

    /**
     * Opens a connection. If the node refuses the token of a source, a newer token gets an attempt.
     * Runs on the event loop.
     */
    CompletableFuture<Connection> present(
            EventLoop loop, Function<Hello, CompletableFuture<Connection>> dial) {
        TokenCache cache = tokens;
        if (cache == null) {
            return send(hello, dial);
        }
        Opening opening = new Opening(loop, dial, cache);
        return on(loop, cache.get()).thenCompose(opening::attempt);
    }

    /** The attempts to open one connection with the tokens of a source. */
    private final class Opening {
        private final EventLoop loop;
        private final Function<Hello, CompletableFuture<Connection>> dial;
        private final TokenCache cache;
        private int retries;

        Opening(
                EventLoop loop,
                Function<Hello, CompletableFuture<Connection>> dial,
                TokenCache cache) {
            this.loop = loop;
            this.dial = dial;
            this.cache = cache;
            this.retries = cache.isFile() ? FILE_RETRIES : SOURCE_RETRIES;
        }

        CompletableFuture<Connection> attempt(String token) {
            long begunMs = TokenCache.nowMs();
            Refusal known = awaitingSource;
            if (known != null
                    && known.token().equals(token)
                    && begunMs - known.atMs() < REFUSAL_MEMORY_MS) {
                return after(known);
            }
            return send(with(token).build(), dial)
                    .thenApply(connection -> {
                        new Renewal(connection, cache, token, begunMs).start();
                        return connection;
                    })
                    .exceptionallyCompose(failure ->
                            failure.getCause() instanceof HadronException.Unauthorized why
                                            && !TlsFailures.isRefusal(why)
                                    ? after(new Refusal(token, why, TokenCache.nowMs()))
                                    : CompletableFuture.failedFuture(failure));
        }

        private CompletableFuture<Connection> after(Refusal refusal) {
            if (retries-- <= 0) {
                return giveUp(refusal);
            }
            return on(loop, cache.after(refusal.token()))
                    .whenComplete((next, failure) -> {
                        if (failure != null) {
                            awaitingSource = refusal;
                        }
                    })
                    .thenCompose(
                            next -> next.equals(refusal.token()) ? giveUp(refusal) : attempt(next));
        }

        /** An outage of the issuer must not end subscriptions for good. */
        private CompletableFuture<Connection> giveUp(Refusal refusal) {
            if (!cache.isOverdue(refusal.token())) {
                return CompletableFuture.failedFuture(refusal.why());
            }
            awaitingSource = refusal;
            Fault fault =
                    Fault.of(
                                    ErrorCode.UNAVAILABLE,
                                    HadronException.Outcome.DEFINITE,
                                    "the token source has no newer token yet: "
                                            + refusal.why().fault().message())
                            .withAdvice("Check the issuer, and the program that renews the token.");
            return CompletableFuture.failedFuture(HadronException.of(fault, refusal.why()));
        }
    }

    /** A node ends the connection at an oversized greeting, and its reason may get lost. */
    private static CompletableFuture<Connection> send(
            Hello greeting, Function<Hello, CompletableFuture<Connection>> dial) {
        if (greeting.getToken().size() <= AccessTokens.MAX_BYTES) {
            return dial.apply(greeting);
        }
        Fault fault =
                greeting.getUser().isEmpty()
                        ? Fault.of(ErrorCode.UNAUTHORIZED, "the token is larger than 16 KiB")
                                .withAdvice(
                                        "Check that the text is a token, or ask its issuer for one with fewer claims.")
                        : Fault.of(
                                        ErrorCode.UNAUTHORIZED,
                                        "the password has more than 1,024 characters")
                                .withAdvice("Check that the text is the password alone.");
        return CompletableFuture.failedFuture(HadronException.of(fault));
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
