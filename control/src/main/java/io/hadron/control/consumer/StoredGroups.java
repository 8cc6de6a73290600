package io.hadron.control.consumer;

import io.hadron.control.journal.StoredMachine;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.machine.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;

/** The consumer machine of a replica, which is replaced after each term. Shard thread only. */
final class StoredGroups implements StoredMachine {
    private ConsumerMachine machine = ConsumerMachine.create();

    ConsumerMachine machine() {
        return machine;
    }

    @Override
    public byte snapshotKey() {
        return 's';
    }

    @Override
    public boolean claims(ByteBuffer record) {
        return true; // its records have no mark, and the machine refuses an unknown version
    }

    @Override
    public void clear() {
        machine = ConsumerMachine.create();
    }

    @Override
    public long leastHeapBytes(long snapshotBytes) {
        return 3 * snapshotBytes;
    }

    @Override
    public void restore(ByteBuffer snapshot, LongConsumer onGrowth) {
        machine = ConsumerMachine.restore(snapshot);
    }

    @Override
    public void replay(ByteBuffer record, long logOffset) {
        machine.replay(record);
    }

    @Override
    public void passed(int bytes) {}

    @Override
    public long weightSinceSnapshot() {
        return machine.bytesSinceSnapshot();
    }

    @Override
    public List<byte[]> snapshot(Runnable onChunk) {
        byte[] state = machine.snapshot(onChunk);
        List<byte[]> chunks = new ArrayList<>();
        for (int from = 0; from < state.length; from += ByteWriter.CHUNK_BYTES) {
            int to = Math.min(state.length, from + ByteWriter.CHUNK_BYTES);
            chunks.add(Arrays.copyOfRange(state, from, to));
        }
        return chunks;
    }

    @Override
    public long neededFrom() {
        return Long.MAX_VALUE;
    }

    @Override
    public Heap heap() {
        long open = machine.heapBytes();
        long held = open / 3 * 2; // the rest is for snapshots
        return new Heap(held, open - held, 0, 0);
    }
}
