package io.hadron.client;

/**
 * Memory that many readers and topic subscriptions share. Its methods are called on any thread, and
 * must not block.
 */
public interface ReadMemory {
    /** Returns the size of the largest batch that a reader keeps, in bytes. */
    int largestBatch();

    /**
     * Returns the size to which a kept batch may be decompressed. By default {@link #largestBatch}.
     */
    default int largestUnpacked(int packedBytes) {
        return largestBatch();
    }

    /** Returns false, and takes nothing, if there is no room now. */
    boolean tryTake(long bytes);

    void give(long bytes);

    /**
     * The cause of a reader's BATCH_TOO_LARGE. The reader's position in the partition is the first
     * unread offset of the batch.
     */
    final class TooLarge extends Exception {
        private static final long serialVersionUID = 1L;

        private final int partition;

        public TooLarge(int partition) {
            super("a batch of partition " + partition + " is too large", null, false, false);
            this.partition = partition;
        }

        public int partition() {
            return partition;
        }
    }
}
