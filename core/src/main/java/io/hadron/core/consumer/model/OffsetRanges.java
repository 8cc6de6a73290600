package io.hadron.core.consumer.model;

import io.hadron.core.machine.Invariant;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;

/**
 * An immutable sorted set of offsets, stored as ranges {@code [from, to)}. Adjacent ranges are
 * joined.
 */
public final class OffsetRanges {

    private static final OffsetRanges EMPTY = new OffsetRanges(new long[0], 0);

    /** from(0), to(0), from(1), to(1), ... */
    private final long[] bounds;

    private final long count;

    private OffsetRanges(long[] bounds, long count) {
        this.bounds = bounds;
        this.count = count;
    }

    public static OffsetRanges empty() {
        return EMPTY;
    }

    /** Returns the offsets from {@code from} (inclusive) to {@code to} (exclusive). */
    public static OffsetRanges of(long from, long to) {
        Invariant.check(from >= 0 && from < to, "invalid range from %d to %d", from, to);
        return new OffsetRanges(new long[] {from, to}, to - from);
    }

    public static OffsetRanges single(long offset) {
        return of(offset, offset + 1);
    }

    /** Returns the set with these {@link #bounds}. */
    public static OffsetRanges ofBounds(long... bounds) {
        Builder all = builder();
        for (int i = 0; i < bounds.length; i += 2) {
            all.add(bounds[i], bounds[i + 1]);
        }
        return all.build();
    }

    /** Joins ranges that may overlap. The map has their ends by their first offsets. */
    public static OffsetRanges covering(SortedMap<Long, Long> ranges) {
        Builder all = builder();
        long end = 0;
        for (Map.Entry<Long, Long> range : ranges.entrySet()) {
            if (range.getValue() > end) {
                all.add(Math.max(end, range.getKey()), range.getValue());
                end = range.getValue();
            }
        }
        return all.build();
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Returns the number of ranges. */
    public int size() {
        return bounds.length >> 1;
    }

    /** Returns the number of offsets. */
    public long count() {
        return count;
    }

    public boolean isEmpty() {
        return bounds.length == 0;
    }

    /** Returns the first offset of the range with this index. */
    public long from(int index) {
        return bounds[index << 1];
    }

    /** Returns the offset after the last one of the range with this index. */
    public long to(int index) {
        return bounds[(index << 1) + 1];
    }

    /** Returns the lowest offset. The set must not be empty. */
    public long first() {
        return bounds[0];
    }

    /** Returns the offset after the highest one. The set must not be empty. */
    public long end() {
        return bounds[bounds.length - 1];
    }

    public boolean contains(long offset) {
        int at = Arrays.binarySearch(bounds, offset);
        // Even positions hold the first offset of a range, odd positions its end. If the offset is
        // not in the array, it is inside a range if its insertion point is odd.
        return at >= 0 ? (at & 1) == 0 : ((-at - 1) & 1) == 1;
    }

    /** Returns from(0), to(0), from(1), to(1), ... */
    public long[] bounds() {
        return bounds.clone();
    }

    /** Returns the offsets that are in either set. */
    public OffsetRanges plus(OffsetRanges other) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        OffsetRanges all = of(0, Math.max(end(), other.end()));
        return all.minus(all.minus(this).minus(other));
    }

    /** Returns the offsets of this set that are not in the other one. */
    public OffsetRanges minus(OffsetRanges other) {
        Builder rest = builder();
        int o = 0;
        for (int i = 0; i < size(); i++) {
            long from = from(i);
            while (o < other.size() && other.to(o) <= from) {
                o++;
            }
            for (int k = o; k < other.size() && other.from(k) < to(i); k++) {
                if (other.from(k) > from) {
                    rest.add(from, other.from(k));
                }
                from = other.to(k);
            }
            if (from < to(i)) {
                rest.add(from, to(i));
            }
        }
        return rest.build();
    }

    /** Returns the offsets of this set that are below {@code end}. */
    public OffsetRanges below(long end) {
        if (isEmpty() || end() <= end) {
            return this;
        }
        Builder rest = builder();
        for (int i = 0; i < size() && from(i) < end; i++) {
            rest.add(from(i), Math.min(to(i), end));
        }
        return rest.build();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OffsetRanges that && Arrays.equals(bounds, that.bounds);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bounds);
    }

    /** Returns a text such as {@code 3, 5-9}, with both ends of each range included. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < size(); i++) {
            text.append(i == 0 ? "" : ", ").append(from(i));
            if (to(i) > from(i) + 1) {
                text.append('-').append(to(i) - 1);
            }
        }
        return text.toString();
    }

    /** Builds a set from ranges in ascending order. Not thread-safe. */
    public static final class Builder {
        private long[] bounds = new long[2];
        private int used;
        private long count;

        private Builder() {}

        /** Adds {@code [from, to)}, which must not begin before the end of the last range. */
        public Builder add(long from, long to) {
            Invariant.check(from >= 0 && from < to, "invalid range from %d to %d", from, to);
            if (used > 0) {
                long end = bounds[used - 1];
                Invariant.check(
                        from >= end,
                        "range starting at %d overlaps the previous one, which ends at %d",
                        from,
                        end);
                if (from == end) {
                    bounds[used - 1] = to;
                    count += to - from;
                    return this;
                }
            }
            if (used == bounds.length) {
                bounds = Arrays.copyOf(bounds, used * 2);
            }
            bounds[used++] = from;
            bounds[used++] = to;
            count += to - from;
            return this;
        }

        public Builder add(long offset) {
            return add(offset, offset + 1);
        }

        /** Returns the number of ranges so far, after joining. */
        public int size() {
            return used >> 1;
        }

        /** Returns the number of offsets so far. */
        public long count() {
            return count;
        }

        public boolean isEmpty() {
            return used == 0;
        }

        public OffsetRanges build() {
            return used == 0 ? EMPTY : new OffsetRanges(Arrays.copyOf(bounds, used), count);
        }
    }

    /** Returns the lowest offsets, limited to a number of offsets and of ranges. */
    public OffsetRanges lowest(long mostOffsets, int mostRanges) {
        Builder chosen = builder();
        for (int i = 0; i < Math.min(size(), mostRanges) && chosen.count() < mostOffsets; i++) {
            chosen.add(from(i), Math.min(to(i), from(i) + mostOffsets - chosen.count()));
        }
        return chosen.build();
    }
}
