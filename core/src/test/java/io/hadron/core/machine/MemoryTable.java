package io.hadron.core.machine;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A table in memory that counts its reads. */
public final class MemoryTable implements StateTable {
    public final Map<Long, byte[]> rows = new TreeMap<>();
    public int reads;

    @Override
    public byte @Nullable [] get(long key) {
        reads++;
        return rows.get(key);
    }

    @Override
    public void put(long key, byte[] value) {
        rows.put(key, value);
    }

    @Override
    public void delete(long key) {
        rows.remove(key);
    }

    /** Opens the rows as pages, as a restart does. */
    public PagedBits pages() {
        PagedBits bits = new PagedBits(this);
        rows.forEach((key, value) -> bits.restore(key, value, true));
        return bits;
    }
}
