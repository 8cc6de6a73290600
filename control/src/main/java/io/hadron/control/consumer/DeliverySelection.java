package io.hadron.control.consumer;

import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.consumer.model.DeliveryPlan;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.partition.IntentTable;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a plan that can be sent with the batches that were read.
 *
 * @param records offsets of the records to hand out
 * @param readTo end of the covered part of the plan, exclusive
 * @param batches the batches that hold the records
 */
record DeliverySelection(OffsetRanges records, long readTo, List<StoredBatch> batches) {

    /**
     * Selects the part of the plan that the batches cover. Takes over their references, and
     * releases the batches that it does not need.
     *
     * @param widens whether to go beyond the plan, until there is a record for each of its offsets
     */
    static DeliverySelection of(
            DeliveryPlan plan,
            List<StoredBatch> read,
            IntentTable intents,
            KeptOffsets kept,
            boolean widens) {
        long first = plan.ranges().first();
        OffsetRanges wanted = widens ? OffsetRanges.of(first, Long.MAX_VALUE) : plan.ranges();
        long end = Math.min(wanted.end(), read.getLast().lastOffset() + 1);
        // The next plan begins at an undecided batch, and parks it.
        Picker picker =
                new Picker(kept, plan.ranges().count(), Math.min(end, intents.decidedEnd(first)));
        List<StoredBatch> used = new ArrayList<>();
        int range = 0;
        for (StoredBatch batch : read) {
            while (range < wanted.size() && wanted.to(range) <= batch.baseOffset()) {
                range++;
            }
            long before = picker.records.count();
            if (BatchRecords.count(batch) > 0 && !intents.isDropped(batch.baseOffset())) {
                for (int i = range;
                        i < wanted.size() && wanted.from(i) <= batch.lastOffset();
                        i++) {
                    picker.pick(
                            batch,
                            Math.max(wanted.from(i), batch.baseOffset()),
                            Math.min(wanted.to(i), batch.lastOffset() + 1));
                }
            }
            if (picker.records.count() > before) {
                used.add(batch);
            } else {
                batch.payload().release();
            }
        }
        return new DeliverySelection(picker.records.build(), picker.readTo, used);
    }

    private static final class Picker {
        private final OffsetRanges.Builder records = OffsetRanges.builder();
        private final KeptOffsets kept;
        private final long most;
        private long readTo;
        private long lastEnd = -1;
        private int ranges;

        Picker(KeptOffsets kept, long most, long readTo) {
            this.kept = kept;
            this.most = most;
            this.readTo = readTo;
        }

        /**
         * Adds the records in {@code [from, to)}. The first one without room ends the selection.
         */
        void pick(StoredBatch batch, long from, long to) {
            long end = Math.min(to, readTo);
            long at = from < end ? kept.nextKept(batch, from) : end;
            while (at < end) {
                ranges += at == lastEnd ? 0 : 1;
                if (records.count() == most || ranges > ConsumerLimits.MAX_DELIVERY_RANGES) {
                    readTo = at;
                    return;
                }
                lastEnd =
                        Math.min(
                                Math.min(end, kept.endOfRun(batch, at)),
                                at + most - records.count());
                records.add(at, lastEnd);
                at = kept.nextKept(batch, lastEnd);
            }
        }
    }
}
