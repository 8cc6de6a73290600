package io.hadron.control.stream;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.core.partition.PartitionMachine;
import io.hadron.storage.StoreOp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Applies the notes of a {@code LostIdRecall} to the tables of one replica. Shard thread only. */
final class RecallState {
    private static final byte[] KEY = "sr".getBytes(StandardCharsets.US_ASCII);

    /** By the ends of their gaps. */
    private final NavigableMap<Long, RecallNote> uncommitted = new TreeMap<>();

    private RecallNote committed = RecallNote.at(0, 0, 0);
    private boolean changed;

    /** Returns null if the log has never held a note. */
    static @Nullable RecallState load(StoredState state) {
        byte[] stored = state.get(KEY);
        if (stored == null) {
            return null;
        }
        RecallState recall = new RecallState();
        recall.committed = RecallNote.decode(ByteBuffer.wrap(stored));
        return recall;
    }

    RecallNote newest() {
        return uncommitted.isEmpty() ? committed : uncommitted.lastEntry().getValue();
    }

    /** Whether the packs decide on the id at this offset, whatever a marker says. */
    boolean covers(long offset) {
        return committed.covers(offset)
                || uncommitted.values().stream().anyMatch(note -> note.covers(offset));
    }

    /** Ids enter the index in the order of the log. They stay true if their note is cut off. */
    void logged(RecallNote note, long gapEnd, @Nullable IdState ids, long nowMs) {
        uncommitted.put(gapEnd, note);
        if (ids != null && note.from() < note.next()) {
            ids.index().remove(note.from(), note.end());
            note.ids().forEach(run -> ids.index().add(run, nowMs));
        }
    }

    /** Must precede the machine's own commit. Returns whether a note was committed. */
    boolean committed(long end, PartitionMachine machine, long nowMs) {
        boolean any = false;
        while (!uncommitted.isEmpty() && uncommitted.firstKey() <= end) {
            Map.Entry<Long, RecallNote> first = uncommitted.pollFirstEntry();
            RecallNote note = first.getValue();
            if (note.from() < note.next()) {
                machine.committed(first.getKey(), nowMs);
                machine.replaceBatches(note.from(), note.end(), note.batches(), nowMs);
            }
            committed = RecallNote.at(note.start(), note.next(), note.end());
            any = true;
        }
        changed |= any;
        return any;
    }

    void cut(long newEnd) {
        uncommitted.tailMap(newEnd, false).clear();
    }

    void store(ReplicaLog log) {
        if (changed) {
            changed = false;
            log.shard().write(new StoreOp.PutState(log.group(), KEY, committed.encode()));
        }
    }
}
