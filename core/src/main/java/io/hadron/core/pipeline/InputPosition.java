package io.hadron.core.pipeline;

import io.hadron.core.machine.Invariant;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The offsets of its input that a pipeline has looked at. */
final class InputPosition {
    /**
     * Ranges below the head that belonged to an open transaction, or were unfinished in a backup:
     * the end by the first offset.
     */
    final SortedMap<Long, Long> undecided = new TreeMap<>();

    /** The next offset to look at. */
    long head;

    /**
     * Instances have started below the head, and lack the awaited events from here on; -1 = none.
     */
    long rereadFrom = -1;

    /** The offset after the last event that an instance has received. */
    long receivedTo;

    InputPosition(long head) {
        this.head = head;
    }

    /** Passes offsets that begin at the head, or at an undecided range. */
    void pass(long from, long to) {
        Invariant.check(from < to, "an empty range of the input at %d", from);
        if (from == head) {
            head = to;
            return;
        }
        long end = Objects.requireNonNullElse(undecided.remove(from), from);
        Invariant.check(to <= end, "offsets %d to %d of the input are not undecided", from, to);
        if (to < end) {
            undecided.put(to, end);
        }
    }
}
