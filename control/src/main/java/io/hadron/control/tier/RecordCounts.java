package io.hadron.control.tier;

import io.hadron.core.tier.Extent;
import io.hadron.core.tier.TierSettings;
import io.hadron.proto.batch.BatchView;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * The running totals of records at some offsets, for scrapes, which never wait. Moving readers are
 * covered by the pieces that they have read, and resting ones by one lookup each. Thread-safe.
 */
final class RecordCounts {
    private static final long TABLE_BYTES = 4 << 20;
    private static final int MOST_LOOKUPS = 16_384;

    /** A failed lookup is repeated after this many of a reader's waits. */
    private static final int RETRY_WAITS = 15;

    /** A lookup that no scrape has used for this many waits may make room for another. */
    private static final int UNUSED_WAITS = 300;

    private final ReadLoop loop;
    private final long waitMs;

    /**
     * By the end of a piece: pairs of an offset and the total there. Between two pairs, the offsets
     * without a record come first.
     */
    private final Recent<Place, long[]> tables =
            new Recent<>(TABLE_BYTES, table -> 256 + 8L * table.length);

    private final TreeSet<Place> ends =
            new TreeSet<>(Comparator.comparing(Place::folder).thenComparingLong(Place::offset));
    private final LinkedHashMap<Place, Lookup> lookups = new LinkedHashMap<>(16, 0.75f, true);

    private record Place(String folder, long offset) {}

    private static final class Lookup {
        OptionalLong total = OptionalLong.empty();
        long dueMs = Long.MIN_VALUE;
        long usedMs;
    }

    RecordCounts(ReadLoop loop, TierSettings settings) {
        this.loop = loop;
        this.waitMs = settings.times().waitMs();
    }

    /** Returns the total at an offset within some batches, if their summary tells it. */
    static OptionalLong within(Extent extent, long before, long offset) {
        if (offset == extent.base() || extent.records() == 0) {
            return OptionalLong.of(before);
        }
        return offset > extent.base() && extent.records() == extent.end() - extent.base()
                ? OptionalLong.of(before + offset - extent.base())
                : OptionalLong.empty();
    }

    /**
     * Notes where a piece has records. The share of a thinned batch is estimated, as in the local
     * log.
     */
    void learn(String folder, Extent piece, long before, ByteBuffer bytes) {
        Place end = new Place(folder, piece.end());
        synchronized (this) {
            if (tables.get(end) != null) {
                return;
            }
        }
        LongStream.Builder pairs = LongStream.builder();
        BatchView batch = BatchView.of(bytes, 0);
        long total = before;
        do {
            if (batch.position() == 0 || batch.isControl() || batch.isThinned()) {
                pairs.add(batch.baseOffset()).add(total);
            }
            total += batch.isControl() ? 0 : batch.recordCount();
        } while (PieceBatches.advance(batch, bytes));
        long[] table = pairs.add(piece.end()).add(total).build().toArray();
        synchronized (this) {
            ends.add(end);
            tables.put(end, table).forEach(ends::remove);
        }
    }

    synchronized OptionalLong before(String folder, long offset) {
        Place place = new Place(folder, offset);
        Lookup lookup = lookups.get(place);
        if (lookup != null) {
            lookup.usedMs = loop.nowMs();
            if (lookup.total.isPresent()) {
                return lookup.total;
            }
        }
        Place end = ends.ceiling(place);
        long[] table = end != null && end.folder().equals(folder) ? tables.get(end) : null;
        if (table == null || offset < table[0]) {
            return OptionalLong.empty();
        }
        int pair = 2;
        while (table[pair] < offset) {
            pair += 2;
        }
        return OptionalLong.of(Math.max(table[pair - 1], table[pair + 1] - (table[pair] - offset)));
    }

    /**
     * Whether to look an offset up now. Never evicts a total in use, which the next scrape would
     * fetch again.
     */
    synchronized boolean beginLookup(String folder, long offset) {
        Place place = new Place(folder, offset);
        long nowMs = loop.nowMs();
        if (!lookups.containsKey(place) && lookups.size() >= MOST_LOOKUPS) {
            if (nowMs - lookups.firstEntry().getValue().usedMs < UNUSED_WAITS * waitMs) {
                return false;
            }
            lookups.pollFirstEntry();
        }
        Lookup lookup = lookups.computeIfAbsent(place, _ -> new Lookup());
        lookup.usedMs = nowMs;
        if (nowMs < lookup.dueMs) {
            return false;
        }
        lookup.dueMs = Long.MAX_VALUE;
        return true;
    }

    synchronized void endLookup(String folder, long offset, TierAnswer<Long> answer) {
        Lookup lookup = lookups.get(new Place(folder, offset));
        if (lookup == null) {
            return;
        }
        if (answer instanceof TierAnswer.Found<Long>(Long total)) {
            lookup.total = OptionalLong.of(total);
        } else {
            lookup.dueMs = loop.nowMs() + RETRY_WAITS * waitMs;
        }
    }
}
