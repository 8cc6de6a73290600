package io.hadron.control.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import io.hadron.storage.memory.MemoryStores;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TimeSearchTest {
    private static final long GROUP = 7;

    private final List<Object> defects = new ArrayList<>();
    private final MemoryStore store = MemoryStores.fresh(new MemoryDisk(), defects::add);
    private long end;

    @AfterEach
    void nothingElseWentWrong() {
        store.close();
        assertThat(defects).isEmpty();
    }

    private void append(int valueBytes, Compression compression, long... timestamps) {
        try (BatchCodec codec = new BatchCodec()) {
            int room = 1_000 + timestamps.length * (valueBytes + 50);
            BatchBuilder builder = new BatchBuilder(codec).begin(ByteBuffer.allocate(room));
            for (long timestamp : timestamps) {
                assertThat(builder.tryAppend(timestamp, null, new byte[valueBytes], List.of()))
                        .isTrue();
            }
            append(builder.build(ProducerStamp.NONE, compression), timestamps.length);
        }
    }

    private void append(ByteBuffer batch, int records) {
        BatchView.setBaseOffset(batch, 0, end);
        long last = end + records - 1;
        store.submit(
                new StoreWrite(List.of(new StoreOp.Append(GROUP, end, last, batch)), () -> {}));
        store.runPending();
        end = last + 1;
    }

    private long find(long time) {
        return TimeSearch.find(store, GROUP, time, end);
    }

    @Test
    void aTimeWithinABatchIsFoundThere() {
        append(10, Compression.NONE, 100, 200, 300);
        append(10, Compression.LZ4, 400, 390, 500);
        append(100_000, Compression.NONE, 600, 700);
        assertThat(find(0)).isZero();
        assertThat(find(100)).isZero();
        assertThat(find(101)).isEqualTo(1);
        assertThat(find(300)).isEqualTo(2);
        assertThat(find(301)).isEqualTo(3);
        assertThat(find(401)).isEqualTo(5);
        assertThat(find(650)).isEqualTo(7);
        assertThat(find(701)).isEqualTo(8);
    }

    /** Imported events are older than the start of the leader that took them. */
    @Test
    void marksOfTheBrokerHaveNoTime() {
        append(ControlBatch.termStart(1, 1_000_000), 1);
        append(10, Compression.NONE, 100, 200, 300);
        append(10, Compression.NONE, 400, 500);
        assertThat(find(150)).isEqualTo(2);
        assertThat(find(500)).isEqualTo(5);
        assertThat(find(501)).isEqualTo(end);
    }
}
