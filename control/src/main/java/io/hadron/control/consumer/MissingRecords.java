package io.hadron.control.consumer;

import io.hadron.control.session.Reply;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.proto.batch.BatchReader;
import java.util.List;

/**
 * Finds the offsets whose records were removed by retention or key compaction. Shard thread only.
 */
final class MissingRecords {
    private static final int READ_BYTES = 64 << 10;
    private static final long RETRY_MS = 50;

    private final ReadablePartition partition;
    private final OffsetRanges wanted;
    private final Reply<OffsetRanges> reply;
    private final OffsetRanges.Builder found = OffsetRanges.builder();
    private int range;

    MissingRecords(ReadablePartition partition, OffsetRanges wanted, Reply<OffsetRanges> reply) {
        this.partition = partition;
        this.wanted = wanted;
        this.reply = reply;
    }

    void search(long searched) {
        if (!partition.isServing()) {
            reply.fail(partition.notServing());
            return;
        }
        long lowest = Math.max(searched, partition.firstOffset());
        long end = partition.log().committedEnd();
        while (range < wanted.size() && wanted.to(range) <= lowest) {
            range++;
        }
        long from = range == wanted.size() ? end : Math.max(lowest, wanted.from(range));
        if (from >= end) {
            reply.answer(wanted.minus(found.build()));
        } else if (!found.isEmpty() && !partition.spec().isEverCompacted()) {
            // Retention removes only the oldest records.
            reply.answer(wanted.minus(found.add(from, end).build()));
        } else {
            RecordLookup.read(
                    partition, from, READ_BYTES, batches -> scan(from, batches), reply::fail);
        }
    }

    private void scan(long from, List<StoredBatch> batches) {
        if (batches.isEmpty()) {
            partition.shard().schedule(RETRY_MS, () -> search(from));
            return;
        }
        long next = batches.getLast().lastOffset() + 1;
        for (StoredBatch batch : batches) {
            if (BatchRecords.count(batch) > 0) {
                BatchReader reader = BatchRecords.open(BatchRecords.view(batch), from, next);
                while (reader.next()) {
                    if (wanted.contains(reader.record().offset())) {
                        found.add(reader.record().offset());
                    }
                }
            }
        }
        partition.shard().execute(() -> search(next));
    }
}
