package io.hadron.control.stream;

import io.hadron.control.log.LogRead;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.ReadResult;
import io.hadron.control.log.StoredState;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.PartitionMachine;
import io.hadron.core.partition.ProducerChange;
import io.hadron.core.partition.ProducerCheckpoint;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.batch.BatchView;
import io.hadron.storage.LogBounds;
import io.hadron.storage.StoreOp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a partition's producer table. Each producer has the state key "p" + producer id. The key
 * "sa" holds the offset up to which the stored table is complete. Shard thread only.
 */
public final class ProducerState {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerState.class);

    /** The first buffer is small, since most logs have few batches after their checkpoint. */
    private static final int FIRST_READ_BYTES = 16 << 10;

    private static final byte PREFIX = 'p';
    private static final byte[] APPLIED = "sa".getBytes(StandardCharsets.US_ASCII);
    private final long group;
    private final Shard shard;
    private final LogReader reader;
    private final int readBytes;

    ProducerState(long group, Shard shard, LogReader reader, int readBytes) {
        this.readBytes = readBytes;
        this.group = group;
        this.shard = shard;
        this.reader = reader;
    }

    /**
     * The offset up to which the stored table is complete. Everything below it is committed.
     *
     * @throws IllegalArgumentException if the stored value is malformed
     */
    static long applied(StoredState state) {
        byte[] applied = state.get(APPLIED);
        if (applied == null) {
            return 0;
        }
        if (applied.length != Long.BYTES) {
            throw new IllegalArgumentException(
                    "the stored end of the producer table has " + applied.length + " bytes, not 8");
        }
        return ByteBuffer.wrap(applied).getLong();
    }

    /** As above, but 0 if the value is malformed; {@link #load} reports that. */
    static long appliedIfReadable(StoredState state) {
        byte[] applied = state.get(APPLIED);
        return applied == null || applied.length != Long.BYTES ? 0 : applied(state);
    }

    /** Adds the changes since the last checkpoint to this turn's write. */
    void store(ProducerCheckpoint checkpoint) {
        for (ProducerChange change : checkpoint.changes()) {
            shard.write(write(change));
        }
        byte[] applied = ByteBuffer.allocate(Long.BYTES).putLong(checkpoint.appliedEnd()).array();
        shard.write(new StoreOp.PutState(group, APPLIED, applied));
    }

    private StoreOp write(ProducerChange change) {
        return switch (change) {
            case ProducerChange.Put put ->
                    new StoreOp.PutState(group, key(put.producerId()), put.record().encode());
            case ProducerChange.Drop drop -> new StoreOp.DeleteState(group, key(drop.producerId()));
        };
    }

    /** Loads the table from a stored state into the machine. */
    static void restore(PartitionMachine machine, StoredState state, long nowMs) {
        List<ProducerRecord> records = new ArrayList<>();
        state.forEach(
                new byte[] {PREFIX},
                (key, value) -> records.add(ProducerRecord.decode(producerOf(key), value)));
        machine.restore(records, applied(state), nowMs);
    }

    private static long producerOf(byte[] key) {
        if (key.length != 1 + Long.BYTES) {
            throw new IllegalArgumentException(
                    "a producer's key has " + key.length + " bytes, not 9");
        }
        return ByteBuffer.wrap(key).getLong(1);
    }

    /**
     * Loads the table and replays the rest of the log. Blocks on the disk, so call this only while
     * the group is being opened.
     */
    void load(
            StoredState state,
            PartitionMachine machine,
            TransactionState transactions,
            @Nullable IdState ids,
            Consumer<BatchView> copy,
            StreamClock clock) {
        restore(machine, state, clock.millis());
        long applied = applied(state);
        LogBounds bounds = shard.store().bounds(group);
        BatchView view = new BatchView();
        boolean whole = true;
        int room = Math.min(FIRST_READ_BYTES, readBytes);
        for (long next = Math.max(applied, bounds.lowMark()); next < bounds.end(); ) {
            List<StoredBatch> found = batches(next, bounds.end(), room, whole);
            room = Math.min(2 * room, readBytes);
            if (found.isEmpty()) {
                if (transactions.needsNextBatch()) {
                    throw new IllegalArgumentException(
                            "the damaged batch at offset " + next + " may decide a transaction");
                }
                if (ids != null) {
                    throw new IllegalArgumentException(
                            "the ids of the damaged batch at offset " + next + " are unknown");
                }
                // Later intents must be found, or they would pass for committed records.
                whole = false;
                next++;
            }
            for (StoredBatch batch : found) {
                transactions.logged(view.wrap(batch.payload().bytes(), 0));
                copy.accept(view);
                if (ids != null) {
                    ids.logged(view, clock.wallMs());
                }
                if (whole && !batch.control()) {
                    machine.logged(info(view), batch.baseOffset());
                }
                next = batch.lastOffset() + 1;
                batch.payload().release();
            }
        }
    }

    /**
     * Returns no batches if the log is damaged; readers get an error when they reach the damage.
     */
    private List<StoredBatch> batches(long from, long end, int room, boolean firstDamage) {
        return switch (reader.readFromDisk(group, from, end, room)) {
            case ReadResult.Batches found when !found.batches().isEmpty() -> found.batches();
            case ReadResult.Damaged damaged -> {
                if (firstDamage) {
                    LOG.error(
                            "group {} is damaged at {}: {}; retries of later batches may be"
                                    + " appended twice",
                            group,
                            damaged.offset(),
                            damaged.what());
                }
                yield List.of();
            }
            case LogRead result ->
                    throw new IllegalStateException(
                            "the log of group "
                                    + group
                                    + " cannot be read at "
                                    + from
                                    + ": "
                                    + result);
        };
    }

    /** Extracts the metadata of a logged batch for the machine. */
    public static BatchInfo info(BatchView batch) {
        int count = batch.lastOffsetDelta() + 1;
        if (batch.isTransactional() && !TransactionIds.isKafka(batch.producerId())) {
            return BatchInfo.intent(
                    count, batch.sizeBytes(), batch.maxTimestamp(), batch.producerId());
        }
        return batch.producerId() < 0
                ? BatchInfo.plain(count, batch.sizeBytes(), batch.maxTimestamp())
                : new BatchInfo(
                        count,
                        batch.sizeBytes(),
                        batch.maxTimestamp(),
                        batch.producerId(),
                        batch.producerEpoch(),
                        batch.baseSequence(),
                        batch.isTransactional(),
                        false);
    }

    static byte[] key(long producerId) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(PREFIX).putLong(producerId).array();
    }
}
