package io.hadron.control.log;

import io.hadron.core.replication.PushWindow;

/**
 * Sizes of messages and stored data of replicas.
 *
 * @param window limits for entries that a follower has not acknowledged yet
 * @param messageBytes approximate size of the entries in one message
 * @param statePartBytes approximate size of one part of a copied state
 * @param snapshotBytes minimum growth of a consumer controller's log between snapshots
 * @param heapBytes heap size of this process; a state larger than half of it is refused
 */
public record LogSizes(
        PushWindow window,
        int messageBytes,
        int statePartBytes,
        long snapshotBytes,
        long heapBytes) {

    private static final int MIB = 1 << 20;

    /** The soak reduces this value. */
    private static final long SNAPSHOT_BYTES = Long.getLong("hadron.dev.snapshot-bytes", MIB);

    /** The default sizes for a process with this heap. */
    public static LogSizes ofHeap(long heapBytes) {
        return new LogSizes(PushWindow.DEFAULT, MIB, MIB, SNAPSHOT_BYTES, heapBytes);
    }
}
