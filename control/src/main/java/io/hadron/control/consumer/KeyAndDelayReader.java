package io.hadron.control.consumer;

import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.RecordAudience;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.ScreenedBatches;
import io.hadron.core.consumer.model.ScreenedRecord;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.IntentTable;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import java.util.ArrayList;
import java.util.List;

/** Reads the keys and the delays of records, and finds those that are not for the group. */
final class KeyAndDelayReader {
    /** Bounds the size of an entry. */
    private static final int MAX_RECORDS = 16_384;

    private KeyAndDelayReader() {}

    static boolean hasDelays(List<StoredBatch> batches) {
        for (StoredBatch batch : batches) {
            if (!batch.control() && BatchRecords.view(batch).hasDelays()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Reads the records of a plan. For new records it reads on to the end of the batches, so that a
     * batch is opened once.
     */
    static ScreenedBatches read(
            DeliveryPlan plan,
            List<StoredBatch> batches,
            IntentTable intents,
            RecordAudience audience) {
        long first = plan.ranges().first();
        Intent undecided = intents.undecidedAt(first);
        long end =
                Math.min(
                        batches.getLast().lastOffset() + 1,
                        undecided != null ? undecided.to() : intents.decidedEnd(first));
        end = plan.fresh() ? end : Math.min(end, plan.ranges().end());
        List<ScreenedRecord> records = new ArrayList<>();
        OffsetRanges.Builder unmatched = OffsetRanges.builder();
        for (StoredBatch batch : batches) {
            if (BatchRecords.count(batch) == 0 || intents.isDropped(batch.baseOffset())) {
                continue;
            }
            BatchView view = BatchRecords.view(batch);
            BatchReader reader = BatchRecords.open(view, first, end);
            while (reader.next()) {
                RecordView record = reader.record();
                if (plan.fresh() && records.size() + unmatched.count() == MAX_RECORDS) {
                    return new ScreenedBatches(
                            records, record.offset(), undecided != null, unmatched.build());
                }
                if (!plan.fresh() && !plan.ranges().contains(record.offset())) {
                    continue;
                }
                boolean taken = audience.takes(view, record);
                if (!taken) {
                    unmatched.add(record.offset());
                }
                if (taken || !plan.fresh()) {
                    records.add(
                            new ScreenedRecord(
                                    record.offset(),
                                    ScreenedRecord.laneOf(record.key()),
                                    dueMs(view, record)));
                }
            }
        }
        return new ScreenedBatches(records, end, undecided != null, unmatched.build());
    }

    /** Returns the end of a record's delay, or 0 if it has none. */
    static long dueMs(BatchView batch, RecordView record) {
        return batch.hasDelays()
                ? Math.clamp(
                        ReservedHeaders.number(record.header(ReservedHeaders.DELIVER_AT)),
                        0,
                        Long.MAX_VALUE / 2)
                : 0;
    }
}
