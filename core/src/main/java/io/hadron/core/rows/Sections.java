package io.hadron.core.rows;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The ranges of a table that have rows, with their counts. The store passes deleted keys one by
 * one, so reads stay within these ranges. Part of the snapshot.
 */
final class Sections {
    /** A section grows until it has got this many rows. */
    private static final int ROWS = 16_384;

    private static final int MOST = 2_048;

    /** Both bounds are included. */
    static final class Section {
        RowKey first;
        RowKey last;
        private long count;
        private long added;

        private Section(RowKey first, RowKey last) {
            this.first = first;
            this.last = last;
        }
    }

    private final List<Section> all = new ArrayList<>(0);
    private long count;

    long count() {
        return count;
    }

    Section first() {
        return all.getFirst();
    }

    Section last() {
        return all.getLast();
    }

    /** Returns the first section that does not end below the key, or null. */
    @Nullable Section from(RowKey key) {
        int at = position(key);
        return at < all.size() ? all.get(at) : null;
    }

    boolean covers(RowKey key) {
        Section section = from(key);
        return section != null && !key.isBelow(section.first);
    }

    private int position(RowKey key) {
        int low = 0;
        for (int high = all.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (all.get(middle).last.isBelow(key)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    void add(RowKey key) {
        int at = position(key);
        if (at == all.size() || key.isBelow(all.get(at).first)) {
            if (grows(at - 1)) {
                all.get(--at).last = key;
            } else if (grows(at)) {
                all.get(at).first = key;
            } else {
                all.add(at, new Section(key, key));
            }
        }
        all.get(at).count++;
        all.get(at).added++;
        count++;
    }

    private boolean grows(int at) {
        return at >= 0 && at < all.size() && (all.get(at).added < ROWS || all.size() >= MOST);
    }

    /** The key must be covered. */
    void remove(RowKey key) {
        int at = position(key);
        count--;
        if (--all.get(at).count == 0) {
            all.remove(at);
        }
    }

    void clear() {
        all.clear();
        count = 0;
    }

    void write(ByteWriter out) {
        out.writeNumber(all.size());
        for (Section section : all) {
            section.first.write(out);
            section.last.write(out);
            out.writeNumber(section.count);
            out.writeNumber(section.added);
        }
    }

    void read(ByteReader in) {
        for (int left = in.readCount(1); left > 0; left--) {
            Section section = new Section(RowKey.read(in), RowKey.read(in));
            section.count = in.readNumber();
            section.added = in.readNumber();
            count += section.count;
            all.add(section);
        }
    }
}
