package io.hadron.control.tier;

import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;

/** The last step of a search by time, which is the same for the disk and the tier. */
public final class TimeInBatch {
    /** Larger batches hold few records, so starting at their first record costs little. */
    public static final int LARGEST_BATCH = 16 << 20;

    private TimeInBatch() {}

    /**
     * Returns the first offset from {@code from} on with this time or later, or the batch's end.
     */
    public static long find(BatchView batch, long from, long timeMs) {
        if (batch.isControl() || batch.maxTimestamp() < timeMs || batch.recordCount() == 0) {
            return batch.nextOffset();
        }
        // Records without a timestamp count by their arrival.
        if (batch.lastOffsetDelta() == 0
                || batch.isLogAppendTime()
                || batch.baseTimestamp() < 0
                || batch.sizeBytes() > LARGEST_BATCH) {
            return from;
        }
        try (BatchCodec codec = new BatchCodec()) {
            BatchReader records = new BatchReader(codec, Integer.MAX_VALUE);
            records.open(batch, from, Long.MAX_VALUE);
            while (records.next()) {
                if (records.record().timestamp() >= timeMs) {
                    return records.record().offset();
                }
            }
            // Key compaction has removed the records that were young enough.
            return batch.nextOffset();
        } catch (BatchFormatException damaged) {
            // A reader of this batch gets the error.
            return from;
        }
    }
}
