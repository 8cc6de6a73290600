package io.hadron.storage.rocksdb;

import io.hadron.storage.LogBounds;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * The bounds of a log. The writer thread changes the fields. Other threads see the bounds that it
 * publishes after each commit.
 */
final class StoredLog {
    final long group;

    private volatile LogBounds published;

    /** While true, the database may lack batches that the published bounds still include. */
    volatile boolean shrinking;

    /** The {@link #thinned} of the last commit. */
    volatile @Nullable ThinnedPart publishedThinned;

    volatile ThinnedSearch.@Nullable Measured measured;

    /** Counts each replacement before the database shows it. */
    final AtomicLong replacements = new AtomicLong();

    /** The {@link #replacements} that the published size includes. It is published last. */
    volatile long publishedReplacements;

    // The following fields belong to the writer thread.
    long lowMark;
    long end;

    /** Position (see {@link Keys}) before the batch that contains the low mark. */
    long lowPosition;

    /** Position after the last batch. */
    long endPosition;

    /** Largest timestamp in the log so far. */
    long maxTimestampMs;

    /**
     * Batches before this position are deleted from the database. The batches between it and the
     * low mark will be deleted later.
     */
    long deletedPosition;

    /** The part of these later deletions that the {@link Reclaimer} has counted. */
    long countedDead;

    /**
     * Size of the batches that were cut off or deleted with the log, until the {@link Reclaimer}
     * has counted them. A refused write may leave it too high, which only brings a compaction
     * forward.
     */
    long removedBytes;

    /** Whether {@link #lowPosition} must be found again because the low mark has moved. */
    boolean lowMoved;

    /** Whether the low mark of this log is stored in the database. */
    boolean registered;

    /** Null if the log has no replaced batches. */
    @Nullable ThinnedPart thinned;

    /** Size of the replaced batches that are not part of {@link #removedBytes} yet. */
    long replacedBytes;

    /**
     * Whether this process has lowered a {@link PayloadRow} of the log. Any thread may read this.
     */
    volatile boolean rowsLowered;

    private @Nullable ThinnedPart savedThinned;
    private final long[] saved = new long[6];
    private boolean savedLowMoved;
    private boolean savedRegistered;

    /** Number of the last write that saved the fields, so that each write saves them only once. */
    private long savedBy = -1;

    /** Number of the last commit that changed this log. */
    private long touchedBy = -1;

    StoredLog(long group) {
        this.group = group;
        this.maxTimestampMs = Long.MIN_VALUE;
        this.published = LogBounds.EMPTY;
    }

    LogBounds bounds() {
        return published;
    }

    void publish() {
        publishedThinned = thinned;
        published = new LogBounds(lowMark, end, sizeBytes());
        publishedReplacements = replacements.get();
    }

    long sizeBytes() {
        return Math.max(
                0,
                thinned == null
                        ? endPosition - lowPosition
                        : thinned.logBytes(lowPosition, endPosition));
    }

    /** The value of the log's row in the database. */
    byte[] row() {
        return thinned == null
                ? Keys.group(lowMark)
                : thinned.write(
                                ByteBuffer.allocate(Long.BYTES + ThinnedPart.BYTES)
                                        .putLong(lowMark))
                        .array();
    }

    /** Empties the log, which then begins and ends at an offset. */
    void emptyAt(long offset) {
        lowMark = offset;
        end = offset;
        thinned = null;
        lowPosition = endPosition;
    }

    /** Finds {@link #lowPosition} in the database. */
    void findLowPosition(Engine engine) throws RocksDBException {
        lowMoved = false;
        if (lowMark == end) {
            lowPosition = endPosition;
            return;
        }
        try (LogCursor cursor = LogCursor.ofPositions(engine, group, lowMark, end)) {
            findLowPosition(cursor);
        }
    }

    /** As above, for a log that is not empty, with a cursor for its positions. */
    void findLowPosition(LogCursor cursor) throws RocksDBException {
        if (!cursor.seek(lowMark)) {
            throw new RocksDBException(
                    "the batch at the low mark of control group " + group + " is missing");
        }
        lowPosition = cursor.position() - cursor.readHead();
    }

    /** Saves the fields for {@link #restore}. Returns true for the first call in a write. */
    boolean save(long write) {
        if (savedBy == write) {
            return false;
        }
        savedBy = write;
        saved[0] = lowMark;
        saved[1] = end;
        saved[2] = lowPosition;
        saved[3] = endPosition;
        saved[4] = maxTimestampMs;
        saved[5] = deletedPosition;
        savedLowMoved = lowMoved;
        savedThinned = thinned;
        savedRegistered = registered;
        return true;
    }

    void restore() {
        lowMark = saved[0];
        end = saved[1];
        lowPosition = saved[2];
        endPosition = saved[3];
        maxTimestampMs = saved[4];
        deletedPosition = saved[5];
        lowMoved = savedLowMoved;
        thinned = savedThinned;
        registered = savedRegistered;
    }

    /** Returns true for the first call in a commit. */
    boolean touch(long commit) {
        if (touchedBy == commit) {
            return false;
        }
        touchedBy = commit;
        return true;
    }
}
