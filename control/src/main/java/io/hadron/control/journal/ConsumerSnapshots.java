package io.hadron.control.journal;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.shard.HeapAccount;
import io.hadron.control.shard.Shard;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.rows.DamagedRowException;
import io.hadron.core.rows.RowCheckpoint;
import io.hadron.core.rows.Rows;
import io.hadron.storage.StoreOp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The stored snapshot of the machines of a log, which replaces the log before it. The snapshot, its
 * rows and its end offset change in one write.
 *
 * <p>Shard thread only.
 */
final class ConsumerSnapshots {
    /**
     * State keys: "ca" = the applied end, and the number of chunks of each machine up to the last
     * one that has any; "c" + the letter of a machine + number = a chunk.
     */
    private static final byte[] APPLIED = "ca".getBytes(StandardCharsets.US_ASCII);

    private static final int APPLIED_BYTES = 12;
    private static final int CHUNK_BYTES = ByteWriter.CHUNK_BYTES;

    private final ReplicaLog log;
    private final Shard shard;
    private final LogRows store;
    private final Runnable onWritten;
    private Rows rows;
    private int[] chunksOnDisk = {};
    private long bytes;
    private long end;
    private boolean demanded;

    /** Damage that a load meets is reported as that of the snapshot. */
    private boolean loading;

    private @Nullable Taken taken;

    /** Snapshots that the disk does not hold yet. */
    private int unwritten;

    /**
     * A snapshot that waits for the commit of the log up to its end. It has a part for each
     * machine.
     */
    private record Taken(long end, long neededFrom, List<Part> parts, RowCheckpoint rows) {}

    private record Part(byte key, List<byte[]> chunks) {}

    ConsumerSnapshots(
            ReplicaLog log,
            HeapAccount heap,
            Runnable onWritten,
            Consumer<DamagedRowException> onDamage) {
        this.store =
                new LogRows(
                        log,
                        heap,
                        this::bytes,
                        damage -> {
                            if (!loading) {
                                onDamage.accept(damage);
                            }
                        });
        this.rows = new Rows(store);
        this.onWritten = onWritten;
        this.log = log;
        this.shard = log.shard();
    }

    /** The end of the stored snapshot: it covers all records below, and they are committed. */
    static long end(StoredState state) {
        byte[] applied = state.get(APPLIED);
        return applied == null || applied.length < APPLIED_BYTES
                ? 0
                : ByteBuffer.wrap(applied).getLong();
    }

    /**
     * Restores empty machines from the stored snapshot, if there is one.
     *
     * @param onGrowth gets the heap that the state takes at least; it may throw to end the loading
     * @throws MalformedConsumerDataException if the snapshot is damaged
     */
    void load(List<StoredMachine> machines, StoredState state, LongConsumer onGrowth) {
        forget();
        rows = new Rows(store);
        machines.forEach(machine -> machine.use(rows));
        chunksOnDisk = new int[machines.size()];
        bytes = 0;
        byte[] applied = state.get(APPLIED);
        if (applied == null) {
            if (log.lowMark() > 0) {
                throw new MalformedConsumerDataException(
                        "the log begins at " + log.lowMark() + ", but there is no snapshot");
            }
            end = 0;
            return;
        }
        if (applied.length < APPLIED_BYTES) {
            throw new MalformedConsumerDataException("the head of the snapshot is too short");
        }
        ByteBuffer header = ByteBuffer.wrap(applied);
        end = header.getLong();
        long leastHeap = 0;
        for (int i = 0; i < machines.size() && header.remaining() >= Integer.BYTES; i++) {
            chunksOnDisk[i] = header.getInt();
            long full = Math.max(0L, chunksOnDisk[i] - 1) * CHUNK_BYTES; // all chunks but the last
            bytes += full;
            leastHeap += machines.get(i).leastHeapBytes(full);
        }
        onGrowth.accept(leastHeap);
        loading = true;
        try {
            restore(machines, state, onGrowth);
        } catch (DamagedRowException e) {
            throw new MalformedConsumerDataException(String.valueOf(e.getMessage()));
        } finally {
            loading = false;
        }
    }

    private void restore(List<StoredMachine> machines, StoredState state, LongConsumer onGrowth) {
        List<ByteBuffer> parts = new ArrayList<>();
        for (int i = 0; i < machines.size(); i++) {
            parts.add(read(state, machines.get(i).snapshotKey(), chunksOnDisk[i]));
        }
        bytes = parts.stream().mapToLong(ByteBuffer::remaining).sum();
        for (int i = 0; i < machines.size(); i++) {
            if (isStored(i)) {
                machines.get(i).restore(parts.get(i), onGrowth);
            }
        }
    }

    /** The first machine is in every snapshot. */
    private boolean isStored(int machine) {
        return machine == 0 || chunksOnDisk[machine] != 0;
    }

    private ByteBuffer read(StoredState state, byte part, int chunks) {
        List<byte[]> all = new ArrayList<>();
        for (int i = 0; i < chunks; i++) {
            byte[] chunk = state.get(chunkKey(part, i));
            if (chunk == null) {
                throw new MalformedConsumerDataException(
                        "chunk " + i + " of the snapshot is missing");
            }
            all.add(chunk);
            shard.progressed();
        }
        return ByteBuffer.wrap(ByteWriter.join(all));
    }

    /**
     * True if the log since the last snapshot takes long enough to replay for a new one, or has
     * changed many rows.
     */
    boolean isDue(List<StoredMachine> machines) {
        if (rows.isWriting()) {
            return false;
        }
        long weight = 0;
        for (StoredMachine machine : machines) {
            if (demanded || machine.wantsCheckpoint()) {
                return true;
            }
            weight += machine.weightSinceSnapshot();
        }
        return weight > Math.max(log.sizes().snapshotBytes(), 2 * bytes);
    }

    /** Makes a snapshot due, also if another shard raises the budget meanwhile. */
    void demand() {
        demanded = true;
    }

    /** The size of the last snapshot. */
    long bytes() {
        return bytes;
    }

    /** The end of the loaded snapshot. */
    long end() {
        return end;
    }

    /**
     * Keeps the machines' present state, to be stored once the log is committed up to the given
     * end.
     */
    void take(List<StoredMachine> machines, long atEnd) {
        try {
            taken = taken != null ? taken : encode(machines, atEnd);
        } catch (DamagedRowException _) {
            return; // the owner has given the machine up
        }
        // After a borrowed turn, the last commit may have come first.
        committed(log.committedEnd());
    }

    private Taken encode(List<StoredMachine> machines, long atEnd) {
        List<Part> parts = new ArrayList<>();
        demanded = false;
        long neededFrom = atEnd;
        bytes = 0;
        for (StoredMachine machine : machines) {
            List<byte[]> chunks = machine.snapshot(shard::progressed);
            parts.add(new Part(machine.snapshotKey(), chunks));
            neededFrom = Math.min(neededFrom, machine.neededFrom());
            bytes += chunks.stream().mapToLong(chunk -> chunk.length).sum();
        }
        return new Taken(atEnd, neededFrom, parts, rows.checkpoint());
    }

    /** Drops a snapshot that was taken but not stored: the log may lose its records. */
    void forget() {
        taken = null;
    }

    /**
     * Stores the kept snapshot if its records are committed, and drops the log before it, except
     * the records that a machine still needs.
     */
    void committed(long committedEnd) {
        Taken snapshot = taken;
        if (snapshot == null || committedEnd < snapshot.end) {
            return;
        }
        taken = null;
        for (int i = 0; i < chunksOnDisk.length; i++) {
            Part part = snapshot.parts.get(i);
            chunksOnDisk[i] = write(part.key, part.chunks, chunksOnDisk[i]);
        }
        RowCheckpoint changes = snapshot.rows;
        changes.writeTo(store);
        unwritten++;
        shard.write(
                new StoreOp.PutState(log.group(), APPLIED, head(snapshot.end)),
                () -> {
                    unwritten--;
                    changes.written();
                    onWritten.run();
                });
        log.trim(snapshot.neededFrom);
    }

    private byte[] head(long atEnd) {
        int count = chunksOnDisk.length;
        while (!isStored(count - 1)) {
            count--;
        }
        ByteBuffer head = ByteBuffer.allocate(Long.BYTES + count * Integer.BYTES).putLong(atEnd);
        head.asIntBuffer().put(chunksOnDisk, 0, count);
        return head.array();
    }

    /** Replaces the chunks of one part. Returns their new number. */
    private int write(byte part, List<byte[]> state, int onDisk) {
        int chunks = state.size();
        for (int i = 0; i < chunks; i++) {
            shard.write(new StoreOp.PutState(log.group(), chunkKey(part, i), state.get(i)));
        }
        for (int i = chunks; i < onDisk; i++) {
            shard.write(new StoreOp.DeleteState(log.group(), chunkKey(part, i)));
        }
        return chunks;
    }

    /** True if the newest snapshot can be loaded from disk. */
    boolean isWritten() {
        return unwritten == 0;
    }

    private static byte[] chunkKey(byte part, int index) {
        return ByteBuffer.allocate(6).put((byte) 'c').put(part).putInt(index).array();
    }
}
