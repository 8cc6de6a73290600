package io.hadron.core.compaction;

import io.hadron.core.machine.Invariant;
import java.nio.ByteBuffer;

/**
 * The newest offset of each key, by 128 bits of the key's hash. An open hash table in the caller's
 * memory.
 */
public final class KeyMap {
    public static final int SLOT_BYTES = 3 * Long.BYTES;

    /** Room for one key, and the empty slot that ends every search. */
    public static final int LEAST_BYTES = 2 * SLOT_BYTES;

    public static final long ABSENT = -1;

    private static final int LOW = Long.BYTES;
    private static final int OFFSET = 2 * Long.BYTES;
    private static final double FILL = 0.85;

    private final ByteBuffer table;
    private final int slots;
    private int room;

    /** Creates an empty map. The memory may have any content. */
    public KeyMap(ByteBuffer memory) {
        Invariant.check(memory.limit() >= LEAST_BYTES, "a map of %d bytes", memory.limit());
        table = memory;
        slots = memory.limit() / SLOT_BYTES;
        room = (int) (slots * FILL);
        for (int slot = 0; slot < slots; slot++) {
            table.putLong(slot * SLOT_BYTES + OFFSET, ABSENT);
        }
    }

    /** Returns a size that is enough for this many keys, or else {@code mostBytes}. */
    public static int bytesFor(long keys, int mostBytes) {
        return Math.clamp(Math.min(keys, Integer.MAX_VALUE) * LEAST_BYTES, LEAST_BYTES, mostBytes);
    }

    /** Sets the offset of a key. Returns false if the key is new and the map is full. */
    public boolean put(long high, long low, long offset) {
        int at = find(high, low);
        if (table.getLong(at + OFFSET) == ABSENT) {
            if (room == 0) {
                return false;
            }
            room--;
            table.putLong(at, high).putLong(at + LOW, low);
        }
        table.putLong(at + OFFSET, offset);
        return true;
    }

    /** Returns the offset of a key, or {@link #ABSENT}. */
    public long get(long high, long low) {
        return table.getLong(find(high, low) + OFFSET);
    }

    private int find(long high, long low) {
        for (int slot = (int) (((high >>> 32) * slots) >>> 32);
                ;
                slot = slot + 1 == slots ? 0 : slot + 1) {
            int at = slot * SLOT_BYTES;
            if (table.getLong(at + OFFSET) == ABSENT
                    || (table.getLong(at) == high && table.getLong(at + LOW) == low)) {
                return at;
            }
        }
    }
}
