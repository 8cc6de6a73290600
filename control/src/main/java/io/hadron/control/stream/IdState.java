package io.hadron.control.stream;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.shard.HeapOverfilledException;
import io.hadron.control.shard.Sha256;
import io.hadron.core.machine.StateTable;
import io.hadron.core.model.Dedupe;
import io.hadron.core.partition.ids.BatchIds;
import io.hadron.core.partition.ids.IdIndex;
import io.hadron.core.partition.ids.RecordId;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.storage.StoreOp;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * The ids of one replica of an OutTable stream. A state key is "i" and the number of a row. Shard
 * thread only.
 */
public final class IdState {
    private static final byte PREFIX = 'i';

    private static final int MOST_IDS_IN_A_ROW = 1_024;

    private final ReplicaLog log;
    private final Dedupe.IdKind kind;
    private final IdIndex index;
    private final MessageDigest digest = Sha256.create();

    /** The stored index was complete below this offset when it was loaded. */
    private final long loadedEnd;

    /**
     * Loads the state.
     *
     * @throws IllegalArgumentException if it is malformed
     * @throws HeapOverfilledException if the heap does not hold it
     */
    IdState(ReplicaLog log, Dedupe.IdKind kind, StoredState state, PartitionHeap heap) {
        this.log = log;
        this.kind = kind;
        this.index = IdIndex.create(kind, new Rows());
        this.loadedEnd = ProducerState.applied(state);
        long[] skippedBytes = {0};
        try {
            state.forEach(
                    new byte[] {PREFIX},
                    (key, value) -> {
                        if (skippedBytes[0] == 0
                                && heap.holdsIds(index.peakBytes(MOST_IDS_IN_A_ROW))) {
                            index.restore(ByteBuffer.wrap(key).getLong(1), value);
                        } else {
                            skippedBytes[0] += value.length;
                        }
                        return true;
                    });
            if (skippedBytes[0] > 0) {
                throw heap.giveUp(index.bytes() + 2 * skippedBytes[0]);
            }
            index.remove(loadedEnd, Long.MAX_VALUE);
        } catch (IndexOutOfBoundsException | BufferUnderflowException e) {
            throw new IllegalArgumentException("the stored ids are malformed", e);
        }
    }

    public IdIndex index() {
        return index;
    }

    public Dedupe.IdKind kind() {
        return kind;
    }

    public BatchIds idsOf(BatchView batch) {
        BatchIds ids = new BatchIds(batch.lastOffsetDelta() + 1);
        BatchReader records = BatchRecords.open(batch);
        for (long offset = batch.baseOffset(); records.next(); offset++) {
            for (; offset < records.record().offset(); offset++) {
                ids.add(null, 0); // the source of a mirror has thinned the batch
            }
            ids.add(
                    parse(records.record().header(ReservedHeaders.ID)),
                    records.record().timestamp());
        }
        return ids;
    }

    /** Returns the offset of the record with this id, or {@link IdIndex#ABSENT}. */
    public long offsetOf(String id) {
        RecordId parsed = parse(StandardCharsets.UTF_8.encode(id));
        return parsed == null ? IdIndex.ABSENT : index.find(parsed);
    }

    private @Nullable RecordId parse(@Nullable ByteBuffer text) {
        if (kind == Dedupe.IdKind.INTEGER) {
            long number = ReservedHeaders.number(text);
            return number < 0 ? null : RecordId.ofInteger(number);
        }
        if (text == null || !text.hasRemaining()) {
            return null;
        }
        digest.update(text);
        ByteBuffer hash = ByteBuffer.wrap(digest.digest());
        return new RecordId(hash.getLong(), hash.getLong());
    }

    /**
     * Registers a batch that was replicated, or found in the log at the start. A copied state may
     * be ahead of the log.
     */
    void logged(BatchView batch, long nowMs) {
        if (!batch.isControl() && batch.baseOffset() >= loadedEnd) {
            idsOf(batch).addTo(index, batch.baseOffset(), nowMs);
        } else if (batch.isControl() && batch.nextOffset() > loadedEnd) {
            new CopiedIds(this).learn(batch, Math.max(batch.baseOffset(), loadedEnd), nowMs);
        }
    }

    void cut(long newEnd) {
        index.remove(Math.max(newEnd, loadedEnd), Long.MAX_VALUE);
    }

    /** Uncommitted records do not push older ids out, since they may be cut off. */
    void expire(Dedupe dedupe, long keptFromMs) {
        index.expire(keptFromMs, dedupe.maxIds() + log.endOffset() - log.committedEnd());
    }

    private final class Rows implements StateTable {
        @Override
        public byte @Nullable [] get(long key) {
            return log.shard().store().getState(log.group(), bytes(key));
        }

        @Override
        public void put(long key, byte[] value) {
            log.shard().write(new StoreOp.PutState(log.group(), bytes(key), value));
        }

        @Override
        public void delete(long key) {
            log.shard().write(new StoreOp.DeleteState(log.group(), bytes(key)));
        }

        private static byte[] bytes(long key) {
            return ByteBuffer.allocate(1 + Long.BYTES).put(PREFIX).putLong(key).array();
        }
    }
}
