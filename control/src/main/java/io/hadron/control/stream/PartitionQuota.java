package io.hadron.control.stream;

import io.hadron.control.quota.DiskQuotas;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.wire.Failure;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The disk quota of its namespace, as one partition meets it. Shard thread only. */
public record PartitionQuota(StreamController partition, DiskQuotas quotas) {
    /** Outputs of stages and dead letters follow committed work. */
    @Nullable Failure refusal(ProduceCall call) {
        return refusal(() -> call.answer().followsCommitted() || onlyDeletes(call));
    }

    @Nullable Failure refusal(BooleanSupplier finishes) {
        return quotas.refusal(partition.metadata(), partition.place().name(), finishes);
    }

    public boolean isNearlyFull() {
        return quotas.isNearlyFull(partition.metadata(), partition.place().name());
    }

    void appended(int bytes) {
        quotas.appended(partition.metadata(), partition.place().name(), bytes);
    }

    private boolean onlyDeletes(ProduceCall call) {
        if (!partition.spec().retention().compact()) {
            return false;
        }
        BatchReader records = BatchRecords.open(BatchView.of(call.payload().bytes(), 0));
        while (records.next()) {
            if (records.record().value() != null) {
                return false;
            }
        }
        return true;
    }
}
