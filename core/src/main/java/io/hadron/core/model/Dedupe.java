package io.hadron.core.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Optional;

/**
 * How an OutTable stream remembers the ids of its records.
 *
 * @param horizon an id is remembered for at least this long, unless {@code maxIds} is reached
 * @param maxIds the number of ids that are remembered. Consecutive integers that arrive in order
 *     count as one
 */
public record Dedupe(IdKind ids, Duration horizon, int maxIds) {
    public static final int MAX_IDS = 10_000_000;
    public static final Dedupe DEFAULT = new Dedupe(IdKind.TEXT, Duration.ofDays(30), 1_000_000);

    public Dedupe {
        Range.check("maxIds", maxIds, 1, MAX_IDS);
        if (horizon.compareTo(Duration.ofSeconds(1)) < 0
                || horizon.compareTo(Duration.ofDays(36_500)) > 0) {
            throw new IllegalArgumentException("must be 1s to 36500d");
        }
        horizon = horizon.truncatedTo(ChronoUnit.MILLIS);
    }

    /** The form of the ids. */
    public enum IdKind {
        INTEGER("integer"),
        TEXT("text");

        private final String text;

        IdKind(String text) {
            this.text = text;
        }

        public static Optional<IdKind> of(String text) {
            return Arrays.stream(values()).filter(kind -> kind.text.equals(text)).findFirst();
        }

        /** Returns the name used in documents. */
        public String text() {
            return text;
        }
    }
}
