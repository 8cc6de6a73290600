package io.hadron.core.partition;

import io.hadron.core.machine.Invariant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The uncommitted batches of idempotent producers, oldest first. On a leader the producer table
 * already contains these batches, on a follower it does not.
 */
final class PendingBatches {

    private static final class Entry {
        private final BatchInfo batch;
        private final long baseOffset;
        private ProducerTable.@Nullable Applied applied;

        private Entry(BatchInfo batch, long baseOffset) {
            this.batch = batch;
            this.baseOffset = baseOffset;
        }

        private long end() {
            return baseOffset + batch.count();
        }
    }

    private final ProducerTable table;
    private final Deque<Entry> entries = new ArrayDeque<>(0);

    /** Committed changes since the last checkpoint, by producer id. */
    private Map<Long, ProducerChange> unstored = Map.of();

    PendingBatches(ProducerTable table) {
        this.table = table;
    }

    /** Adds a batch. If {@code ahead} is set, the producer table contains the batch from now on. */
    void add(BatchInfo batch, long baseOffset, boolean ahead, long nowMs) {
        Entry entry = new Entry(batch, baseOffset);
        if (ahead) {
            entry.applied = table.append(batch, baseOffset, nowMs);
        }
        entries.add(entry);
    }

    /**
     * Adds all uncommitted batches to the producer table, because this replica becomes the leader.
     */
    void runAhead(long nowMs) {
        for (Entry entry : entries) {
            Invariant.check(
                    entry.applied == null, "a follower's table contains an uncommitted batch");
            entry.applied = table.append(entry.batch, entry.baseOffset, nowMs);
        }
    }

    /** Removes all uncommitted batches from the producer table. */
    void fallBack() {
        Iterator<Entry> newestFirst = entries.descendingIterator();
        while (newestFirst.hasNext()) {
            Entry entry = newestFirst.next();
            if (entry.applied != null) {
                table.undo(entry.applied);
                entry.applied = null;
            }
        }
    }

    /**
     * Removes batches that end after the given offset, because the log was truncated there. Only
     * valid on a follower.
     */
    void cut(long newEnd) {
        Entry last;
        while ((last = entries.peekLast()) != null && last.end() > newEnd) {
            Invariant.check(last.applied == null, "log truncated on a leader");
            entries.removeLast();
        }
    }

    /** Moves all batches below the given offset to the committed state. */
    void committed(long end, long nowMs) {
        Entry first;
        while ((first = entries.peek()) != null && first.end() <= end) {
            entries.remove();
            ProducerTable.Applied applied =
                    first.applied != null
                            ? first.applied
                            : table.append(first.batch, first.baseOffset, nowMs);
            changed(new ProducerChange.Put(applied.after()));
            if (applied.evicted() != null) {
                changed(new ProducerChange.Drop(applied.evicted().producerId()));
            }
        }
    }

    void changed(ProducerChange change) {
        if (unstored.isEmpty()) {
            unstored = new LinkedHashMap<>();
        }
        unstored.put(change.producerId(), change);
    }

    int unstoredCount() {
        return unstored.size();
    }

    /** Returns the changes for a checkpoint, and frees their map: most partitions are idle. */
    List<ProducerChange> takeUnstored() {
        List<ProducerChange> changes = List.copyOf(unstored.values());
        unstored = Map.of();
        return changes;
    }

    void clear() {
        entries.clear();
        unstored = Map.of();
    }
}
