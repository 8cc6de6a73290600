package io.hadron.client.internal.publish;

import io.hadron.proto.wire.StreamInfo;

/**
 * The limits of a stream and its retention time.
 *
 * @param maxRecordBytes largest record
 * @param maxBatchBytes largest batch
 * @param plainBytes largest key and value, together, of a record without headers that needs no
 *     further checks
 * @param retentionMs age at which records are deleted; 0 = records are not deleted by age
 * @param held whether age spares the records that a group or a pipeline has not finished
 * @param compacted whether records need a key, and cannot be delayed
 * @param brokerTimestamps whether the time of arrival replaces the timestamps of records
 */
public record StreamLimits(
        int maxRecordBytes,
        int maxBatchBytes,
        int plainBytes,
        long retentionMs,
        boolean held,
        boolean compacted,
        boolean brokerTimestamps) {
    private static final int OVERHEAD = 128;

    /**
     * Computes the limits. Zero means that the node has no limit. If the stream allows records
     * larger than the node's largest batch, each such record is sent in a batch of its own.
     */
    public static StreamLimits of(StreamInfo stream, int maxBatchBytes, int usualBatchBytes) {
        int maxRecordBytes = stream.getMaxRecordBytes();
        int record = maxRecordBytes == 0 ? Integer.MAX_VALUE : maxRecordBytes;
        int batch = Math.max(maxBatchBytes, maxRecordBytes + OVERHEAD);
        batch = maxBatchBytes == 0 ? Integer.MAX_VALUE : batch;
        int plain = Math.min(Math.min(record, batch), usualBatchBytes) - OVERHEAD;
        return new StreamLimits(
                record,
                batch,
                Math.max(0, plain),
                stream.getRetentionMs(),
                stream.getHasHolders(),
                stream.getCompacted(),
                stream.getBrokerTimestamps());
    }

    /** Returns these limits without those of size. */
    StreamLimits unsized() {
        return new StreamLimits(
                Integer.MAX_VALUE,
                Integer.MAX_VALUE,
                plainBytes,
                retentionMs,
                held,
                compacted,
                brokerTimestamps);
    }
}
