package io.hadron.control.journal;

import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The replicated state of a {@link LogMachine}, as the journal loads, replays and stores it. Shard
 * thread only.
 */
public interface StoredMachine {
    /**
     * Estimates of the heap, in bytes.
     *
     * @param held for unfinished work
     * @param reserved for the growth and the snapshots of that work
     * @param history for finished work
     * @param pipelines the number of pipelines; each gets an equal part of the heap for history
     */
    record Heap(long held, long reserved, long history, int pipelines) {}

    /** Returns the letter in the state keys of the machine's snapshot. It never changes. */
    byte snapshotKey();

    /** Tells whether a record is of this machine. Later machines of the log are asked first. */
    boolean claims(ByteBuffer record);

    /** Replaces the state with an empty one. */
    void clear();

    /** Returns the least heap for the state of a snapshot of this size. */
    long leastHeapBytes(long snapshotBytes);

    /**
     * Replaces the state with a snapshot.
     *
     * @param onGrowth may get the heap that the state takes so far; it throws to end the loading
     */
    void restore(ByteBuffer snapshot, LongConsumer onGrowth);

    /** Applies a record that the machine {@link #claims}. */
    void replay(ByteBuffer record, long logOffset);

    /** The log has grown by a record of another machine. */
    void passed(int bytes);

    /** Returns a measure, in bytes, of the work that a replay since the last snapshot takes. */
    long weightSinceSnapshot();

    /**
     * Returns the state in chunks of about {@link io.hadron.core.machine.ByteWriter#CHUNK_BYTES}. A
     * machine other than the first returns none until it is used, so that nodes without it can read
     * the snapshot.
     *
     * @param onChunk runs after each full chunk, since a large state takes many seconds
     */
    List<byte[]> snapshot(Runnable onChunk);

    /** Returns the oldest offset of the log that the state refers to, or {@link Long#MAX_VALUE}. */
    long neededFrom();

    Heap heap();

    /** Follows {@link #clear}, with the rows of the snapshot that is loaded next. */
    default void use(Rows rows) {}

    /** Tells whether a snapshot would move much state from the heap to rows. */
    default boolean wantsCheckpoint() {
        return false;
    }

    /** Tells whether the replay must wait for that snapshot. */
    default boolean isCrowded() {
        return false;
    }

    /** Tells whether a replay may read the disk. */
    default boolean mayReadRows() {
        return false;
    }

    /** Returns the number of instances that are rows. */
    default long rowCount() {
        return 0;
    }

    /** Estimates the disk space that the rows keep in use. */
    default long rowBytes() {
        return 0;
    }

    /** Returns the size of the records that unfinished work keeps in the log. */
    default long openPayloadBytes() {
        return 0;
    }

    /** Returns the size of the records that finished work keeps in the log. */
    default long historyPayloadBytes() {
        return 0;
    }
}
