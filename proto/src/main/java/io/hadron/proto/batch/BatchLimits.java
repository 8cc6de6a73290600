package io.hadron.proto.batch;

/**
 * The limits of a batch. They are checked before memory is allocated.
 *
 * @param maxBatchBytes size of the batch on the wire, including its header
 * @param maxRecordBytes size of one record, uncompressed, without its length prefix
 * @param maxUncompressedBytes total size of all records after decompression
 * @param maxRecords number of records in a batch
 * @param maxHeadersPerRecord number of headers of a record
 */
public record BatchLimits(
        int maxBatchBytes,
        int maxRecordBytes,
        int maxUncompressedBytes,
        int maxRecords,
        int maxHeadersPerRecord) {

    /** The largest record size that can be configured: 100 MiB. */
    public static final int LARGEST_RECORD_BYTES = 100 * 1024 * 1024;

    /** The number of headers that nodes accept for one record. */
    public static final int MOST_HEADERS = 1_000;

    public BatchLimits {
        requirePositive(maxBatchBytes, "maxBatchBytes");
        requirePositive(maxRecordBytes, "maxRecordBytes");
        requirePositive(maxUncompressedBytes, "maxUncompressedBytes");
        requirePositive(maxRecords, "maxRecords");
        requirePositive(maxHeadersPerRecord, "maxHeadersPerRecord");
        // Keeps sums of sizes within the range of an int.
        if (maxBatchBytes > 1 << 30 || maxUncompressedBytes > 1 << 30) {
            throw new IllegalArgumentException("limits above 1 GiB are not supported");
        }
    }

    /** Returns the default limits, for records of up to 1 MiB. */
    public static BatchLimits defaults() {
        return forRecordBytes(1024 * 1024);
    }

    /** Returns limits for records of up to this size, compressed or not. */
    public static BatchLimits forRecordBytes(int maxRecordBytes) {
        if (maxRecordBytes > LARGEST_RECORD_BYTES) {
            throw new IllegalArgumentException(
                    "records above " + LARGEST_RECORD_BYTES + " bytes are not supported");
        }
        int batch = maxRecordBytes + 64 * 1024;
        int uncompressed = Math.max(batch, 16 * 1024 * 1024);
        return new BatchLimits(batch, maxRecordBytes, uncompressed, 1_000_000, 1_000);
    }

    private static void requirePositive(int value, String name) {
        if (value <= 0) {
            throw new IllegalArgumentException(name + " must be positive, is " + value);
        }
    }
}
