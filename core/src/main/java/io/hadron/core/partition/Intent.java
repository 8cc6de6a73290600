package io.hadron.core.partition;

import io.hadron.core.machine.Invariant;

/**
 * A batch of a transaction at its place in the log: the offsets from {@code from} up to, but not
 * including, {@code to}.
 */
public record Intent(long transaction, long from, long to) {
    public Intent {
        Invariant.check(from >= 0 && from < to, "invalid intent from %d to %d", from, to);
    }

    public long count() {
        return to - from;
    }
}
