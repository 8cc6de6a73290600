package io.hadron.control.shard;

import io.hadron.control.session.Payload;
import java.util.List;

/**
 * One record batch and its position in the log.
 *
 * @param baseOffset offset of the first record
 * @param lastOffset offset of the last record
 * @param control whether a broker wrote the batch for internal use; consumers never see it
 * @param maxTimestamp latest timestamp of the records, in milliseconds since the epoch
 * @param payload exactly the bytes of the batch
 */
public record StoredBatch(
        long baseOffset, long lastOffset, boolean control, long maxTimestamp, Payload payload) {
    public static long bytes(List<StoredBatch> batches) {
        long bytes = 0;
        for (int i = 0; i < batches.size(); i++) {
            bytes += batches.get(i).payload.size();
        }
        return bytes;
    }
}
