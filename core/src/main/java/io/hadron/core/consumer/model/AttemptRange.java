package io.hadron.core.consumer.model;

import io.hadron.core.machine.Invariant;

/**
 * Offsets {@code [from, to)} that have the same number of attempts.
 *
 * @param attempt how often these offsets have been delivered, including this time; 1 for the first
 *     delivery
 */
public record AttemptRange(long from, long to, int attempt) {

    public AttemptRange {
        Invariant.check(from >= 0 && from < to, "invalid range from %d to %d", from, to);
        Invariant.check(attempt >= 1, "invalid attempt %d, the first is 1", attempt);
    }

    public long count() {
        return to - from;
    }
}
