package io.hadron.control.journal;

import io.hadron.control.log.LogSizes;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.HeapAccount;
import io.hadron.core.rows.DamagedRowException;
import io.hadron.core.rows.RowBudget;
import io.hadron.core.rows.RowStore;
import io.hadron.core.rows.RowWriter;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the rows of a log's machines to the store. Shard thread only.
 *
 * @param snapshotBytes the size of the last snapshot
 */
record LogRows(
        ReplicaLog log,
        HeapAccount heap,
        LongSupplier snapshotBytes,
        Consumer<DamagedRowException> onDamage)
        implements RowStore, RowWriter {
    /** Checkpoints are due when they would free this part of the heap, over all pipelines. */
    private static final int HEAP_SHARE = 32;

    /** The largest step of a migration, in multiples of the least log between two snapshots. */
    private static final int MOST_STEP = 64;

    /** The part of the heap for the ids of triggers, over all pipelines. */
    private static final int ID_SHARE = 16;

    /**
     * Bounds the resident ids in the same unit: each trigger searches them, and each new replica
     * loads them, whatever its heap.
     */
    private static final int MOST_IDS = 16;

    @Override
    public RowBudget budget() {
        return budget(log.sizes(), heap, snapshotBytes.getAsLong());
    }

    /**
     * A restart repeats the changes since the last checkpoints, so the pipelines of a node share
     * one budget. A large snapshot raises it, since each checkpoint writes one.
     */
    static RowBudget budget(LogSizes sizes, HeapAccount heap, long snapshotBytes) {
        long unit = sizes.snapshotBytes();
        long all = sizes.heapBytes() / HEAP_SHARE;
        long most = Math.max(unit / 32, Math.clamp(snapshotBytes / 2, heap.part(all), all));
        long share = Math.min(most, heap.part(2 * unit));
        long due = Math.clamp(Math.max(unit / 8, snapshotBytes), share, most);
        return new RowBudget(
                share / 4,
                due,
                Math.min(2 * most, MOST_STEP * unit),
                Math.min(heap.part(sizes.heapBytes() / ID_SHARE), MOST_IDS * unit));
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        log.shard().progressed(); // one event may go to very many instances
        return log.rows().get(key);
    }

    @Override
    public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor) {
        log.rows().forEach(from, to, visitor::test);
    }

    @Override
    public void damaged(DamagedRowException damage) {
        onDamage.accept(damage);
    }

    @Override
    public void put(byte[] key, byte[] value) {
        log.rows().put(key, value);
    }

    @Override
    public void delete(byte[] key) {
        log.rows().delete(key);
    }

    @Override
    public void deleteRange(byte[] from, byte[] to) {
        log.rows().deleteRange(from, to);
    }
}
