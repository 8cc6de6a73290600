package io.hadron.control.pipeline;

import io.hadron.control.journal.StoredMachine;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.PipelineMachine;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.state.PayloadRef.PayloadParts;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;

/** The pipeline machine of a replica, which is replaced after each term. Shard thread only. */
final class StoredPipelines implements StoredMachine {
    /** A replay skips parts, so they count less for the next snapshot. */
    private static final int PART_WEIGHT = 8;

    private Rows rows = Rows.none();
    private PipelineMachine machine = PipelineMachine.create(rows);
    private final LongConsumer onDecoded;
    private long partBytes;

    /** The first of the parts whose record has not come yet. A snapshot must not trim them. */
    private long partsFrom = Long.MAX_VALUE;

    /**
     * @param onDecoded gets numbers of resting instances that were decoded
     */
    StoredPipelines(LongConsumer onDecoded) {
        this.onDecoded = onDecoded;
    }

    /** The leader has appended a record, after parts of this size. */
    void appended(long bytesOfParts) {
        partBytes += bytesOfParts;
        partsFrom = Long.MAX_VALUE;
    }

    PipelineMachine machine() {
        return machine;
    }

    @Override
    public byte snapshotKey() {
        return 'p';
    }

    @Override
    public boolean claims(ByteBuffer record) {
        return PipelineLogCodec.isOne(record) || PayloadParts.isOne(record);
    }

    @Override
    public void clear() {
        partBytes = 0;
        partsFrom = Long.MAX_VALUE;
        use(Rows.none());
    }

    @Override
    public void use(Rows stored) {
        rows = stored;
        machine = PipelineMachine.create(stored);
    }

    @Override
    public boolean wantsCheckpoint() {
        return machine.wantsCheckpoint();
    }

    @Override
    public boolean isCrowded() {
        return machine.view().isCrowded();
    }

    @Override
    public boolean mayReadRows() {
        return machine.view().mayReadRows();
    }

    @Override
    public long leastHeapBytes(long snapshotBytes) {
        return snapshotBytes * 3 / 2;
    }

    @Override
    public void restore(ByteBuffer snapshot, LongConsumer onGrowth) {
        machine = PipelineMachine.restore(snapshot, rows, onGrowth);
    }

    @Override
    public void replay(ByteBuffer record, long logOffset) {
        if (PayloadParts.isOne(record)) {
            partBytes += record.remaining();
            partsFrom = PayloadParts.firstOffset(record, logOffset);
        } else {
            machine.replay(record, logOffset);
            partsFrom = Long.MAX_VALUE;
        }
    }

    @Override
    public void passed(int bytes) {
        machine.passed(bytes);
    }

    @Override
    public long weightSinceSnapshot() {
        return machine.weightSinceSnapshot() + partBytes / PART_WEIGHT;
    }

    @Override
    public List<byte[]> snapshot(Runnable onChunk) {
        partBytes = 0;
        return machine.view().isUsed() ? machine.snapshot(onChunk) : List.of();
    }

    @Override
    public long neededFrom() {
        return Math.min(machine.neededFrom(), partsFrom);
    }

    @Override
    public Heap heap() {
        long decoded = machine.takeDecoded();
        if (decoded > 0) {
            onDecoded.accept(decoded);
        }
        long held = rows.heapBytes();
        long open = held;
        long history = 0;
        Set<ObjectId> ids = machine.view().ids();
        for (ObjectId id : ids) {
            PipelineView view = Objects.requireNonNull(machine.view().pipeline(id));
            open += view.openBytes();
            held += view.heldBytes();
            history += view.historyBytes() + view.triggerIds().heapBytes();
        }
        return new Heap(held, open - held, history, ids.size());
    }

    @Override
    public long rowCount() {
        return machine.view().rows();
    }

    @Override
    public long rowBytes() {
        return machine.view().rowBytes();
    }

    @Override
    public long openPayloadBytes() {
        return machine.view().openPayloadBytes();
    }

    @Override
    public long historyPayloadBytes() {
        return machine.view().historyPayloadBytes();
    }
}
