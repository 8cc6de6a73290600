package io.hadron.control.pipeline;

import io.hadron.control.journal.StoredMachine;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.PipelineMachine;
import io.hadron.core.pipeline.PipelineRecords;
import io.hadron.core.pipeline.PipelineView;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;

/** The pipeline machine of a replica, which is replaced after each term. Shard thread only. */
final class StoredPipelines implements StoredMachine {
    private PipelineMachine machine = PipelineMachine.create();

    PipelineMachine machine() {
        return machine;
    }

    @Override
    public byte snapshotKey() {
        return 'p';
    }

    @Override
    public boolean claims(ByteBuffer record) {
        return PipelineRecords.isOne(record);
    }

    @Override
    public void clear() {
        machine = PipelineMachine.create();
    }

    @Override
    public long leastHeapBytes(long snapshotBytes) {
        return snapshotBytes * 3 / 2;
    }

    @Override
    public void restore(ByteBuffer snapshot, LongConsumer onGrowth) {
        machine = PipelineMachine.restore(snapshot, onGrowth);
    }

    @Override
    public void replay(ByteBuffer record, long logOffset) {
        machine.replay(record, logOffset);
    }

    @Override
    public void passed(int bytes) {
        machine.passed(bytes);
    }

    @Override
    public long weightSinceSnapshot() {
        return machine.weightSinceSnapshot();
    }

    @Override
    public List<byte[]> snapshot(Runnable onChunk) {
        return machine.view().isUsed() ? machine.snapshot(onChunk) : List.of();
    }

    @Override
    public long neededFrom() {
        return machine.neededFrom();
    }

    @Override
    public Heap heap() {
        long open = 0;
        long held = 0;
        long history = 0;
        Set<ObjectId> ids = machine.view().ids();
        for (ObjectId id : ids) {
            PipelineView view = Objects.requireNonNull(machine.view().pipeline(id));
            open += view.openBytes();
            held += view.heldBytes();
            history += view.historyBytes();
        }
        return new Heap(held, open - held, history, ids.size());
    }
}
