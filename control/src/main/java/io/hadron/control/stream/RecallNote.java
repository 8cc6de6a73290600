package io.hadron.control.stream;

import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.ids.IdRun;
import io.hadron.core.partition.ids.RecordId;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.GapBatch;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One step of a {@code LostIdRecall}, which travels in a gap. The recall covers the offsets from
 * {@code start} to {@code end}, and this step those from {@code from} to {@code next}.
 *
 * @param batches the batches of idempotent producers, by their base offsets
 */
public record RecallNote(
        long start,
        long from,
        long next,
        long end,
        List<IdRun> ids,
        SortedMap<Long, BatchInfo> batches) {
    /** Keeps a note near 160 KiB. */
    public static final int MOST_ENTRIES = 4_096;

    private static final byte FORMAT = 1;
    private static final int HEAD_BYTES = 1 + 4 * Long.BYTES + Integer.BYTES;
    private static final int RUN_BYTES = 5 * Long.BYTES;
    private static final int BATCH_BYTES = 3 * Long.BYTES + 4 * Integer.BYTES;

    public RecallNote {
        if (start < 0 || from < start || next < from || end < next) {
            throw new IllegalArgumentException(
                    "a recall from the tier has the offsets " + List.of(start, from, next, end));
        }
    }

    /** Returns a note that only says how far a recall has come. */
    public static RecallNote at(long start, long next, long end) {
        return new RecallNote(start, next, next, end, List.of(), Collections.emptySortedMap());
    }

    static @Nullable RecallNote in(BatchView batch) {
        ByteBuffer value = GapBatch.noteOf(batch);
        return value == null ? null : decode(value);
    }

    public boolean isLast() {
        return next == end;
    }

    boolean covers(long offset) {
        return start <= offset && offset < end;
    }

    public byte[] encode() {
        ByteBuffer out =
                ByteBuffer.allocate(
                        HEAD_BYTES + ids.size() * RUN_BYTES + batches.size() * BATCH_BYTES);
        out.put(FORMAT).putLong(start).putLong(from).putLong(next).putLong(end).putInt(ids.size());
        for (IdRun run : ids) {
            out.putLong(run.first().high()).putLong(run.first().low());
            out.putLong(run.offset()).putLong(run.count()).putLong(run.timestampMs());
        }
        batches.forEach((offset, batch) -> {
            out.putLong(offset).putInt(batch.count()).putInt(batch.sizeBytes());
            out.putLong(batch.maxTimestampMs()).putLong(batch.producerId());
            out.putInt(batch.producerEpoch()).putInt(batch.baseSequence());
        });
        return out.array();
    }

    /**
     * Parses the encoded form.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static RecallNote decode(ByteBuffer in) {
        try {
            if (in.get() != FORMAT) {
                throw new IllegalArgumentException("a recall from the tier has an unknown format");
            }
            var note =
                    new RecallNote(
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            new ArrayList<>(),
                            new TreeMap<>());
            for (int runs = in.getInt(); runs > 0; runs--) {
                RecordId first = new RecordId(in.getLong(), in.getLong());
                note.ids.add(new IdRun(first, in.getLong(), in.getLong(), in.getLong()));
            }
            while (in.hasRemaining()) {
                note.batches.put(
                        in.getLong(),
                        BatchInfo.idempotent(
                                in.getInt(),
                                in.getInt(),
                                in.getLong(),
                                in.getLong(),
                                in.getInt(),
                                in.getInt()));
            }
            return note;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a recall from the tier is truncated", e);
        }
    }
}
