package io.hadron.outbox;

/**
 * Bounds a query in bytes. A query returns some number of rows, and the contents only of those up
 * to some size. Both numbers follow the largest row of the last batch.
 */
final class ReadWindow {
    private static final long MAX_BATCH_BYTES = 16 << 20;

    /** A row is in memory several times: in the driver, as a text, as bytes and in a batch. */
    private static final int HEAP_SHARE_OF_A_ROW = 8;

    private final int batch;
    private final long batchBytes;
    private final long maxRowBytes;
    private long largest;

    ReadWindow(int batch, long heapBytes) {
        this.batch = batch;
        this.maxRowBytes = heapBytes / HEAP_SHARE_OF_A_ROW;
        this.batchBytes = Math.min(MAX_BATCH_BYTES, maxRowBytes / 4);
    }

    /** Leaves room for rows of twice the size, so that similar rows need no second query. */
    int rows() {
        return Math.clamp(batchBytes / Math.max(1, 2 * largest), 1, batch);
    }

    long rowBytes() {
        return Math.max(largest, batchBytes / rows());
    }

    /** Returns the size of the largest row that the heap can take. */
    long maxRowBytes() {
        return maxRowBytes;
    }

    /** Prepares the next query for rows of this size. */
    void fit(long rowBytes) {
        largest = rowBytes;
    }
}
