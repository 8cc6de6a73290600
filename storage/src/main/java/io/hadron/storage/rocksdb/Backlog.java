package io.hadron.storage.rocksdb;

import io.hadron.storage.journal.JournalPosition;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * The commits that are in the journal, but not in the database yet. The writer hands many of them
 * to the database at once. A reader that needs one of them does so itself, so it never waits for a
 * sync. Any thread.
 */
final class Backlog implements AutoCloseable {
    static final int MOST_COMMITS = 32;
    private static final int MOST_BYTES = 256 << 10;
    private static final int SLOT_BITS = 13;

    /** The kinds of things that readers wait for. */
    private static final int LOG = 0;

    private static final int STATE = 1;
    private static final int STATE_RANGE = 2;
    private static final int STATE_KEY = 3;

    private final EngineBatch batch;
    private final Faults faults;
    private final WriteOptions unlogged = new WriteOptions().setDisableWAL(true);

    /** By hash, the last commit that changed a thing. A collision only brings a write forward. */
    private final AtomicLongArray changedBy = new AtomicLongArray(1 << SLOT_BITS);

    private final LongAdder writes = new LongAdder();

    /** The thread whose commit is not complete yet. */
    private volatile @Nullable Thread committing;

    private final LongAdder earlyWrites = new LongAdder();

    private volatile long applied;
    private volatile boolean full;
    private @Nullable JournalPosition position;
    private int commits;
    private boolean broken;

    Backlog(EngineBatch batch, Faults faults) {
        this.batch = batch;
        this.faults = faults;
    }

    /** Starts at a position that the database has already. */
    synchronized void begin(JournalPosition first) {
        position = first;
    }

    /** Adds a commit. From now on, readers see it. */
    synchronized void add(ByteBuffer changes, JournalPosition after) throws RocksDBException {
        append(
                changes,
                after,
                (kind, family, key, value) -> {
                    note(kind, family, key, after.commit());
                    batch.visit(kind, family, key, value);
                });
    }

    /** Adds and applies a commit. Until then, readers neither see it nor wait for it. */
    synchronized void applyAtOnce(ByteBuffer changes, JournalPosition after)
            throws RocksDBException {
        append(changes, after, batch);
        apply();
    }

    private void append(ByteBuffer changes, JournalPosition after, Changes.Visitor visitor)
            throws RocksDBException {
        broken = true;
        Changes.forEach(changes, visitor);
        broken = false;
        position = after;
        commits++;
        full = commits >= MOST_COMMITS || batch.bytes() >= MOST_BYTES;
    }

    private void note(byte kind, byte family, ByteBuffer key, long commit) {
        long group = key.getLong(key.position());
        if (family == Changes.LOG) {
            changedBy.set(slot(LOG, group, 0), commit);
        } else if (family == Changes.STATE) {
            changedBy.set(slot(STATE, group, 0), commit);
            int hash = key.duplicate().position(key.position() + Keys.GROUP_BYTES).hashCode();
            changedBy.set(
                    kind == Changes.DELETE_RANGE
                            ? slot(STATE_RANGE, group, 0)
                            : slot(STATE_KEY, group, hash),
                    commit);
        }
    }

    private static int slot(int kind, long group, int hash) {
        long mixed = (((long) hash << 32) + 4 * group + kind) * 0x9E3779B97F4A7C15L;
        return (int) (mixed >>> (Long.SIZE - SLOT_BITS));
    }

    /** Whether it is time for {@link #apply}. */
    boolean isFull() {
        return full;
    }

    /** Writes all commits to the database. Returns their end, or null without a journal. */
    synchronized @Nullable JournalPosition apply() throws RocksDBException {
        if (broken) {
            throw new RocksDBException("only a part of a commit has reached the backlog");
        }
        if (commits > 0 && position != null) {
            batch.put(position);
            batch.write(unlogged);
            applied = position.commit();
            commits = 0;
            full = false;
            countWrite();
        }
        return position;
    }

    void catchUpLog(long group) {
        catchUp(slot(LOG, group, 0));
    }

    void catchUpState(long group) {
        catchUp(slot(STATE, group, 0));
    }

    void catchUpState(long group, byte[] key) {
        catchUp(slot(STATE_RANGE, group, 0));
        catchUp(slot(STATE_KEY, group, ByteBuffer.wrap(key).hashCode()));
    }

    private void catchUp(int slot) {
        if (changedBy.get(slot) > applied) {
            try {
                apply();
            } catch (RocksDBException e) {
                // A reader would take this exception for damage of its log.
                faults.report("write", e);
                faults.requireNone();
            }
        }
    }

    /** Tells whether completions wait for the present thread. */
    void committing(boolean now) {
        committing = now ? Thread.currentThread() : null;
    }

    /** Counts a write to the database. */
    void countWrite() {
        writes.increment();
        if (Thread.currentThread().equals(committing)) {
            earlyWrites.increment();
        }
    }

    long writes() {
        return writes.sum();
    }

    /** The writes that delayed a completion. */
    long earlyWrites() {
        return earlyWrites.sum();
    }

    @Override
    public void close() {
        unlogged.close();
        batch.close();
    }
}
