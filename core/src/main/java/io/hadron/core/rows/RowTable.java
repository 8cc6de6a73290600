package io.hadron.core.rows;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.Invariant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A sorted table. Its unwritten changes hide the stored rows, so every answer is the same before,
 * during and after a write. Methods that read may throw {@link DamagedRowException}.
 */
public final class RowTable {
    /** The value of a row of an index. */
    public static final byte[] NO_VALUE = {};

    /** The heap for a row without its value, including its way to the store. */
    private static final int ROW_BYTES = 160;

    // The limits of one read.
    private static final int WINDOW_ROWS = 32;
    private static final int WINDOW_BYTES = 16 << 10;

    private final Rows rows;
    private final boolean queue;
    private final Sections sections = new Sections();

    /** 0 until the first change. */
    private long number;

    // The changes since the last checkpoint, and those of a checkpoint that is not written.
    private NavigableMap<RowKey, Optional<byte[]>> changed = new TreeMap<>();
    private NavigableMap<RowKey, Optional<byte[]>> taken = Collections.emptyNavigableMap();

    // All rows of the range that was read last.
    private final NavigableMap<RowKey, byte[]> window = new TreeMap<>();
    private RowKey windowFrom = RowKey.END;
    private RowKey windowTo = RowKey.END;
    private long windowBytes;

    RowTable(Rows rows, boolean queue) {
        this.rows = rows;
        this.queue = queue;
    }

    public long count() {
        return sections.count();
    }

    public boolean isEmpty() {
        return count() == 0;
    }

    /** Returns the lowest key of a {@link Rows#queue} that is not empty, without a read. */
    public RowKey first() {
        Invariant.check(queue, "the table is no queue");
        return sections.first().first;
    }

    /** Returns a key above all rows, without a read. */
    public RowKey end() {
        return isEmpty() ? RowKey.of(0) : sections.last().last.next();
    }

    public byte @Nullable [] get(RowKey key) {
        if (!sections.covers(key)) {
            return null;
        }
        if (isInWindow(key)) {
            return window.get(key);
        }
        Optional<byte[]> change = changed.getOrDefault(key, taken.get(key));
        if (change != null) {
            return change.orElse(null);
        }
        byte[] stored = RowBytes.key(number, key);
        byte[] value = rows.store.get(stored);
        return value == null ? null : checked(stored, value);
    }

    /** Returns the value of a row that must exist. */
    public byte[] require(RowKey key) {
        byte[] value = get(key);
        if (value == null) {
            throw missing(key);
        }
        return value;
    }

    /** Returns the lowest key from one key up to, but without, another; or null. */
    public @Nullable RowKey ceiling(RowKey from, RowKey to) {
        Sections.Section section;
        for (RowKey next = from; (section = sections.from(next)) != null; next = windowTo) {
            RowKey start = next.isBelow(section.first) ? section.first : next;
            if (!start.isBelow(to)) {
                break;
            }
            if (!isInWindow(start)) {
                fill(start, section.last.isBelow(to) ? section.last.next() : to);
            }
            RowKey found = window.ceilingKey(start);
            if (found != null) {
                return found.isBelow(to) ? found : null;
            }
        }
        return null;
    }

    private boolean isInWindow(RowKey key) {
        return !key.isBelow(windowFrom) && key.isBelow(windowTo);
    }

    private void fill(RowKey from, RowKey to) {
        closeWindow();
        List<Map.Entry<byte[], byte[]>> found = new ArrayList<>();
        rows.store.scan(
                RowBytes.key(number, from),
                RowBytes.key(number, to),
                (key, value) -> {
                    found.add(Map.entry(key, value));
                    windowBytes += ROW_BYTES + value.length;
                    return found.size() < WINDOW_ROWS && windowBytes < WINDOW_BYTES;
                });
        rows.cached(windowBytes);
        for (Map.Entry<byte[], byte[]> row : found) {
            byte[] value = checked(row.getKey(), row.getValue());
            window.put(RowBytes.parse(row.getKey()), value);
        }
        windowFrom = from;
        windowTo =
                found.size() < WINDOW_ROWS && windowBytes < WINDOW_BYTES
                        ? to
                        : window.lastKey().next();
        overlay(taken);
        overlay(changed);
    }

    private void overlay(NavigableMap<RowKey, Optional<byte[]>> changes) {
        int added = 0;
        for (Map.Entry<RowKey, Optional<byte[]>> change :
                changes.subMap(windowFrom, windowTo).entrySet()) {
            if (change.getValue().isEmpty()) {
                window.remove(change.getKey());
            } else if (added++ < WINDOW_ROWS) {
                window.put(change.getKey(), change.getValue().get());
            } else {
                windowTo = change.getKey();
                window.tailMap(windowTo).clear();
                return;
            }
        }
    }

    private void closeWindow() {
        window.clear();
        windowFrom = RowKey.END;
        rows.cached(-windowBytes);
        windowBytes = 0;
    }

    private byte[] checked(byte[] key, byte[] stored) {
        byte[] value = RowBytes.open(key, stored);
        if (value == null) {
            throw rows.damage("a row of table " + number + " has a wrong checksum");
        }
        return value;
    }

    private DamagedRowException missing(RowKey key) {
        return rows.damage("table " + number + " lacks its row at " + key);
    }

    /** Adds a row that must be absent. The value must not change afterwards. */
    public void insert(RowKey key, byte[] value) {
        number = number == 0 ? rows.nextNumber() : number;
        sections.add(key);
        boolean first = changed.isEmpty();
        boolean replaces = changed.put(key, Optional.of(value)) != null;
        rows.changed(this, first, (replaces ? 0L : ROW_BYTES) + value.length);
        closeWindow();
    }

    /** Removes a row that must be present. */
    public void delete(RowKey key) {
        if (!sections.covers(key)) {
            throw missing(key);
        }
        boolean wasFirst = queue && key.equals(first());
        sections.remove(key);
        boolean first = changed.isEmpty();
        boolean replaces = changed.put(key, Optional.empty()) != null;
        rows.changed(this, first, replaces ? 0 : ROW_BYTES);
        window.remove(key);
        if (wasFirst && !isEmpty()) {
            Sections.Section head = sections.first();
            RowKey next = ceiling(head.first, head.last.next());
            if (next == null) {
                throw missing(head.last);
            }
            head.first = next;
        }
    }

    /** Removes all rows, without a read. */
    public void drop() {
        if (number != 0) {
            rows.dropped(this, number);
        }
        number = 0;
        sections.clear();
        changed.clear();
        written();
    }

    RowCheckpoint.Part take() {
        taken = changed;
        changed = new TreeMap<>();
        return new RowCheckpoint.Part(this, number, taken);
    }

    void written() {
        taken = Collections.emptyNavigableMap();
        closeWindow();
    }

    /** Writes the table's part of a snapshot. All empty tables have the same bytes. */
    public void write(ByteWriter out) {
        sections.write(out);
        if (!isEmpty()) {
            out.writeNumber(number);
        }
    }

    /** Restores a new table. No table of the machine may have changed yet. */
    public void read(ByteReader in) {
        sections.read(in);
        if (!isEmpty()) {
            number = in.readNumber();
            rows.restored(number, count());
        }
    }
}
