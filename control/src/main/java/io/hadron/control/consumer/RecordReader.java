package io.hadron.control.consumer;

import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.proto.batch.BatchReader;
import java.util.Objects;

/** Replays batches of a log into a machine. */
final class RecordReader {
    private RecordReader() {}

    static void replay(StoredBatch batch, ConsumerMachine machine) {
        if (batch.control()) {
            return;
        }
        BatchReader records = BatchRecords.open(BatchRecords.view(batch));
        while (records.next()) {
            machine.replay(Objects.requireNonNull(records.record().value()));
        }
    }
}
