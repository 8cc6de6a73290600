package io.hadron.core.rows;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/** The rows that have changed between two snapshots. */
public final class RowCheckpoint {
    /** The changes of one table. An empty value is a deletion. */
    record Part(RowTable table, long number, NavigableMap<RowKey, Optional<byte[]>> changes) {}

    private final List<Part> parts;
    private final List<Long> dropped;
    private final Runnable onWritten;

    RowCheckpoint(List<Part> parts, List<Long> dropped, Runnable onWritten) {
        this.parts = parts;
        this.dropped = dropped;
        this.onWritten = onWritten;
    }

    /** Passes the changes on. The log must be committed up to the snapshot. */
    public void writeTo(RowWriter writer) {
        dropped.forEach(table -> writer.deleteRange(RowBytes.key(table), RowBytes.key(table + 1)));
        for (Part part : parts) {
            part.changes.forEach((row, value) -> {
                byte[] key = RowBytes.key(part.number, row);
                if (value.isPresent()) {
                    writer.put(key, RowBytes.seal(key, value.get()));
                } else {
                    writer.delete(key);
                }
            });
        }
    }

    /** Frees the changes, since the store now answers with them. */
    public void written() {
        parts.forEach(part -> part.table.written());
        onWritten.run();
    }
}
