package io.hadron.control.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.compaction.Trio;
import io.hadron.control.session.HeapPayload;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.Intent;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.Failure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdmissionLimitTest implements ProduceAnswer {
    private final List<Failure> failures = new ArrayList<>();

    @Test
    void tooManyOpenBatchesAreBackPressure() {
        StreamController partition = new Trio().leader();
        long transaction = TransactionIds.first(0) + 1;
        for (int offset = 1; offset <= 100_000; offset++) {
            partition.intents().appended(new Intent(transaction, offset, offset + 1L, 0));
        }

        partition.produce(
                new ProduceCall(
                        new BatchInfo(1, 100, 1_000, transaction, 0, 0, true, false),
                        new HeapPayload(ByteBuffer.allocate(100)),
                        AckLevel.MAJORITY,
                        1_000,
                        this,
                        () -> {}));

        assertThat(failures)
                .extracting(Failure::getCode)
                .containsExactly(ErrorCode.BACKPRESSURE.number());
        assertThat(failures.getFirst().getMessage()).contains("100000 batches wait");
    }

    @Override
    public void acked(long baseOffset, long term, boolean duplicate) {
        throw new AssertionError("the batch was stored");
    }

    @Override
    public void failed(Failure failure) {
        failures.add(failure);
    }
}
