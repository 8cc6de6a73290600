package io.hadron.client.internal.consume;

import io.hadron.proto.wire.Verdict;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A settlement of consecutive offsets of one delivery.
 *
 * @param reason reason of a REJECT or NACK, else empty
 * @param waiting completed with the result; null = no caller waits
 */
record Settling(
        Push push,
        long first,
        int count,
        Verdict verdict,
        int delayMs,
        String reason,
        @Nullable CompletableFuture<Void> waiting) {
    private static final int MAX_REASON = 1_000;

    Settling {
        reason = reason.length() > MAX_REASON ? reason.substring(0, MAX_REASON) : reason;
    }

    static Settling of(Push push, long offset, Verdict verdict, int delayMs, String reason) {
        return new Settling(push, offset, 1, verdict, delayMs, reason, null);
    }

    static Settling awaited(Push push, long first, int count, Verdict verdict) {
        return new Settling(push, first, count, verdict, 0, "", new CompletableFuture<>());
    }

    Settling withAnswer() {
        return new Settling(
                push, first, count, verdict, delayMs, reason, new CompletableFuture<>());
    }

    CompletableFuture<Void> future() {
        return waiting == null ? CompletableFuture.completedFuture(null) : waiting;
    }

    /** Returns whether the consumer no longer holds the messages after this settlement. */
    boolean ends() {
        return verdict != Verdict.EXTEND && verdict != Verdict.TAKE_DURABLY;
    }
}
