package io.hadron.core.pipeline.state.input;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.rows.RowKey;
import io.hadron.core.rows.RowTable;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the ids that have left the heap. Each is a row that names its segment, and counts for as
 * long as that segment does. Part of the stored format.
 *
 * <p>Single rows are never deleted. A table takes segments until it loses one, and is dropped with
 * its last. Segments expire in their order, so there are two tables as a rule.
 */
final class TriggerIdIndex {
    private final Rows rows;
    private final List<Table> tables = new ArrayList<>(0);

    private static final class Table {
        /** By id and a count from 0, since a copy may stage an id that it still has. */
        final RowTable ids;

        /** By the numbers of their rows. */
        final Map<Long, TriggerIdSegment> segments = new TreeMap<>();

        boolean closed;

        Table(RowTable ids) {
            this.ids = ids;
        }
    }

    TriggerIdIndex(Rows rows) {
        this.rows = rows;
    }

    boolean isEmpty() {
        return tables.isEmpty();
    }

    boolean has(long id) {
        for (Table table : tables) {
            byte[] value;
            for (RowKey key = new RowKey(id, 0, 0);
                    (value = table.ids.get(key)) != null;
                    key = key.next()) {
                TriggerIdSegment segment =
                        table.segments.get(new ByteReader(ByteBuffer.wrap(value)).readNumber());
                if (segment != null && !segment.staged) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Adds the next ids, at least one, of a resident segment that has a row. */
    void add(TriggerIdSegment segment, int count) {
        if (segment.indexed == 0) {
            if (tables.isEmpty() || tables.getLast().closed) {
                tables.add(new Table(rows.table()));
            }
            adopt(segment, tables.size() - 1);
        }
        RowTable table = tables.get(place(segment)).ids;
        ByteWriter out = new ByteWriter();
        out.writeNumber(segment.row);
        byte[] value = out.toBytes();
        for (int i = 0; i < count; i++) {
            RowKey key = new RowKey(segment.ids[segment.indexed++], 0, 0);
            while (table.get(key) != null) {
                key = key.next();
            }
            table.insert(key, value);
        }
    }

    /** Removes the ids of a segment, without a read. */
    void remove(TriggerIdSegment segment) {
        if (segment.indexed > 0) {
            Table table = tables.get(place(segment));
            table.segments.remove(segment.row);
            table.closed = true; // also because a later segment may get the same number
            segment.indexed = 0;
            if (table.segments.isEmpty()) {
                table.ids.drop();
                tables.remove(table);
            }
        }
    }

    /** Returns the position of the table that has ids of this segment. */
    int place(TriggerIdSegment segment) {
        int at = 0;
        while (!tables.get(at).segments.containsKey(segment.row)) {
            at++;
        }
        return at;
    }

    void adopt(TriggerIdSegment segment, int place) {
        tables.get(place).segments.put(segment.row, segment);
    }

    void drop() {
        tables.forEach(table -> table.ids.drop());
        tables.clear();
    }

    void write(ByteWriter out) {
        ListCodec.write(
                out,
                tables,
                table -> {
                    table.ids.write(out);
                    out.writeFlag(table.closed);
                });
    }

    void read(ByteReader in) {
        ListCodec.each(
                in,
                () -> {
                    Table table = new Table(rows.table());
                    table.ids.read(in);
                    table.closed = in.readFlag();
                    tables.add(table);
                });
    }
}
