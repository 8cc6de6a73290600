package io.hadron.client.internal.net;

import io.hadron.client.ClientOptions;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.internal.text.TokenFile;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The newest token of a client's token source. The source is the application's code, which may
 * block or throw, so it runs on threads of its own. Thread-safe.
 */
final class TokenCache {
    private static final long FILE_AGE_MS = 1_000;
    private static final long SOURCE_AGE_MS = 60_000;

    /** Protects the provider behind a source from a client that is refused again and again. */
    private static final long PAUSE_MS = 500;

    private static final long SILENCE_MS = 2_000;
    private static final long REPEAT_MS = 15_000;

    /** Bounds the calls that hang and ignore their interrupt. */
    private static final int MOST_THREADS = 4;

    /** Nodes differ a little about the moment of an expiry. */
    private static final long CLOCK_SLACK_MS = 5_000;

    private record Signed(String token, long endMs) {}

    private final Supplier<String> source;
    private final boolean file;
    private final ClientOptions options;
    private final Consumer<String> notices;
    private final ExecutorService threads =
            new ThreadPoolExecutor(
                    0,
                    MOST_THREADS,
                    5,
                    TimeUnit.SECONDS,
                    new SynchronousQueue<>(),
                    TokenCache::thread);

    private volatile @Nullable String token;
    private volatile @Nullable Signed lastSigned;
    private volatile long endedMs = nowMs() - SOURCE_AGE_MS;
    private volatile long toldMs = nowMs() - REPEAT_MS;
    private @Nullable CompletableFuture<String> reading;

    TokenCache(Supplier<String> source, ClientOptions options, Consumer<String> notices) {
        this.source = source;
        this.file = source instanceof TokenFile;
        this.options = options;
        this.notices = notices;
    }

    /** Returns the newest token. Only the first connection waits for the source. */
    CompletableFuture<String> get() {
        String known = token;
        return known == null ? read() : CompletableFuture.completedFuture(known);
    }

    /** Returns the token to try after a refusal. It is equal if the source has no other. */
    synchronized CompletableFuture<String> after(String refused) {
        if (!refused.equals(token)) {
            return get();
        }
        // A read that has begun may have missed the replacement before the revocation.
        return reading == null || reading.isDone()
                ? read()
                : reading.thenCompose(text -> text.equals(refused) ? read() : get());
    }

    boolean isFile() {
        return file;
    }

    /** Notes that a node has accepted a token. A lifetime of 0 has no end. */
    void accepted(String text, long sinceMs, long lifetimeMs) {
        if (lifetimeMs > 0 && !AccessTokens.isDrawn(text)) {
            lastSigned = new Signed(text, sinceMs + lifetimeMs);
        }
    }

    /** Returns true for a signed token that has worked until its time ran out. */
    boolean isOverdue(String text) {
        Signed last = lastSigned;
        return last != null
                && last.token().equals(text)
                && nowMs() >= last.endMs() - CLOCK_SLACK_MS;
    }

    /** Returns the newest token, and asks the source in the background if that is too old. */
    @Nullable String poll(long maxAgeMs) {
        if (nowMs() - endedMs >= Math.min(maxAgeMs, file ? FILE_AGE_MS : SOURCE_AGE_MS)) {
            CompletableFuture<String> unused = read();
        }
        return token;
    }

    private synchronized CompletableFuture<String> read() {
        long pauseMs = file ? 0 : Math.max(0, endedMs + PAUSE_MS - nowMs());
        if (reading != null
                && (!reading.isDone() || (reading.isCompletedExceptionally() && pauseMs > 0))) {
            return reading;
        }
        CompletableFuture<String> answer = new CompletableFuture<>();
        reading = answer.handle(this::ended);
        try {
            Future<?> call = threads.submit(() -> ask(pauseMs, answer));
            unlessDone(answer, pauseMs + SILENCE_MS, () -> tell("waiting for the token source"));
            long limitMs =
                    TimeUnit.MILLISECONDS.convert(options.connectTimeout().plusMillis(pauseMs));
            unlessDone(
                    answer,
                    limitMs,
                    () -> {
                        answer.completeExceptionally(
                                new TimeoutException("no answer within the connect timeout"));
                        call.cancel(true);
                    });
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(new TimeoutException("its earlier calls still hang"));
        }
        return reading;
    }

    private void ask(long pauseMs, CompletableFuture<String> answer) {
        try {
            Thread.sleep(pauseMs);
            String text = source.get();
            if (text == null || text.isBlank()) {
                throw new IllegalStateException("it returned no token");
            }
            answer.complete(text.strip());
        } catch (Throwable e) { // connections wait for the answer, whatever the source throws
            answer.completeExceptionally(e);
        }
    }

    private String ended(@Nullable String text, Throwable failure) {
        endedMs = nowMs();
        if (text != null) {
            token = text;
            return text;
        }
        String problem =
                file && failure instanceof UncheckedIOException
                        ? String.valueOf(failure.getMessage())
                        : "the token source failed: " + failure;
        if (token != null) {
            tell(problem + "; the client keeps its last token");
        }
        // A source that has worked may come back. One that fails at the start is set up wrongly.
        ErrorCode code =
                token != null || options.lazy() ? ErrorCode.UNAVAILABLE : ErrorCode.UNAUTHORIZED;
        throw HadronException.of(
                Fault.of(code, HadronException.Outcome.DEFINITE, problem)
                        .withAdvice(
                                file
                                        ? "Name a readable file that holds the token and nothing else. hadron token create --save FILE writes one."
                                        : "Check the supplier given to tokenSource, and the service that it asks."),
                failure);
    }

    /** Reports a problem with the token. All connections meet it, so repetitions are left out. */
    void tell(String text) {
        if (nowMs() - toldMs >= REPEAT_MS && !threads.isShutdown()) {
            toldMs = nowMs();
            notices.accept(text);
        }
    }

    void close() {
        threads.shutdownNow();
    }

    /** The timer ends with the answer, so that a long limit leaves nothing behind. */
    private static void unlessDone(CompletableFuture<?> answer, long ms, Runnable action) {
        answer.handle((text, failure) -> false)
                .completeOnTimeout(true, ms, TimeUnit.MILLISECONDS)
                .thenAccept(late -> {
                    if (late) {
                        action.run();
                    }
                });
    }

    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "hadron-token-source");
        thread.setDaemon(true);
        return thread;
    }

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
