package io.hadron.control.consumer;

import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.core.pipeline.PipelineRecords;
import io.hadron.proto.batch.BatchReader;
import java.nio.ByteBuffer;
import java.util.Objects;

/** Replays batches of a log into its machines. */
final class RecordReader {
    private RecordReader() {}

    static void replay(StoredBatch batch, ConsumerSnapshots.Machines machines) {
        if (batch.control()) {
            return;
        }
        BatchReader records = BatchRecords.open(BatchRecords.view(batch));
        while (records.next()) {
            ByteBuffer record = Objects.requireNonNull(records.record().value());
            if (PipelineRecords.isOne(record)) {
                machines.pipelines().replay(record, batch.baseOffset());
            } else {
                machines.pipelines().passed(record.remaining());
                machines.groups().replay(record);
            }
        }
    }
}
