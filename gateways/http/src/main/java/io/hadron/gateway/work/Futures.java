package io.hadron.gateway.work;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Waits for the futures of the client. */
final class Futures {
    private Futures() {}

    static HadronException errorOf(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof HadronException known
                ? known
                : HadronException.of(
                        Fault.of(
                                ErrorCode.INTERNAL,
                                HadronException.Outcome.UNKNOWN,
                                String.valueOf(cause)),
                        failure);
    }

    static <T> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Waits until all futures have ended in any way, or the time is over. */
    static void awaitAll(List<? extends CompletableFuture<?>> futures, Duration time) {
        if (futures.stream().allMatch(CompletableFuture::isDone)) {
            return;
        }
        CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> true)
                .completeOnTimeout(false, time.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
