package io.hadron.plugin;

import java.time.Instant;

/**
 * The place where a source begins when it has no checkpoint: from the setting {@code start}, or
 * from the last reset.
 *
 * @param kind the kind of place
 * @param time for {@code LATEST}, the time when the connector was created or reset; for {@code
 *     FIRST}, the epoch
 */
public record Start(Kind kind, Instant time) {
    /** The oldest data. */
    public static final Start FIRST = new Start(Kind.FIRST, Instant.EPOCH);

    /** The kinds of places. */
    public enum Kind {
        FIRST,
        LATEST,
        TIME
    }
}
