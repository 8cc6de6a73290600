package io.hadron.storage;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The logs and states of all control groups of a node.
 *
 * <p>A <em>log</em> is a sequence of record batches without gaps, from its low mark (inclusive) to
 * its end (exclusive). A <em>state</em> is a sorted map of byte arrays. Each control group has one
 * log and one state. Before the first write, the log begins and ends at 0 and the state is empty.
 *
 * <p>Threads: any <em>platform</em> thread may call any method at any time. Virtual threads must
 * not, because native code pins their carrier. After {@link #close()} or a fatal fault, all reads
 * and writes throw {@link StoreClosedException}.
 *
 * <p>Reads also return written data that is not durable yet. A reader that needs committed batches
 * only must pass the committed end.
 */
public interface Store extends AutoCloseable {

    /**
     * Queues a write for the writer thread. Never blocks. Writes take effect and complete in the
     * order of submission. All operations of a write become visible and durable together.
     *
     * <p>The content of the appended buffers must not change until the write completes. The store
     * does not change their positions and limits.
     *
     * @throws StoreClosedException after close or a fatal fault; the write is not queued
     */
    void submit(StoreWrite write);

    /**
     * Copies complete batches to {@code target}, from the batch that contains {@code fromOffset}
     * on, as long as they fit and end before {@code endOffset}. Checks the header, the offsets and
     * the CRC-32C of each batch.
     *
     * <p>Moves the position of {@code target} behind the copied bytes for {@link
     * ReadOutcome.Batches}, and leaves it alone for every other outcome.
     *
     * @param endOffset exclusive; a batch with this offset or a later one is not returned
     * @param target a direct buffer or a heap buffer
     */
    ReadOutcome read(long group, long fromOffset, long endOffset, ByteBuffer target);

    /**
     * Like {@link #read}, for data that no other reader will need soon. Keeps the data out of the
     * page cache, and costs less for data that is on the disk only.
     */
    default ReadOutcome readOnce(long group, long fromOffset, long endOffset, ByteBuffer target) {
        return read(group, fromOffset, endOffset, target);
    }

    /**
     * The bounds of a log. Reads memory only.
     *
     * @param group id of the control group, as in all methods here
     */
    LogBounds bounds(long group);

    /** Ids of all control groups with a log, in ascending order. */
    List<Long> groups();

    /** The value of a key in a state, or null. */
    byte @Nullable [] getState(long group, byte[] key);

    /** Visits a snapshot of a state in the order of its keys (unsigned bytes). */
    void forEachState(long group, StateVisitor visitor);

    /** Like {@link #forEachState(long, StateVisitor)}, but only for keys with the given prefix. */
    void forEachState(long group, byte[] prefix, StateVisitor visitor);

    /**
     * Like {@link #forEachState(long, StateVisitor)}, but only for a range of keys. Deleted keys in
     * the range take time until the store has compacted them, so keep it narrow.
     *
     * @param from inclusive
     * @param to exclusive
     */
    void forEachState(long group, byte[] from, byte[] to, StateVisitor visitor);

    /** Estimates the size of a state on disk. The latest writes may be missing. */
    long stateBytes(long group);

    /**
     * Finds the first batch with a record timestamp of at least {@code timestampMs}. Takes
     * logarithmic time, unless a deleted batch had a later timestamp than the remaining ones.
     *
     * @param endOffset exclusive
     * @return the batch's base offset, but at least the low mark; empty if there is no such batch
     *     before {@code endOffset}
     */
    OptionalLong offsetForTime(long group, long timestampMs, long endOffset);

    /**
     * Computes the new low mark of a log under a retention policy. Changes nothing: submit a {@link
     * StoreOp.TrimPrefix} with the result.
     *
     * @param notBeyond upper limit for the result, such as the committed end or the position of a
     *     slow reader
     * @return the base offset of the first batch to keep; the present low mark if nothing can be
     *     deleted
     */
    long retentionOffset(long group, RetentionPolicy policy, long notBeyond);

    /**
     * Returns the size of the batches from the one that holds an offset to the end of the log. It
     * may be too large where key compaction has thinned the log.
     */
    default long bytesFrom(long group, long offset) {
        LogBounds bounds = bounds(group);
        long low = 0;
        long high = bounds.sizeBytes();
        if (offset <= bounds.lowMark()) {
            return high;
        }
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (retentionOffset(group, RetentionPolicy.bySize(middle), Long.MAX_VALUE) <= offset) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** The number of submitted writes that are not complete yet. */
    default long queuedWrites() {
        return 0;
    }

    /** The number of writes that completed since the store was opened. */
    default long completedWrites() {
        return 0;
    }

    StoreIdentity identity();

    StoreHealth health();

    StoreMetrics metrics();

    /**
     * Deletes the ballast file, so that deletions and recovery can proceed on a full disk. The
     * store creates the file again when there is enough space.
     */
    void releaseReserve();

    /**
     * Completes all queued writes, makes all data durable, and leaves the mark of a clean stop.
     * Idempotent.
     */
    @Override
    void close();
}
