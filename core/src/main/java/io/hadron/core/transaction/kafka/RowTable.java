package io.hadron.core.transaction.kafka;

import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.StateTable;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The rows that follow from a controller's committed log. Every replica has them. */
public final class RowTable {
    /** The key of {@link #unusedId} in the stored table. */
    private static final long UNUSED_ID = 0;

    private final long firstId;
    private final StateTable stored;
    private final Map<Long, ProducerRow> rows = new TreeMap<>();
    private final Set<Long> unstored = new TreeSet<>();
    private long unusedId;
    private long heapBytes;

    /** Creates the table of the controller whose producer ids begin at {@code firstId}. */
    public RowTable(long firstId, StateTable stored) {
        this.firstId = firstId;
        this.unusedId = firstId;
        this.stored = stored;
    }

    /** Loads one row of the stored table. */
    public void restore(long key, byte[] value) {
        if (key == UNUSED_ID) {
            unusedId = Math.max(unusedId, ByteBuffer.wrap(value).getLong());
        } else {
            RowCodec.decode(ByteBuffer.wrap(value)).rows().forEach(this::put);
        }
    }

    /** Applies a committed batch. */
    public void apply(RowChanges changes) {
        for (ProducerRow row : changes.rows()) {
            put(row);
            unstored.add(row.key());
        }
        for (long key : changes.forgotten()) {
            ProducerRow gone = rows.remove(key);
            heapBytes -= gone == null ? 0 : gone.heapBytes();
            unstored.add(key);
        }
    }

    private void put(ProducerRow row) {
        ProducerRow before = rows.put(row.key(), row);
        Invariant.check(
                !row.isOpen() || !row.isEnding(), "producer %d has two transactions", row.key());
        Invariant.check(
                before == null || before.next().number() <= row.next().number(),
                "the number of producer %d went back",
                row.key());
        heapBytes += row.heapBytes() - (before == null ? 0 : before.heapBytes());
        unusedId = Math.max(unusedId, row.producer().id() + 1);
    }

    /** Writes the changes since the last call. */
    public void store() {
        if (unstored.isEmpty()) {
            return;
        }
        stored.put(UNUSED_ID, ByteBuffer.allocate(Long.BYTES).putLong(unusedId).array());
        for (long key : unstored) {
            ProducerRow row = rows.get(key);
            if (row == null) {
                stored.delete(key);
            } else {
                stored.put(key, RowCodec.encode(new RowChanges(List.of(row), List.of())));
            }
        }
        unstored.clear();
    }

    public Collection<ProducerRow> rows() {
        return Collections.unmodifiableCollection(rows.values());
    }

    public long heapBytes() {
        return heapBytes;
    }

    @Nullable ProducerRow get(long key) {
        return rows.get(key);
    }

    long firstId() {
        return firstId;
    }

    /** No client has got this producer id, or a higher one. */
    long unusedId() {
        return unusedId;
    }
}
