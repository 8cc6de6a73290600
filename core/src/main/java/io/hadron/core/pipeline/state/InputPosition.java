package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The offsets of its input that a pipeline has looked at. */
public final class InputPosition {
    /** The ranges of duplicates that are kept beyond one for each open instance. */
    private static final int SPARE_RANGES = 10_000;

    /** See {@code PipelineEntry.Doubled}: the end of a range by its first offset. */
    final NavigableMap<Long, Long> duplicates = new TreeMap<>();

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

    public NavigableMap<Long, Long> duplicates() {
        return Collections.unmodifiableNavigableMap(duplicates);
    }

    public SortedMap<Long, Long> undecided() {
        return Collections.unmodifiableSortedMap(undecided);
    }

    public long head() {
        return head;
    }

    public long rereadFrom() {
        return rereadFrom;
    }

    public long receivedTo() {
        return receivedTo;
    }

    /** Tells whether the record at an offset can start no instance any more. */
    boolean hasPassed(long offset) {
        SortedMap<Long, Long> earlier = undecided.headMap(offset + 1);
        return offset < head && (earlier.isEmpty() || earlier.lastEntry().getValue() <= offset);
    }

    boolean isDuplicate(long offset) {
        Map.Entry<Long, Long> range = duplicates.floorEntry(offset);
        return range != null && offset < range.getValue();
    }

    public boolean canMark(long offset, int openInstances) {
        return offset >= head
                && !isDuplicate(offset)
                && duplicates.size() < SPARE_RANGES + openInstances;
    }

    void markDuplicate(long offset) {
        duplicates.put(
                isDuplicate(offset - 1) ? duplicates.lowerKey(offset) : Long.valueOf(offset),
                offset + 1);
    }

    void forgetPassedDuplicates() {
        while (!duplicates.isEmpty() && duplicates.firstEntry().getValue() <= head) {
            duplicates.pollFirstEntry();
        }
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
