package io.hadron.client.internal.pull;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.StageOutcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A running attempt at an {@link Offer}. It does not hold the content. Thread-safe.
 *
 * <p>The holder ends it with exactly one call other than {@link #extend}, at the latest with {@link
 * #expire}. A future completes when its verdict is durable, or fails with a {@link
 * HadronException}. Topics store nothing, so there it completes when the verdict is sent.
 *
 * <p>A verdict that does not suit the work throws {@link IllegalArgumentException}, and changes
 * nothing.
 */
public interface Claim {
    /** Returns the time for the attempt, from its start. */
    Duration time();

    /** Finishes a message, or a task without outputs. */
    default CompletableFuture<Void> ack() {
        throw new IllegalArgumentException("only a message or a task can be acked");
    }

    /**
     * Finishes a task. Outputs that are refused park it.
     *
     * @return false if the task is done, but its notices were dropped
     */
    default CompletableFuture<Boolean> complete(StageOutcome.Done result) {
        throw new IllegalArgumentException("only a task has outputs and notices");
    }

    /** Answers a request. */
    default CompletableFuture<Void> reply(Event reply) {
        throw new IllegalArgumentException("only a request has a reply");
    }

    /**
     * Fails the attempt at a message or a task.
     *
     * @param delay before the next attempt; null = the configured back-off
     * @param reason for the timeline of a task
     */
    default CompletableFuture<Void> retry(@Nullable Duration delay, String reason) {
        throw new IllegalArgumentException("only a message or a task can be retried");
    }

    /** Postpones a message or a task without an attempt. */
    default CompletableFuture<Void> later(Duration delay, String reason) {
        throw new IllegalArgumentException("only a message or a task can be postponed");
    }

    /** Ends an attempt whose result cannot be sent. A task is parked, and a message has failed. */
    default CompletableFuture<Void> unusable(String reason) {
        return retry(null, reason);
    }

    /** Gives a message or a task at least this much time from now on. */
    default CompletableFuture<Void> extend(Duration time) {
        throw new IllegalArgumentException("only a message or a task can be extended");
    }

    /** Gives the work up: it becomes a dead letter, is parked, or fails at its requester. */
    CompletableFuture<Void> reject(String reason);

    /** Fails the attempt because its time is over. */
    void expire();

    /** Ends an attempt that never reached a worker. The work is due again at once. */
    void release();
}
