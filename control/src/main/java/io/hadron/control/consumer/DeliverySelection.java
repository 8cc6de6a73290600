package io.hadron.control.consumer;

import io.hadron.control.shard.StoredBatch;
import io.hadron.core.consumer.DeliveryPlan;
import io.hadron.core.consumer.OffsetRanges;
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
     */
    static DeliverySelection of(DeliveryPlan plan, List<StoredBatch> read, IntentTable intents) {
        OffsetRanges wanted = plan.ranges();
        OffsetRanges.Builder records = OffsetRanges.builder();
        List<StoredBatch> kept = new ArrayList<>();
        long readTo = Math.min(wanted.end(), read.getLast().lastOffset() + 1);
        // The next plan begins at an undecided batch, and parks it.
        readTo = Math.min(readTo, intents.decidedEnd(wanted.first()));
        int range = 0;
        for (StoredBatch batch : read) {
            boolean used = false;
            while (range < wanted.size() && wanted.to(range) <= batch.baseOffset()) {
                range++;
            }
            for (int i = range; i < wanted.size() && wanted.from(i) <= batch.lastOffset(); i++) {
                if (!batch.control()
                        && Math.max(wanted.first(), batch.baseOffset()) < readTo
                        && !intents.isDropped(batch.baseOffset())) {
                    records.add(
                            Math.max(wanted.from(i), batch.baseOffset()),
                            Math.min(wanted.to(i), batch.lastOffset() + 1));
                    used = true;
                }
            }
            if (used) {
                kept.add(batch);
            } else {
                batch.payload().release();
            }
        }
        return new DeliverySelection(records.build(), readTo, kept);
    }
}
