package io.hadron.core.partition;

import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.PagedBits;
import io.hadron.core.machine.StateTable;
import io.hadron.core.model.KafkaMarker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The fate of the transactional batches in one replica of a partition.
 *
 * <p>An intent is <i>open</i> from its append until a committed marker names it. An open intent is
 * <i>undecided</i> until the leader hears that a commit names it. A drop has no such shortcut: a
 * deposed leader may be told to drop an intent that its successor has kept.
 */
public final class IntentTable {
    /** The key of {@link #floor()} in the table of open intents. */
    private static final long FLOOR = -1;

    /** The key of {@link #kafkaStart()} in the same table. */
    private static final long KAFKA_START = -2;

    /** Bounds a copy of the dropped offsets to 256 KiB. */
    private static final int COPIED_PAGES = 128;

    private final StateTable stored;
    private final PagedBits dropped;
    private final PagedBits markers;
    private NavigableMap<Long, Intent> open = Collections.emptyNavigableMap();
    private NavigableMap<Long, Intent> undecided = Collections.emptyNavigableMap();
    private SortedMap<Long, Set<Intent>> byTransaction = Collections.emptySortedMap();

    /** Base offsets of the ended intents that the stored table still contains. */
    private final List<Long> ended = new ArrayList<>();

    private long storedEnd;
    private long floor;
    private boolean floorChanged;
    private long kafkaStart;
    private boolean kafkaStartChanged;
    private @Nullable Tiered tiered;

    private record Tiered(long first, long paddedEnd) {}

    /** A copy of the dropped offsets below {@code end}, for other threads. */
    public record Drops(long end, LongPredicate contains) {}

    /** Creates a table whose stored state covers the log below {@code storedEnd}. */
    public IntentTable(StateTable stored, PagedBits dropped, PagedBits markers, long storedEnd) {
        this.stored = stored;
        this.dropped = dropped;
        this.markers = markers;
        this.storedEnd = storedEnd;
    }

    /** Loads one row of the stored table. */
    public void restore(long key, byte[] value) {
        ByteBuffer bytes = ByteBuffer.wrap(value);
        if (key == FLOOR) {
            floor = bytes.getLong();
        } else if (key == KAFKA_START) {
            kafkaStart = bytes.getLong();
        } else {
            appended(
                    new Intent(
                            bytes.getLong(),
                            key,
                            bytes.getLong(),
                            bytes.hasRemaining() ? bytes.getShort() : 0));
        }
    }

    public void appended(Intent intent) {
        if (!(open instanceof TreeMap)) { // most partitions never need these
            open = new TreeMap<>();
            undecided = new TreeMap<>();
            byTransaction = new TreeMap<>();
        }
        Invariant.check(
                open.put(intent.from(), intent) == null, "two intents at offset %d", intent.from());
        undecided.put(intent.from(), intent);
        byTransaction.computeIfAbsent(intent.transaction(), _ -> new LinkedHashSet<>()).add(intent);
    }

    /** Removes the intents from this offset on, which were never committed. */
    public void cut(long newEnd) {
        List.copyOf(open.tailMap(newEnd).values()).forEach(this::remove);
    }

    /** Makes an intent visible that a commit names. Returns false if it was visible already. */
    public boolean show(Intent intent) {
        return !undecided.isEmpty() && undecided.remove(intent.from()) != null;
    }

    /** Applies a committed marker. Returns the intents that were undecided until now. */
    public List<Intent> marked(long offset, Marker marker) {
        markers.add(offset, offset + 1);
        List<Intent> decided = new ArrayList<>();
        marker.kept().forEach(from -> end(from, false, decided));
        marker.dropped().forEach(from -> end(from, true, decided));
        return decided;
    }

    /** Applies a committed marker of Kafka's transactions. Returns the intents that it ends. */
    public List<Intent> marked(long offset, KafkaMarker marker) {
        markers.add(offset, offset + 1);
        List<Intent> decided = new ArrayList<>();
        for (Intent intent : openOf(marker.producer().id())) {
            // A follower may have batches of the next transaction already.
            if (intent.from() < offset) {
                boolean kept = marker.commit() && intent.epoch() == marker.producer().epoch();
                end(intent.from(), !kept, decided);
            }
        }
        return decided;
    }

    /** Applies the committed control batch at this offset, which raises {@link #kafkaStart()}. */
    public void startMarked(long offset, long start) {
        markers.add(offset, offset + 1);
        kafkaStart = Math.max(kafkaStart, start);
        kafkaStartChanged = true;
    }

    /** Counts the offsets of a copied control batch as markers. */
    public void hide(long from, long to) {
        markers.add(from, to);
    }

    /** Kafka's consumers must not begin below this offset, which may lie inside a batch. */
    public long kafkaStart() {
        return kafkaStart;
    }

    private void end(long from, boolean drop, List<Intent> decided) {
        Intent intent = open.get(from);
        if (intent == null) {
            return;
        }
        if (undecided.containsKey(from)) {
            decided.add(intent);
        }
        if (drop) {
            dropped.add(from, intent.to());
        }
        if (from < storedEnd) {
            ended.add(from);
        }
        remove(intent);
    }

    private void remove(Intent intent) {
        open.remove(intent.from());
        undecided.remove(intent.from());
        byTransaction.computeIfPresent(
                intent.transaction(),
                (_, intents) -> intents.remove(intent) && intents.isEmpty() ? null : intents);
    }

    /** Forgets the offsets that retention has deleted. */
    public void trimmed(long lowMark) {
        markers.forgetBelow(lowMark);
        if (dropped.forgetBelow(lowMark) && lowMark > floor) {
            floor = lowMark;
            floorChanged = true;
        }
    }

    /**
     * Forgets offsets whose dropped batches are gaps on every replica. Their neighbors stay
     * visible.
     */
    public void purged(long end) {
        markers.forgetBelow(end);
        dropped.forgetBelow(end);
    }

    /** Writes the changes up to the end of the committed log. */
    public void store(long committedEnd) {
        for (Intent intent : open.subMap(storedEnd, committedEnd).values()) {
            stored.put(intent.from(), encode(intent));
        }
        storedEnd = committedEnd;
        ended.forEach(stored::delete);
        ended.clear();
        if (floorChanged) {
            floorChanged = false;
            stored.put(FLOOR, ByteBuffer.allocate(Long.BYTES).putLong(floor).array());
        }
        if (kafkaStartChanged) {
            kafkaStartChanged = false;
            stored.put(KAFKA_START, ByteBuffer.allocate(Long.BYTES).putLong(kafkaStart).array());
        }
        dropped.store();
        markers.store();
    }

    private static byte[] encode(Intent intent) {
        ByteBuffer row =
                ByteBuffer.allocate(2 * Long.BYTES + (intent.epoch() == 0 ? 0 : Short.BYTES))
                        .putLong(intent.transaction())
                        .putLong(intent.to());
        return (row.hasRemaining() ? row.putShort((short) intent.epoch()) : row).array();
    }

    /** Frees unused pages; see {@link PagedBits#evict}. */
    public void evict() {
        dropped.evict();
        markers.evict();
    }

    /**
     * The fate of batches below this offset is forgotten, so they must not be served. It is above
     * the low mark only if this table was copied from a replica that had trimmed further. It never
     * hides batches in the tier.
     */
    public long floor() {
        return tiered == null ? floor : Math.min(floor, tiered.first);
    }

    /** The local batches below this offset must not be served, with or without a tier. */
    public long forgottenEnd() {
        return floor;
    }

    /**
     * Notes that the tier serves the batches that this replica lacks. It has gaps for dropped ones.
     *
     * @param first the first offset that is not deleted
     * @param paddedEnd below it this table describes a log that has lost records
     */
    public void tiered(long first, long paddedEnd) {
        tiered = new Tiered(first, paddedEnd);
    }

    public void untiered() {
        tiered = null;
    }

    private long paddedEnd() {
        return tiered == null ? 0 : tiered.paddedEnd;
    }

    /** Copies the dropped offsets of a range, or of its beginning if they are many. */
    public Drops dropsBetween(long from, long to) {
        long end = Math.min(to, dropped.endOfPages(from, COPIED_PAGES));
        return new Drops(end, dropped.copy(from, end));
    }

    /** Returns the undecided intent that contains the offset, or else the next one, or null. */
    public @Nullable Intent undecidedFrom(long offset) {
        if (undecided.isEmpty()) {
            return null;
        }
        Map.Entry<Long, Intent> found = undecided.floorEntry(offset);
        if (found == null || found.getValue().to() <= offset) {
            found = undecided.higherEntry(offset);
        }
        return found == null ? null : found.getValue();
    }

    /** Returns the undecided intent that contains the offset, or null. */
    public @Nullable Intent undecidedAt(long offset) {
        Intent next = undecidedFrom(offset);
        return next != null && next.from() <= offset ? next : null;
    }

    /** Returns the first undecided offset from this one on, or {@link Long#MAX_VALUE}. */
    public long decidedEnd(long from) {
        Intent next = undecidedFrom(from);
        return next == null ? Long.MAX_VALUE : Math.max(from, next.from());
    }

    public boolean isDropped(long offset) {
        return offset < floor() || (offset >= paddedEnd() && dropped.contains(offset));
    }

    /** Counts the markers and the dropped records from this offset on. */
    public long hiddenFrom(long offset) {
        return dropped.countFrom(offset) + markers.countFrom(offset);
    }

    /**
     * Returns the first offset from this one on that holds neither a marker nor a dropped record.
     */
    public long nextUnhidden(long offset) {
        if (offset < paddedEnd()) {
            return offset;
        }
        long at = markers.nextAbsent(offset);
        while (dropped.contains(at)) {
            at = markers.nextAbsent(dropped.nextAbsent(at));
        }
        return at;
    }

    /** The open intents in log order. */
    public SortedMap<Long, Intent> open() {
        return Collections.unmodifiableSortedMap(open);
    }

    public List<Intent> openOf(long transaction) {
        return List.copyOf(byTransaction.getOrDefault(transaction, Collections.emptySet()));
    }

    /** Returns the oldest open intent of a transaction, or null. */
    public @Nullable Intent firstOf(long transaction) {
        Set<Intent> intents = byTransaction.get(transaction);
        return intents == null ? null : intents.iterator().next();
    }

    /** The transactions that have open intents. */
    public Set<Long> transactions() {
        return Collections.unmodifiableSet(byTransaction.keySet());
    }
}
