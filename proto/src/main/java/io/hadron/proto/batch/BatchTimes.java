package io.hadron.proto.batch;

import java.nio.ByteBuffer;

/** Writes a broker's time into the header of a valid batch, in place and with a new CRC. */
public final class BatchTimes {
    private BatchTimes() {}

    /** Gives all records this timestamp: Kafka's LogAppendTime. */
    public static void setAppendTime(ByteBuffer buffer, int position, long nowMs) {
        int at = position + RecordBatchLayout.ATTRIBUTES;
        buffer.putShort(at, (short) (buffer.getShort(at) | RecordBatchLayout.LOG_APPEND_TIME_FLAG));
        setMaxTimestamp(buffer, position, nowMs);
    }

    /** Whether a timestamp says nothing about age: it is missing, or counts seconds. */
    public static boolean isUndated(long timestamp) {
        return timestamp < 0 || RecordTime.isInSeconds(timestamp);
    }

    /**
     * Lets retention count the age of an {@linkplain #isUndated undated} batch from now. Its
     * records keep their timestamps, and other batches stay as they are.
     */
    public static void markArrival(ByteBuffer buffer, int position, long nowMs) {
        BatchView batch = BatchView.of(buffer, position);
        if (isUndated(batch.maxTimestamp())
                && !batch.isLogAppendTime()
                && nowMs > batch.maxTimestamp()) {
            setMaxTimestamp(buffer, position, nowMs);
        }
    }

    /** Returns the time from which the age of the batch's first record counts. */
    public static long writtenMs(BatchView batch) {
        // A batch that Kafka has compacted may have a later base timestamp.
        return batch.isLogAppendTime() || isUndated(batch.baseTimestamp())
                ? batch.maxTimestamp()
                : Math.min(batch.baseTimestamp(), batch.maxTimestamp());
    }

    private static void setMaxTimestamp(ByteBuffer buffer, int position, long timeMs) {
        buffer.putLong(position + RecordBatchLayout.MAX_TIMESTAMP, timeMs);
        BatchView.putCrc(buffer, position, BatchView.of(buffer, position).end());
    }
}
