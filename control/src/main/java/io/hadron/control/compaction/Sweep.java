package io.hadron.control.compaction;

import io.hadron.control.stream.StoredTables;
import io.hadron.core.compaction.CleanPart;
import io.hadron.core.compaction.PassPlan;
import io.hadron.proto.batch.BatchThinner;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordView;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;

/** Applies the keys of a pass to the batches of one step. */
final class Sweep {
    private final PassPlan plan;
    private final NewestOffsets newest;
    private final StoredTables tables;
    private final BatchThinner thinner;
    private final Replacements result;
    private final LongStream.Builder purged = LongStream.builder();
    private long records;
    private long lastTombstone;
    private long firstPurgeable = Long.MAX_VALUE;

    Sweep(
            PassPlan plan,
            NewestOffsets newest,
            StoredTables tables,
            BatchThinner thinner,
            Replacements result) {
        this.plan = plan;
        this.newest = newest;
        this.tables = tables;
        this.thinner = thinner;
        this.result = result;
    }

    void over(List<BatchView> batches) {
        for (BatchView batch : batches) {
            if (!batch.isControl()) {
                clean(batch);
            } else if (keepsControl(batch)) {
                result.keep(batch);
            } else {
                result.remove(batch);
            }
        }
        result.closeGap();
    }

    private boolean keepsControl(BatchView batch) {
        return switch (ControlBatch.typeOf(batch)) {
            case ControlBatch.GAP -> false;
            case ControlBatch.MARKER -> waitsForPurge(batch);
            case ControlBatch.KAFKA_MARKER -> waitsForPurge(batch) || tables.isLastMarker(batch);
            default -> true;
        };
    }

    private boolean waitsForPurge(BatchView marker) {
        if (marker.baseOffset() < plan.purgeEnd()) {
            return false;
        }
        firstPurgeable = Math.min(firstPurgeable, marker.baseOffset());
        return true;
    }

    private void clean(BatchView batch) {
        ByteBuffer changed =
                tables.isDropped(batch)
                        ? BatchThinner.emptied(batch)
                        : thinner.thin(batch, this::keeps);
        BatchView left = changed == null ? batch : BatchView.of(changed, 0);
        // A new replica learns the sequences of producers from the headers.
        if (left.recordCount() == 0 && !tables.names(batch)) {
            result.remove(batch);
            return;
        }
        // The last batches of a forgotten producer may go, and earlier ones would teach a wrong
        // sequence.
        boolean anonymous = batch.producer().isPresent() && !tables.knowsProducerOf(batch);
        if (anonymous || batch.isTransactional()) {
            changed = BatchThinner.plain(left, anonymous ? ProducerStamp.NONE : batch.producer());
        }
        if (changed == null) {
            result.keep(batch);
        } else {
            result.replace(batch, changed);
        }
    }

    private boolean keeps(RecordView record) {
        if (record.offset() >= plan.end()) {
            return true;
        }
        if (record.hasKey()) {
            long last = newest.of(record);
            if (!plan.keeps(record.offset(), !record.hasValue(), last)) {
                if (record.offset() >= last) {
                    purged.add(record.offset());
                }
                return false;
            }
            if (!record.hasValue()) {
                firstPurgeable = Math.min(firstPurgeable, record.offset());
            }
        }
        records++;
        lastTombstone = record.hasKey() && !record.hasValue() ? record.offset() : Long.MAX_VALUE;
        return true;
    }

    /**
     * Returns the offsets of the removed tombstones that no later record replaces. Call it once.
     */
    long[] purged() {
        return purged.build().toArray();
    }

    /** Returns the cleaned part with this step added. */
    CleanPart after(CleanPart before) {
        return new CleanPart(
                before.from(),
                before.end(),
                before.bytes() + result.bytes(),
                before.records() + records,
                Math.min(before.firstPurgeable(), firstPurgeable),
                before.cutShort(),
                records == 0 ? before.lastTombstone() : lastTombstone);
    }
}
