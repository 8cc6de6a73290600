package io.hadron.control.journal;

import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.proto.batch.BatchReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Passes each record of the log to its machine, and its size to the others. */
record SharedRecords(List<StoredMachine> machines) {
    void replay(StoredBatch batch) {
        if (batch.control()) {
            return;
        }
        BatchReader records = BatchRecords.open(BatchRecords.view(batch));
        while (records.next()) {
            ByteBuffer record = Objects.requireNonNull(records.record().value());
            StoredMachine owner = ownerOf(record);
            passed(owner, record.remaining());
            owner.replay(record, batch.baseOffset());
        }
    }

    private StoredMachine ownerOf(ByteBuffer record) {
        for (int i = machines.size() - 1; i >= 0; i--) {
            if (machines.get(i).claims(record)) {
                return machines.get(i);
            }
        }
        throw new MalformedConsumerDataException("a record of an unknown machine");
    }

    void passed(StoredMachine owner, int bytes) {
        for (StoredMachine machine : machines) {
            if (!machine.equals(owner)) {
                machine.passed(bytes);
            }
        }
    }

    boolean any(Predicate<StoredMachine> test) {
        for (StoredMachine machine : machines) {
            if (test.test(machine)) {
                return true;
            }
        }
        return false;
    }
}
