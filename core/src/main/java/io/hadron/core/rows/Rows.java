package io.hadron.core.rows;

import io.hadron.core.machine.Invariant;
import java.util.ArrayList;
import java.util.List;

/** The tables of one machine, from its start or its snapshot on. Not thread-safe. */
public final class Rows {
    final RowStore store;

    private final List<RowTable> changed = new ArrayList<>(0);
    private final List<Long> dropped = new ArrayList<>(0);
    private long lastNumber;
    private long restoredCount;
    private long changedBytes;
    private long takenBytes;
    private long cachedBytes;
    private boolean writing;

    public Rows(RowStore store) {
        this.store = store;
    }

    /** Returns the rows of a machine that keeps all its state in the heap. */
    public static Rows none() {
        return new Rows(new MemoryRows(RowBudget.UNLIMITED));
    }

    /** Returns an empty table. */
    public RowTable table() {
        return new RowTable(this, false);
    }

    /** Returns an empty table that always knows its {@link RowTable#first} key. */
    public RowTable queue() {
        return new RowTable(this, true);
    }

    public RowBudget budget() {
        return store.budget();
    }

    /** Estimates the heap for the changes since the last checkpoint. */
    public long changedBytes() {
        return changedBytes;
    }

    /** Returns the number of rows that the loaded snapshot accounts for. */
    public long restoredCount() {
        return restoredCount;
    }

    public long heapBytes() {
        return changedBytes + takenBytes + cachedBytes;
    }

    /** Tells whether a dropped table still takes space. */
    public boolean hasDropped() {
        return !dropped.isEmpty();
    }

    /** Tells whether changes of the last checkpoint are not written. The next one must wait. */
    public boolean isWriting() {
        return writing;
    }

    /** Takes the changes that belong to a snapshot of this moment. */
    public RowCheckpoint checkpoint() {
        Invariant.check(!writing, "a checkpoint before the last one is written");
        if (changed.isEmpty() && dropped.isEmpty()) {
            changedBytes = 0;
            return new RowCheckpoint(List.of(), List.of(), () -> {});
        }
        RowCheckpoint taken =
                new RowCheckpoint(
                        changed.stream().map(RowTable::take).toList(),
                        List.copyOf(dropped),
                        () -> {
                            writing = false;
                            takenBytes = 0;
                        });
        writing = true;
        takenBytes = changedBytes;
        changedBytes = 0;
        changed.clear();
        dropped.clear();
        return taken;
    }

    /** Reports damage, and returns the exception to throw. */
    public DamagedRowException damage(String problem) {
        DamagedRowException damage = new DamagedRowException(problem);
        store.damaged(damage);
        return damage;
    }

    long nextNumber() {
        return ++lastNumber;
    }

    /**
     * A number that no table of the snapshot has is free: its rows were deleted with that snapshot.
     */
    void restored(long number, long count) {
        restoredCount += count;
        lastNumber = Math.max(lastNumber, number);
    }

    void changed(RowTable table, boolean first, long bytes) {
        if (first) {
            changed.add(table);
        }
        changedBytes += bytes;
    }

    void cached(long bytes) {
        cachedBytes += bytes;
    }

    void dropped(RowTable table, long number) {
        changed.remove(table);
        dropped.add(number);
    }
}
