package io.hadron.storage.rocksdb;

import java.nio.ByteBuffer;

/**
 * The batches of a log in a payload file. The rows are stored beside the low marks, and written
 * together with the pointers. They show without reading the file when all its batches are deleted.
 *
 * <p>Key: -1 (8 bytes; low marks have a control group there, which is not negative), file, control
 * group. Value: first offset, last offset, bytes, end of the file.
 *
 * @param first base offset of the log's first batch in the file; batches in other files may lie
 *     between the first and the last
 * @param bytes total size of these batches, without the replaced ones
 * @param end position in the file after the last of these batches
 */
record PayloadRow(long file, long group, long first, long last, long bytes, long end) {
    static final int KEY_BYTES = 24;

    private static final int VALUE_BYTES = 32;
    private static final long TABLE = -1;

    /** The lower bound for the keys of a file's rows. */
    static byte[] from(long file) {
        return key(file, 0);
    }

    static byte[] key(long file, long group) {
        return ByteBuffer.allocate(KEY_BYTES).putLong(TABLE).putLong(file).putLong(group).array();
    }

    static boolean isKey(byte[] key) {
        return key.length == KEY_BYTES;
    }

    byte[] key() {
        return key(file, group);
    }

    byte[] value() {
        return ByteBuffer.allocate(VALUE_BYTES)
                .putLong(first)
                .putLong(last)
                .putLong(bytes)
                .putLong(end)
                .array();
    }

    static PayloadRow of(byte[] key, byte[] value) {
        ByteBuffer k = ByteBuffer.wrap(key);
        ByteBuffer v = ByteBuffer.wrap(value);
        return new PayloadRow(
                k.getLong(8), k.getLong(16), v.getLong(), v.getLong(), v.getLong(), v.getLong());
    }

    /** Combines this row with the row of another batch. */
    PayloadRow and(PayloadRow more) {
        return new PayloadRow(
                file,
                group,
                Math.min(first, more.first),
                Math.max(last, more.last),
                bytes + more.bytes,
                Math.max(end, more.end));
    }

    PayloadRow without(long replacedBytes) {
        return new PayloadRow(file, group, first, last, bytes - replacedBytes, end);
    }

    /** Whether the log may still contain some of these batches. */
    boolean isWanted(LogTable logs) {
        StoredLog log = logs.get(group);
        return log != null && bytes > 0 && log.bounds().lowMark() <= last;
    }

    /** The estimated size of the batches that the log still contains. */
    long wantedBytes(LogTable logs) {
        StoredLog log = logs.get(group);
        if (log == null) {
            return 0;
        }
        long lowMark = log.bounds().lowMark();
        if (lowMark <= first) {
            return bytes;
        }
        return lowMark > last
                ? 0
                : (long) ((double) bytes * (last + 1 - lowMark) / (last + 1 - first));
    }

    /**
     * The key of the journal's position. It sorts after all rows and has their size, so older
     * builds skip it.
     */
    static byte[] positionKey() {
        return key(-1, -1);
    }
}
