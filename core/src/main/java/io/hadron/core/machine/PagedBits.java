package io.hadron.core.machine;

import java.util.BitSet;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A set of non-negative numbers that may be larger than memory. It is stored as bitmaps of 16,384
 * numbers. Only recently used pages stay in memory; of the others only the count does.
 */
public final class PagedBits {
    private static final int SHIFT = 14;
    private static final int SIZE = 1 << SHIFT;

    private static final class Page {
        private @Nullable BitSet bits;
        private int count;
        private boolean used;
    }

    private final StateTable table;

    // The sets of most partitions stay empty, so both are allocated with the first page.
    private NavigableMap<Long, Page> pages = Collections.emptyNavigableMap();
    private Set<Long> changed = Collections.emptySet();

    public PagedBits(StateTable table) {
        this.table = table;
    }

    /**
     * Registers a stored page.
     *
     * @param readable whether the table returns the page already; otherwise it stays in memory
     */
    public void restore(long key, byte[] value, boolean readable) {
        BitSet bits = BitSet.valueOf(value);
        Page page = new Page();
        page.count = bits.cardinality();
        page.bits = readable ? null : bits;
        allocate();
        pages.put(key, page);
    }

    /** Adds the numbers from {@code from} up to, but not including, {@code to}. */
    public void add(long from, long to) {
        allocate();
        for (long key = from >> SHIFT; key <= (to - 1) >> SHIFT; key++) {
            Page page = pages.computeIfAbsent(key, _ -> new Page());
            BitSet bits = bits(key, page);
            for (int at = within(key, from); at < within(key, to); at++) {
                page.count += bits.get(at) ? 0 : 1;
                bits.set(at);
            }
            changed.add(key);
        }
    }

    public boolean contains(long number) {
        long key = number >> SHIFT;
        Page page = pages.get(key);
        return page != null && bits(key, page).get(within(key, number));
    }

    /**
     * Returns a test for the stored numbers that any one thread may use. It keeps the last page
     * that it read.
     */
    public static LongPredicate stored(LongFunction<byte @Nullable []> pages) {
        return new LongPredicate() {
            private long key = -1;
            private BitSet bits = new BitSet();

            @Override
            public boolean test(long number) {
                if (key != number >> SHIFT) {
                    key = number >> SHIFT;
                    byte[] page = pages.apply(key);
                    bits = page == null ? new BitSet() : BitSet.valueOf(page);
                }
                return bits.get(within(key, number));
            }
        };
    }

    /**
     * Returns the number up to which a {@link #copy} from {@code from} on takes this many pages at
     * most.
     */
    public long endOfPages(long from, int count) {
        return pages.tailMap(from >> SHIFT).keySet().stream()
                .skip(count)
                .findFirst()
                .map(key -> key << SHIFT)
                .orElse(Long.MAX_VALUE);
    }

    /** Returns a test for the present numbers in {@code [from, to)}, which any thread may use. */
    public LongPredicate copy(long from, long to) {
        SortedMap<Long, BitSet> copies = new TreeMap<>();
        pages.subMap(from >> SHIFT, (to >> SHIFT) + 1)
                .forEach((key, page) -> copies.put(key, (BitSet) bits(key, page).clone()));
        return number -> {
            BitSet bits = copies.get(number >> SHIFT);
            return bits != null && bits.get(within(number >> SHIFT, number));
        };
    }

    /** Returns the lowest number from {@code from} on that is not in the set. */
    public long nextAbsent(long from) {
        long at = from;
        Page page;
        while ((page = pages.get(at >> SHIFT)) != null) {
            long key = at >> SHIFT;
            int clear = page.count == SIZE ? SIZE : bits(key, page).nextClearBit(within(key, at));
            at = (key << SHIFT) + clear;
            if (clear < SIZE) {
                break;
            }
        }
        return at;
    }

    /** Counts the numbers from {@code from} on. */
    public long countFrom(long from) {
        long key = from >> SHIFT;
        Page first = pages.get(key);
        long count =
                first == null ? 0 : bits(key, first).get(within(key, from), SIZE).cardinality();
        for (Page page : pages.tailMap(key, false).values()) {
            count += page.count;
        }
        return count;
    }

    /** Removes the pages that lie wholly below the number. Returns whether there were any. */
    public boolean forgetBelow(long number) {
        SortedMap<Long, Page> below = pages.headMap(number >> SHIFT);
        if (below.isEmpty()) {
            return false;
        }
        changed.addAll(below.keySet());
        below.clear();
        return true;
    }

    /** Writes the changed pages to the table. */
    public void store() {
        for (long key : changed) {
            Page page = pages.get(key);
            if (page == null) {
                table.delete(key);
            } else {
                table.put(key, bits(key, page).toByteArray());
            }
        }
        changed.clear();
    }

    /**
     * Frees the pages that were not used since the last call. All earlier writes must be readable.
     */
    public void evict() {
        pages.forEach((key, page) -> {
            if (!page.used && !changed.contains(key)) {
                page.bits = null;
            }
            page.used = false;
        });
    }

    private void allocate() {
        if (!(pages instanceof TreeMap)) {
            pages = new TreeMap<>();
            changed = new TreeSet<>();
        }
    }

    private BitSet bits(long key, Page page) {
        BitSet bits = page.bits;
        if (bits == null) {
            byte[] stored = page.count == 0 ? null : table.get(key);
            bits = stored == null ? new BitSet() : BitSet.valueOf(stored);
            Invariant.check(
                    bits.cardinality() == page.count,
                    "stored page %d does not have %d bits",
                    key,
                    page.count);
            page.bits = bits;
        }
        page.used = true;
        return bits;
    }

    private static int within(long key, long number) {
        return Math.clamp(number - (key << SHIFT), 0, SIZE);
    }
}
