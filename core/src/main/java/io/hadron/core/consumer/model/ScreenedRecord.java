package io.hadron.core.consumer.model;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The key and the delay of a record, as far as they decide when a group may hand it out.
 *
 * @param lane the hash of the key, or {@link #NO_LANE}
 * @param dueMs wall-clock time before which the record must not be delivered; 0 = at once
 */
public record ScreenedRecord(long offset, long lane, long dueMs) {
    public static final long NO_LANE = 0;

    /**
     * Returns the lane of a key: its 64-bit FNV-1a hash. Lanes are stored, so this must never
     * change.
     */
    public static long laneOf(@Nullable ByteBuffer key) {
        if (key == null) {
            return NO_LANE;
        }
        long hash = 0xcbf29ce484222325L;
        for (int at = key.position(); at < key.limit(); at++) {
            hash = (hash ^ (key.get(at) & 0xff)) * 0x100000001b3L;
        }
        return hash == NO_LANE ? 1 : hash;
    }
}
