package io.hadron.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a consumer group that a subscription creates if it does not exist. If the group
 * exists with other settings, the client logs a warning. DDL has more settings and can change
 * existing groups.
 *
 * @param ordering whether messages with the same key are processed one after the other
 * @param maxDeliveries attempts before the group gives a message up; 0 = the server's default
 * @param backoffFrom delay before the first redelivery; null = the server's default
 * @param backoffTo longest delay between redeliveries; null = the server's default
 * @param deadLetter stream for messages given up, in the group's namespace; null = the group keeps
 *     them, and {@code none} drops them
 */
public record GroupOptions(
        Ordering ordering,
        int maxDeliveries,
        @Nullable Duration backoffFrom,
        @Nullable Duration backoffTo,
        @Nullable String deadLetter) {
    /** Order in which the group's messages are processed. */
    public enum Ordering {
        /**
         * Asks for no order. Messages are processed in parallel, unless the stream is compacted:
         * there a group keeps the order of keys until its document says {@code ordering: none}.
         */
        NONE,
        /**
         * Messages with the same key are processed one after the other. A failing message holds up
         * only its own key.
         */
        KEY
    }

    public GroupOptions {
        Checks.that(maxDeliveries >= 0, "maxDeliveries is negative: " + maxDeliveries);
        Checks.that(
                (backoffFrom == null) == (backoffTo == null),
                "backoffFrom and backoffTo go together");
    }

    /** Returns the server's defaults, with which the group keeps its own dead letters. */
    public static GroupOptions defaults() {
        return new GroupOptions(Ordering.NONE, 0, null, null, null);
    }

    /** Returns a copy with another ordering. */
    public GroupOptions withOrdering(Ordering value) {
        return new GroupOptions(value, maxDeliveries, backoffFrom, backoffTo, deadLetter);
    }

    /** Returns a copy with another number of attempts; 0 = the server's default. */
    public GroupOptions withMaxDeliveries(int value) {
        return new GroupOptions(ordering, value, backoffFrom, backoffTo, deadLetter);
    }

    /**
     * Returns a copy with other redelivery delays.
     *
     * @param from delay before the first redelivery
     * @param to longest delay between redeliveries
     */
    public GroupOptions withBackoff(Duration from, Duration to) {
        return new GroupOptions(ordering, maxDeliveries, from, to, deadLetter);
    }

    /** Returns a copy with a dead-letter stream in the group's namespace. */
    public GroupOptions withDeadLetter(String stream) {
        return new GroupOptions(ordering, maxDeliveries, backoffFrom, backoffTo, stream);
    }
}
