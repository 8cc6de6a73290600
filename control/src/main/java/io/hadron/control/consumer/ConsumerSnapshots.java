package io.hadron.control.consumer;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.shard.Shard;
import io.hadron.core.consumer.ConsumerMachine;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.pipeline.PipelineMachine;
import io.hadron.storage.StoreOp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The stored snapshot of a consumer machine, which replaces the log before it. The snapshot and its
 * end offset change in one write.
 *
 * <p>Shard thread only.
 */
final class ConsumerSnapshots {
    /**
     * State keys: "ca" = applied end and number of chunks, "cs" + number = a chunk of the snapshot.
     * With pipelines, "ca" also holds the number of their chunks, "cp" + number.
     */
    private static final byte[] APPLIED = "ca".getBytes(StandardCharsets.US_ASCII);

    private static final byte GROUPS = 's';
    private static final byte PIPELINES = 'p';
    private static final int APPLIED_BYTES = 12;
    private static final int CHUNK_BYTES = ByteWriter.CHUNK_BYTES;

    private final ReplicaLog log;
    private final Shard shard;
    private int chunksOnDisk;
    private int pipelineChunksOnDisk;
    private long bytes;
    private long end;
    private byte @Nullable [] taken;
    private List<byte[]> takenPipelines = List.of();
    private long takenNeededFrom;
    private long takenEnd;

    /** Snapshots that the disk does not hold yet. */
    private int unwritten;

    /** The machines that share the log. */
    record Machines(ConsumerMachine groups, PipelineMachine pipelines) {
        static Machines create() {
            return new Machines(ConsumerMachine.create(), PipelineMachine.create());
        }
    }

    ConsumerSnapshots(ReplicaLog log, Shard shard) {
        this.log = log;
        this.shard = shard;
    }

    /** The end of the stored snapshot: it covers all records below, and they are committed. */
    static long end(StoredState state) {
        byte[] applied = state.get(APPLIED);
        return applied == null || applied.length < APPLIED_BYTES
                ? 0
                : ByteBuffer.wrap(applied).getLong();
    }

    /**
     * The machines as of a stored snapshot.
     *
     * @param onGrowth gets the heap that the state takes at least; it may throw to end the loading
     * @throws MalformedConsumerDataException if the snapshot is damaged
     */
    Machines load(StoredState state, LongConsumer onGrowth) {
        forget();
        byte[] applied = state.get(APPLIED);
        if (applied == null) {
            if (log.lowMark() > 0) {
                throw new MalformedConsumerDataException(
                        "the log begins at " + log.lowMark() + ", but there is no snapshot");
            }
            chunksOnDisk = 0;
            pipelineChunksOnDisk = 0;
            bytes = 0;
            end = 0;
            return Machines.create();
        }
        if (applied.length < APPLIED_BYTES) {
            throw new MalformedConsumerDataException("the head of the snapshot is too short");
        }
        ByteBuffer header = ByteBuffer.wrap(applied);
        end = header.getLong();
        chunksOnDisk = header.getInt();
        pipelineChunksOnDisk = header.remaining() >= Integer.BYTES ? header.getInt() : 0;
        // All chunks but the last are full, and state is larger in the heap than on disk.
        long groupBytes = Math.max(0L, chunksOnDisk - 1) * CHUNK_BYTES;
        long pipelineBytes = Math.max(0L, pipelineChunksOnDisk - 1) * CHUNK_BYTES;
        bytes = groupBytes + pipelineBytes;
        onGrowth.accept(3 * groupBytes + pipelineBytes * 3 / 2);
        ByteBuffer groups = read(state, GROUPS, chunksOnDisk);
        ByteBuffer pipelines = read(state, PIPELINES, pipelineChunksOnDisk);
        bytes = (long) groups.remaining() + pipelines.remaining();
        return new Machines(
                ConsumerMachine.restore(groups),
                pipelineChunksOnDisk == 0
                        ? PipelineMachine.create()
                        : PipelineMachine.restore(pipelines, onGrowth));
    }

    private static ByteBuffer read(StoredState state, byte part, int chunks) {
        List<byte[]> all = new ArrayList<>();
        for (int i = 0; i < chunks; i++) {
            byte[] chunk = state.get(chunkKey(part, i));
            if (chunk == null) {
                throw new MalformedConsumerDataException(
                        "chunk " + i + " of the snapshot is missing");
            }
            all.add(chunk);
        }
        return ByteBuffer.wrap(ByteWriter.join(all));
    }

    /** Whether the log since the last snapshot takes long enough to replay for a new one. */
    boolean isDue(Machines machines) {
        long least = log.sizes().snapshotBytes();
        return machines.pipelines.view().isUsed()
                ? machines.groups.bytesSinceSnapshot() + machines.pipelines.weightSinceSnapshot()
                        > Math.max(least, 2 * bytes)
                : machines.groups.snapshotDue(least);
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
    void take(Machines machines, long atEnd) {
        if (taken == null) {
            taken = machines.groups.snapshot();
            takenPipelines =
                    machines.pipelines.view().isUsed() ? machines.pipelines.snapshot() : List.of();
            takenNeededFrom = machines.pipelines.neededFrom();
            bytes = taken.length + takenPipelines.stream().mapToLong(chunk -> chunk.length).sum();
            takenEnd = atEnd;
        }
    }

    /** Drops a snapshot that was taken but not stored: the log may lose its records. */
    void forget() {
        taken = null;
    }

    /**
     * Stores the kept snapshot if its records are committed, and drops the log before it, except
     * the records whose payloads pipelines need.
     */
    void committed(long committedEnd) {
        byte[] state = taken;
        if (state == null || committedEnd < takenEnd) {
            return;
        }
        taken = null;
        chunksOnDisk = write(GROUPS, split(state), chunksOnDisk);
        pipelineChunksOnDisk = write(PIPELINES, takenPipelines, pipelineChunksOnDisk);
        takenPipelines = List.of();
        ByteBuffer head =
                ByteBuffer.allocate(APPLIED_BYTES + Integer.BYTES)
                        .putLong(takenEnd)
                        .putInt(chunksOnDisk)
                        .putInt(pipelineChunksOnDisk);
        byte[] applied =
                Arrays.copyOf(
                        head.array(), pipelineChunksOnDisk == 0 ? APPLIED_BYTES : head.capacity());
        unwritten++;
        shard.write(new StoreOp.PutState(log.group(), APPLIED, applied), () -> unwritten--);
        log.trim(Math.min(takenEnd, takenNeededFrom));
    }

    private static List<byte[]> split(byte[] state) {
        List<byte[]> chunks = new ArrayList<>();
        for (int from = 0; from < state.length; from += CHUNK_BYTES) {
            chunks.add(Arrays.copyOfRange(state, from, Math.min(state.length, from + CHUNK_BYTES)));
        }
        return chunks;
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

    /** Whether the newest snapshot can be loaded from disk. */
    boolean isWritten() {
        return unwritten == 0;
    }

    private static byte[] chunkKey(byte part, int index) {
        return ByteBuffer.allocate(6).put((byte) 'c').put(part).putInt(index).array();
    }
}
