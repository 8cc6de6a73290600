package io.hadron.core.pipeline.state.input;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.rows.RowKey;
import io.hadron.core.rows.RowTable;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the segments of {@link TriggerIds} in the heap or on disk. A segment is resident until the
 * {@link TriggerIdIndex} has all its ids, so no answer depends on the place. Part of the stored
 * format.
 */
final class TriggerIdStore {
    /** The heap for a resident id, with about its part of the filter. */
    static final long ID_BYTES = Long.BYTES + 1;

    /** The heap for an id on its way into the index. */
    private static final long MOVED_BYTES = 160;

    /** The heap that lists a segment with a row. */
    private static final long ENTRY_BYTES = 64;

    /** Bounds the time that a checkpoint takes. */
    private static final int MOST_MOVED = 65_536;

    /** Fewer resident ids are searched without a filter. */
    private static final int LEAST_FILTERED = TriggerIdSegment.MOST_IDS;

    private final Rows rows;

    /** The segments that no longer change, so that snapshots need not repeat them. */
    private final RowTable closed;

    private final TriggerIdIndex index;
    private final Set<TriggerIdSegment> resident = new LinkedHashSet<>();

    /** Forgotten segments whose rows an export may still read. */
    private final List<TriggerIdSegment> retired = new ArrayList<>(0);

    private long count;
    private long residentIds;
    private long indexedIds;

    /** Has all resident ids. Null until a search needs it. */
    private @Nullable TriggerIdFilter filter;

    /**
     * The new ids for which checkpoints have not made room. Work waits only for these, and not for
     * the excess after an upgrade or with a lower budget. Not stored.
     */
    private long owed;

    TriggerIdStore(Rows rows) {
        this.rows = rows;
        this.closed = rows.table();
        this.index = new TriggerIdIndex(rows);
    }

    boolean has(long id) {
        if (residentIds < LEAST_FILTERED || filter().mayHave(id)) {
            for (TriggerIdSegment segment : resident) {
                if (!segment.staged && segment.find(id) >= 0) {
                    return true;
                }
            }
        }
        return index.has(id);
    }

    private TriggerIdFilter filter() {
        if (filter != null && !filter.isFull()) {
            return filter;
        }
        TriggerIdFilter fresh = new TriggerIdFilter(residentIds);
        for (TriggerIdSegment segment : resident) {
            for (int i = 0; i < segment.size; i++) {
                fresh.add(segment.ids[i]);
            }
        }
        filter = fresh;
        return fresh;
    }

    void add(TriggerIdSegment segment) {
        count += segment.size;
        owed += segment.size;
        indexedIds += segment.indexed;
        if (segment.isResident()) {
            resident.add(segment);
            residentIds += segment.size;
            filter = segment.size == 0 ? filter : null;
        }
    }

    /** The segment must have no row. */
    void insert(TriggerIdSegment segment, long id) {
        segment.insert(id);
        count++;
        owed++;
        residentIds++;
        if (filter != null) {
            filter.add(id);
        }
    }

    void remove(TriggerIdSegment segment) {
        count -= segment.size;
        indexedIds -= segment.indexed;
        index.remove(segment);
        if (resident.remove(segment)) {
            residentIds -= segment.size;
            // The bits of forgotten ids only cost a search, until the filter is full.
            filter = residentIds < LEAST_FILTERED ? null : filter;
        }
        if (!segment.isResident() && segment.readers > 0) {
            retired.add(segment);
        } else if (segment.row != 0) {
            closed.delete(RowKey.of(segment.row));
            segment.row = 0;
        }
    }

    /** Returns the segment, or a copy from its row if it is not resident. */
    TriggerIdSegment readable(TriggerIdSegment segment) {
        return segment.isResident()
                ? segment
                : TriggerIdSegment.read(
                        new ByteReader(ByteBuffer.wrap(closed.require(RowKey.of(segment.row)))));
    }

    /** Makes a segment resident, and deletes its rows. */
    void fetch(TriggerIdSegment segment) {
        if (segment.row != 0) {
            segment.ids = readable(segment).ids;
            remove(segment);
            add(segment);
        }
    }

    long heapBytes() {
        return ID_BYTES * residentIds + ENTRY_BYTES * closed.count();
    }

    boolean hasIndex() {
        return !index.isEmpty();
    }

    boolean hasRows() {
        return !closed.isEmpty();
    }

    boolean mayRead(@Nullable TriggerIdSegment open) {
        return hasIndex() || excess(open) > 0;
    }

    /** Returns how many ids belong in the index, and are not there. The open segment stays out. */
    private long excess(@Nullable TriggerIdSegment open) {
        long unindexed = count - indexedIds;
        long movable = unindexed - (open == null ? 0 : open.size);
        return movable == 0
                ? 0
                : Math.clamp(unindexed - rows.budget().idBytes() / ID_BYTES, 0, movable);
    }

    long dueBytes(@Nullable TriggerIdSegment open) {
        return MOVED_BYTES * excess(open);
    }

    long grownBytes(@Nullable TriggerIdSegment open) {
        return MOVED_BYTES * Math.min(owed, excess(open));
    }

    /** Counts the growth from here on. */
    void mark() {
        owed = 0;
    }

    /** Gives a closed segment its row. */
    void store(TriggerIdSegment segment) {
        if (segment.row == 0) {
            ByteWriter out = new ByteWriter();
            segment.write(out);
            segment.row = closed.end().offset() + 1;
            closed.insert(RowKey.of(segment.row), out.toBytes());
        }
    }

    /** Does the work of a checkpoint. */
    void spill(@Nullable TriggerIdSegment open) {
        retired.stream()
                .filter(segment -> segment.readers == 0)
                .forEach(segment -> closed.delete(RowKey.of(segment.row)));
        retired.removeIf(segment -> segment.readers == 0);
        long excess = excess(open);
        long left =
                Math.min(
                        excess,
                        Math.clamp(rows.budget().dueBytes() / MOVED_BYTES * 2, 1, MOST_MOVED));
        owed = Math.max(0, Math.min(owed, excess) - left);
        if (left == 0 && heapBytes() <= rows.budget().keptBytes()) {
            return;
        }
        for (TriggerIdSegment segment : List.copyOf(resident)) {
            if (!segment.equals(open)) {
                store(segment);
                left -= move(segment, left);
            }
        }
    }

    private int move(TriggerIdSegment segment, long most) {
        int moved = (int) Math.min(most, segment.size - segment.indexed);
        if (moved > 0) {
            index.add(segment, moved);
            indexedIds += moved;
            if (segment.indexed == segment.size) {
                segment.ids = TriggerIdSegment.NO_IDS;
                resident.remove(segment);
                residentIds -= segment.size;
            }
        }
        return moved;
    }

    /** Deletes all rows, without a read. No segment that has one may be used again. */
    void drop() {
        closed.drop();
        index.drop();
        retired.clear();
    }

    /** Precedes the segments in a snapshot. */
    void write(ByteWriter out) {
        closed.write(out);
        if (hasRows()) {
            index.write(out);
            ListCodec.write(out, retired, segment -> out.writeNumber(segment.row));
        }
    }

    void read(ByteReader in) {
        closed.read(in);
        if (hasRows()) {
            index.read(in);
            ListCodec.each(
                    in,
                    () -> {
                        retired.add(new TriggerIdSegment(0));
                        retired.getLast().row = in.readNumber();
                    });
        }
    }

    void writeSegment(ByteWriter out, TriggerIdSegment segment) {
        out.writeNumber(segment.row);
        if (segment.row == 0) {
            segment.write(out);
            return;
        }
        segment.writeHead(out);
        PipelineLogCodec.numbers(out, segment.size, segment.indexed);
        if (segment.indexed > 0) {
            out.writeNumber(index.place(segment));
        }
    }

    /** The caller must {@link #add} the segment. */
    TriggerIdSegment readSegment(ByteReader in) {
        long row = in.readNumber();
        if (row == 0) {
            return TriggerIdSegment.read(in);
        }
        TriggerIdSegment segment = TriggerIdSegment.readHead(in);
        segment.row = row;
        segment.size = in.readInt();
        segment.indexed = in.readInt();
        if (segment.indexed > 0) {
            index.adopt(segment, in.readInt());
        }
        if (segment.indexed < segment.size) {
            segment.ids = readable(segment).ids;
        }
        return segment;
    }
}
