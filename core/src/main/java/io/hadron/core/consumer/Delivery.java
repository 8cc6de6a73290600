package io.hadron.core.consumer;

import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.machine.Invariant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages delivered to a member in one push. A message is live until it is settled or taken
 * back. The rank of an offset is its position among the offsets of the delivery, and the index of
 * its bit in the bit sets.
 */
final class Delivery {

    private final long number;
    private final long member;
    private final long sinceMs;
    private final long[] from;
    private final int[] attempts;

    /**
     * The rank of the first offset of each segment; the last element is the total number of
     * offsets.
     */
    private final int[] rank;

    private final long[] live;
    private int liveCount;

    /**
     * Whether the delivery counted as an attempt for all offsets at once. Otherwise it counts for
     * each offset when the application takes it.
     */
    private final boolean counted;

    /**
     * The offsets that are still in the member's buffer, so that no application has taken them.
     * Null if there are none, or if the member does not report. Durable if {@link #counted} is
     * false.
     */
    private long @Nullable [] buffered;

    /** The acked offsets, to distinguish a repeated ack from a stale one. Not durable. */
    private long @Nullable [] acked;

    /** The deadlines of the offsets, or null if the group has no ack timeout. Not durable. */
    private @Nullable Deadlines deadlines;

    Delivery(long number, long member, long sinceMs, List<AttemptRange> ranges, boolean counted) {
        this.counted = counted;
        this.number = number;
        this.member = member;
        this.sinceMs = sinceMs;
        int segments = ranges.size();
        from = new long[segments];
        attempts = new int[segments];
        rank = new int[segments + 1];
        for (int i = 0; i < segments; i++) {
            AttemptRange range = ranges.get(i);
            from[i] = range.from();
            attempts[i] = range.attempt();
            rank[i + 1] = Math.addExact(rank[i], Math.toIntExact(range.count()));
            Invariant.check(
                    i == 0 || range.from() >= end(i - 1),
                    "ranges of delivery %d overlap or are out of order at offset %d",
                    number,
                    range.from());
        }
        liveCount = rank[segments];
        Invariant.check(
                liveCount <= GroupSettings.COUNT_LIMIT,
                "delivery of %d messages is too large",
                liveCount);
        live = Bits.allSet(liveCount);
        Invariant.check(liveCount > 0, "delivery %d is empty", number);
        if (!counted) {
            buffer();
        }
    }

    boolean counted() {
        return counted;
    }

    /**
     * Marks all offsets as buffered by the member, which reports when its application takes them.
     */
    void buffer() {
        buffered = Bits.allSet(total());
    }

    /** Whether the offset with this rank is in the member's buffer. */
    boolean isBuffered(int rank) {
        return buffered != null && Bits.get(buffered, rank);
    }

    /** Whether any live offset is in the member's buffer. */
    boolean hasBuffered() {
        long[] bits = buffered;
        for (int w = 0; bits != null && w < bits.length; w++) {
            if ((bits[w] & live[w]) != 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns those of the given live offsets that are in the member's buffer. */
    OffsetRanges bufferedIn(OffsetRanges ranges) {
        return buffered == null ? OffsetRanges.empty() : in(buffered, ranges);
    }

    /** Returns the live offsets for which the delivery does not count as an attempt yet. */
    OffsetRanges uncounted() {
        if (counted || !hasBuffered()) {
            return OffsetRanges.empty();
        }
        OffsetRanges.Builder held = OffsetRanges.builder();
        visitHeld((offset, end, attempt, none) -> held.add(offset, end));
        return bufferedIn(held.build());
    }

    /**
     * Visits all live offsets, with attempts that include this delivery even if it does not count
     * yet.
     */
    void visitHeld(RunVisitor visitor) {
        for (int i = 0; i < from.length; i++) {
            int at = Bits.nextSet(live, rank[i], rank[i + 1]);
            while (at < rank[i + 1]) {
                int stop = Bits.nextClear(live, at, rank[i + 1]);
                visitor.run(offsetAt(at), offsetAt(at) + (stop - at), attempts[i], 0);
                at = Bits.nextSet(live, stop, rank[i + 1]);
            }
        }
    }

    /** Registers that the application has taken these offsets, all of which must be live. */
    void take(OffsetRanges ranges) {
        for (int r = 0; buffered != null && r < ranges.size(); r++) {
            long high = ranges.to(r);
            for (int i = segmentEndingAbove(ranges.from(r));
                    i < from.length && from[i] < high;
                    i++) {
                int a = rankOf(i, Math.max(ranges.from(r), from[i]));
                int b = rankOf(i, Math.min(high, end(i)));
                if (a < b) {
                    Bits.clear(buffered, a, b);
                }
            }
        }
    }

    long number() {
        return number;
    }

    long member() {
        return member;
    }

    long sinceMs() {
        return sinceMs;
    }

    int liveCount() {
        return liveCount;
    }

    @Nullable Deadlines deadlines() {
        return deadlines;
    }

    void deadlines(Deadlines given) {
        deadlines = given;
    }

    /** Returns the number of live offsets in {@code [low, high)}. */
    long liveIn(long low, long high) {
        long count = 0;
        for (int i = segmentEndingAbove(low); i < from.length && from[i] < high; i++) {
            count +=
                    Bits.count(
                            live,
                            rankOf(i, Math.max(low, from[i])),
                            rankOf(i, Math.min(high, end(i))));
        }
        return count;
    }

    /** Whether all these offsets are live. */
    boolean holds(OffsetRanges ranges) {
        for (int i = 0; i < ranges.size(); i++) {
            if (liveIn(ranges.from(i), ranges.to(i)) != ranges.to(i) - ranges.from(i)) {
                return false;
            }
        }
        return true;
    }

    /** Visits the live offsets in {@code [low, high)} with the attempts counted so far. */
    void visitLive(long low, long high, RunVisitor visitor) {
        for (int i = segmentEndingAbove(low); i < from.length && from[i] < high; i++) {
            int to = rankOf(i, Math.min(high, end(i)));
            int at = Bits.nextSet(live, rankOf(i, Math.max(low, from[i])), to);
            while (at < to) {
                int stop = Bits.nextClear(live, at, to);
                visitRun(i, at, stop, visitor);
                at = Bits.nextSet(live, stop, to);
            }
        }
    }

    private void visitRun(int segment, int first, int end, RunVisitor visitor) {
        long start = from[segment] - rank[segment];
        int at = first;
        while (at < end) {
            boolean open = !counted && isBuffered(at);
            int stop =
                    counted || buffered == null
                            ? end
                            : open
                                    ? Bits.nextClear(buffered, at, end)
                                    : Bits.nextSet(buffered, at, end);
            visitor.run(start + at, start + stop, attempts[segment] - (open ? 1 : 0), 0);
            at = stop;
        }
    }

    void visitLive(RunVisitor visitor) {
        visitLive(from[0], end(from.length - 1), visitor);
    }

    /** Removes the offsets {@code [low, high)} from the delivery. All of them must be live. */
    void clear(long low, long high) {
        long cleared = 0;
        for (int i = segmentEndingAbove(low); i < from.length && from[i] < high; i++) {
            int a = rankOf(i, Math.max(low, from[i]));
            int b = rankOf(i, Math.min(high, end(i)));
            Invariant.check(
                    Bits.count(live, a, b) == b - a,
                    "offsets from %d to %d are not all live",
                    low,
                    high);
            Bits.clear(live, a, b);
            cleared += b - a;
        }
        Invariant.check(
                cleared == high - low,
                "offsets from %d to %d are not all in this delivery",
                low,
                high);
        liveCount -= (int) cleared;
    }

    /** Remembers that {@code [low, high)} was acked. The offsets must all be in the delivery. */
    void rememberAcked(long low, long high) {
        if (acked == null) {
            acked = new long[live.length];
        }
        for (int i = segmentEndingAbove(low); i < from.length && from[i] < high; i++) {
            Bits.set(acked, rankOf(i, Math.max(low, from[i])), rankOf(i, Math.min(high, end(i))));
        }
    }

    /** Returns those of the given offsets that were acked in this delivery. */
    OffsetRanges ackedIn(OffsetRanges ranges) {
        return acked == null ? OffsetRanges.empty() : in(acked, ranges);
    }

    private OffsetRanges in(long[] bits, OffsetRanges ranges) {
        OffsetRanges.Builder found = OffsetRanges.builder();
        for (int r = 0; r < ranges.size(); r++) {
            long high = ranges.to(r);
            for (int i = segmentEndingAbove(ranges.from(r));
                    i < from.length && from[i] < high;
                    i++) {
                int to = rankOf(i, Math.min(high, end(i)));
                int at = Bits.nextSet(bits, rankOf(i, Math.max(ranges.from(r), from[i])), to);
                while (at < to) {
                    int stop = Bits.nextClear(bits, at, to);
                    found.add(offsetAt(at), offsetAt(at) + (stop - at));
                    at = Bits.nextSet(bits, stop, to);
                }
            }
        }
        return found.build();
    }

    boolean isLive(long offset) {
        int at = rankOf(offset);
        return at >= 0 && Bits.get(live, at);
    }

    /**
     * Returns the attempt number of the offset, including this delivery even if it does not count
     * yet.
     */
    int attempt(long offset) {
        return attempts[segmentEndingAbove(offset)];
    }

    /** Returns the lowest live offset. There must be one. */
    long firstLive() {
        int at = Bits.nextSet(live, 0, total());
        Invariant.check(at < total(), "delivery %d has no live offsets", number);
        return offsetAt(at);
    }

    /** Returns the lowest offset, whether it is live or not. */
    long first() {
        return from[0];
    }

    int total() {
        return rank[from.length];
    }

    long[] liveBits() {
        return live;
    }

    long offsetAt(int position) {
        int found = Arrays.binarySearch(rank, position);
        int segment = found >= 0 ? found : -found - 2;
        return from[segment] + (position - rank[segment]);
    }

    /** Returns the rank of an offset, or -1 if it is not in the delivery. */
    int rankOf(long offset) {
        int i = segmentEndingAbove(offset);
        return i < from.length && offset >= from[i] ? rankOf(i, offset) : -1;
    }

    private int rankOf(int segment, long offset) {
        return rank[segment] + (int) (offset - from[segment]);
    }

    private long end(int segment) {
        return from[segment] + (rank[segment + 1] - rank[segment]);
    }

    /** Returns the first segment that ends above an offset. */
    private int segmentEndingAbove(long offset) {
        if (from.length == 1) {
            return end(0) > offset ? 0 : 1;
        }
        int found = Arrays.binarySearch(from, offset);
        if (found >= 0) {
            return found;
        }
        int before = -found - 2;
        return before >= 0 && end(before) > offset ? before : before + 1;
    }
}
