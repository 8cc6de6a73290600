package io.hadron.core.rows;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The rows of a machine without a disk. */
public final class MemoryRows implements RowStore, RowWriter {
    private final NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    private final RowBudget budget;

    public MemoryRows(RowBudget budget) {
        this.budget = budget;
    }

    public List<byte[]> keys() {
        return List.copyOf(rows.keySet());
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return rows.get(key);
    }

    @Override
    public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor) {
        for (Map.Entry<byte[], byte[]> row : rows.subMap(from, to).entrySet()) {
            if (!visitor.test(row.getKey(), row.getValue())) {
                return;
            }
        }
    }

    @Override
    public RowBudget budget() {
        return budget;
    }

    @Override
    public void put(byte[] key, byte[] value) {
        rows.put(key, value);
    }

    @Override
    public void delete(byte[] key) {
        rows.remove(key);
    }

    @Override
    public void deleteRange(byte[] from, byte[] to) {
        rows.subMap(from, to).clear();
    }
}
