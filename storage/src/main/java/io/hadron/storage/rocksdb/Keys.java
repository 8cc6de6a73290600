package io.hadron.storage.rocksdb;

import java.nio.ByteBuffer;

/**
 * The keys in the database. Their format must never change. All numbers are big-endian, and those
 * that decide the order are not negative, so keys sort by number.
 *
 * <ul>
 *   <li>log: control group, last offset of the batch, position, time. Position is the size of the
 *       log up to and including this batch; time is the largest timestamp so far. With the last
 *       offset instead of the base offset, a single seek finds the batch that contains an offset,
 *       and every truncation is a range of keys. With position and time in the key, sizes survive a
 *       crash, and a binary search finds offsets by time and by size without another index.
 *   <li>state: control group, then the key of the entry.
 *   <li>meta: control group; the value is the low mark, then the {@link ThinnedPart} if the log has
 *       one.
 * </ul>
 */
final class Keys {
    static final int LOG_KEY_BYTES = 32;
    static final int GROUP_BYTES = 8;

    private Keys() {}

    static byte[] group(long group) {
        return ByteBuffer.allocate(8).putLong(group).array();
    }

    /** A key for seeking the first batch that contains an offset or is later. */
    static byte[] logSeek(long group, long offset) {
        return ByteBuffer.allocate(16).putLong(group).putLong(offset).array();
    }

    static byte[] state(long group, byte[] key) {
        return ByteBuffer.allocate(GROUP_BYTES + key.length).putLong(group).put(key).array();
    }

    /**
     * The first key after all keys with a prefix. The prefix must not consist of 0xFF bytes only,
     * which holds because the ids of control groups are not negative.
     */
    static byte[] after(byte[] prefix) {
        int last = prefix.length - 1;
        while (prefix[last] == (byte) 0xFF) {
            last--;
        }
        byte[] after = java.util.Arrays.copyOf(prefix, last + 1);
        after[last]++;
        return after;
    }
}
