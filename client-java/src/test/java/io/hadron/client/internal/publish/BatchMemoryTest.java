package io.hadron.client.internal.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BatchMemoryTest {
    private static final int BATCH_BYTES = 512 << 10;

    private final BatchCodec codec = new BatchCodec();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final BatchMemory memory = new BatchMemory(BATCH_BYTES, 64 << 20, codec, timers::add);

    @AfterEach
    void close() {
        memory.close();
        codec.close();
    }

    @Test
    void aBatchKeepsItsRecordsWhileItGrowsToItsCapacity() {
        Batch batch = open();
        List<byte[]> values = new ArrayList<>();
        for (int size = 0; append(batch, value(size)); size += 7) {
            values.add(value(size));
        }
        assertThat(batch.allocatedBytes()).isEqualTo(Batch.HEADROOM + BATCH_BYTES);
        List<byte[]> read = new ArrayList<>();
        batch.unpack(
                new BatchReader(codec, BATCH_BYTES),
                (record, taken) -> read.add(record.copyValue()));
        assertThat(read).containsExactlyElementsOf(values);
        memory.give(batch);
    }

    @Test
    void memoryStaysWhileItIsNeededAndGoesAfterABurst() {
        assertThat(send(100)).isEqualTo(1 << 10);
        int grown = send(100_000);
        timers.remove().run();
        assertThat(send(100)).isEqualTo(grown);
        timers.remove().run();
        assertThat(timers).isEmpty();
        assertThat(send(100)).isEqualTo(1 << 10);
    }

    @Test
    void theSmallestBufferHoldsTwoBatches() {
        BatchMemory smallest = new BatchMemory(BATCH_BYTES, 2 * BATCH_BYTES, codec, timers::add);
        List<Batch> taken = Arrays.asList(smallest.tryTake(0), smallest.tryTake(0));
        assertThat(taken).doesNotContainNull();
        assertThat(smallest.tryTake(0)).isNull();
        taken.forEach(smallest::give);
        assertThat(smallest.usedBytes()).isZero();
        smallest.close();
    }

    @Test
    void lackOfDirectMemoryIsADefiniteRefusal() {
        int bytes = Integer.MAX_VALUE - (1 << 20);
        assumeTrue(Runtime.getRuntime().maxMemory() < bytes, "needs a heap below 2 GiB");
        HadronException refusal = assertThrows(HadronException.class, () -> memory.tryTake(bytes));
        assertThat(refusal).hasMessageContaining("MaxDirectMemorySize");
        assertThat(refusal.outcome()).isEqualTo(HadronException.Outcome.DEFINITE);
        assertThat(memory.usedBytes()).isZero();
    }

    /** Returns the memory of the batch. */
    private int send(int valueBytes) {
        Batch batch = open();
        assertThat(append(batch, value(valueBytes))).isTrue();
        batch.stamp(ProducerStamp.NONE, Compression.NONE);
        memory.give(batch);
        return batch.allocatedBytes();
    }

    private Batch open() {
        Batch batch = memory.takeBeyondLimit(0);
        batch.open(0);
        return batch;
    }

    private static boolean append(Batch batch, byte[] value) {
        return batch.append(
                Event.record(new byte[0], value), 1, List.of(), false, new FutureReceipt("s"));
    }

    private static byte[] value(int size) {
        byte[] value = new byte[size];
        Arrays.fill(value, (byte) size);
        return value;
    }
}
