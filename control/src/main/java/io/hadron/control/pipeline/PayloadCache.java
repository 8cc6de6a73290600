package io.hadron.control.pipeline;

import io.hadron.control.log.LogRead;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.shard.HeapAccount.Use;
import io.hadron.control.shard.ReadMemory;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.state.PayloadRef.PayloadParts;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.wire.Failure;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads events and outputs from the log, and keeps the records that were used last. Shard thread
 * only.
 */
final class PayloadCache {
    /** Larger loads take turns with those of other partitions. */
    static final long LARGE_BYTES = 2 << 20;

    private static final long MOST_BYTES = 16L << 20;
    private static final long IDLE_MS = 5_000;
    private static final long RETRY_MS = 20;

    /** The share of the heap for the caches of all partitions. */
    private static final int HEAP_SHARE = 12;

    /** The share of a replication message that one read from disk takes. */
    private static final int READ_SHARE = 4;

    private final ReplicaLog log;
    private final LogReader reader;
    private final ReadMemory memory;
    private final SequencedMap<Long, ByteBuffer> records = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;
    private long loadingBytes;
    private boolean used;
    private boolean sweeping;
    private boolean closed;

    /** The bytes of all blobs of a call, or why they cannot be read. */
    record Loaded(List<ByteBuffer> payloads, @Nullable Failure failure) {}

    PayloadCache(ReplicaLog log, LogReader reader, ReadMemory memory) {
        this.log = log;
        this.reader = reader;
        this.memory = memory;
    }

    /** Keeps a log record, which must not change, if it has payloads and there is memory for it. */
    void put(long offset, ByteBuffer record) {
        int size = record.remaining();
        if (closed
                || !fits(size)
                || records.containsKey(offset)
                || !PipelineLogCodec.payloads(record).hasRemaining()) {
            return;
        }
        while (bytes + size > MOST_BYTES
                || reader.heap().used(Use.CACHE) + size > log.sizes().heapBytes() / HEAP_SHARE
                || !memory.tryTake(size)) {
            if (records.isEmpty()) {
                return;
            }
            evict();
        }
        records.put(offset, record);
        bytes += size;
        reader.heap().add(Use.CACHE, size);
        used = true;
        sweepLater();
    }

    private boolean fits(int size) {
        return size <= Math.min(MOST_BYTES, log.sizes().heapBytes() / HEAP_SHARE);
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }

    private void evict() {
        int size = records.pollFirstEntry().getValue().remaining();
        bytes -= size;
        reader.heap().add(Use.CACHE, -size);
        memory.giveBack(size);
    }

    private void sweepLater() {
        if (!sweeping && !records.isEmpty()) {
            sweeping = true;
            log.shard()
                    .schedule(
                            IDLE_MS,
                            () -> {
                                sweeping = false;
                                while (!used && !records.isEmpty()) {
                                    evict();
                                }
                                used = false;
                                sweepLater();
                            });
        }
    }

    /**
     * Reads committed blobs. The receiver is called once, on the shard, and may be called before
     * this method returns.
     */
    void load(List<PayloadRef> blobs, Consumer<Loaded> then) {
        long size = 0;
        for (PayloadRef blob : blobs) {
            size += blob.size();
        }
        if (size <= LARGE_BYTES || closed) {
            new Load(blobs, then).run();
        } else if (reader.heap().tryLoad(log.sizes().heapBytes(), size)) {
            long admitted = size;
            loadingBytes += admitted;
            new Load(
                            blobs,
                            loaded -> {
                                endLoading(admitted);
                                then.accept(loaded);
                            })
                    .run();
        } else {
            log.shard().schedule(RETRY_MS, () -> load(blobs, then));
        }
    }

    /**
     * As {@link #load}, for a caller that holds a lease of {@link LargePayloads}.
     *
     * @param room gives the buffer for the large blob at an index, of exactly its size
     */
    void loadLeased(List<PayloadRef> blobs, IntFunction<ByteBuffer> room, Consumer<Loaded> then) {
        new Load(blobs, room, then).run();
    }

    /** As above, on the heap. */
    void loadLeased(List<PayloadRef> blobs, Consumer<Loaded> then) {
        new Load(blobs, then).run();
    }

    private void endLoading(long size) {
        if (!closed) {
            loadingBytes -= size;
            reader.heap().loaded(size);
        }
    }

    private final class Load {
        private final List<PayloadRef> blobs;
        private final Consumer<Loaded> then;
        private final @Nullable ByteBuffer[] found;
        private final IntFunction<ByteBuffer> room;
        private int next;

        /** The last log offset at which parts were found to begin. */
        private long partsAt = -1;

        /** The bytes that the next blob has got from its parts. */
        private @Nullable ByteBuffer partial;

        Load(List<PayloadRef> blobs, Consumer<Loaded> then) {
            this(blobs, i -> ByteBuffer.allocate(blobs.get(i).size()), then);
        }

        Load(List<PayloadRef> blobs, IntFunction<ByteBuffer> room, Consumer<Loaded> then) {
            this.room = room;
            this.blobs = blobs;
            this.then = then;
            this.found = new ByteBuffer[blobs.size()];
        }

        void run() {
            used = true;
            for (; next < found.length; next++) {
                if (PayloadRef.TIMEOUT.equals(blobs.get(next))) {
                    found[next] = Events.timeout();
                } else if (found[next] == null) {
                    PayloadRef blob = blobs.get(next);
                    ByteBuffer record = records.get(blob.logOffset());
                    if (record == null) {
                        read(blob);
                        return;
                    }
                    found[next] = blob.in(record);
                }
            }
            then.accept(
                    new Loaded(Arrays.stream(found).map(Objects::requireNonNull).toList(), null));
        }

        private int filled() {
            return partial == null ? 0 : partial.position();
        }

        /** Returns the offset of the log record that is needed next. */
        private long wanted() {
            PayloadRef blob = blobs.get(next);
            return blob.logOffset() == partsAt
                    ? PayloadParts.offsetOf(blob, filled())
                    : blob.logOffset();
        }

        private void read(PayloadRef blob) {
            if (closed) {
                fail(ErrorCode.LEADER_CHANGED, "the leader's term has ended");
                return;
            }
            long offset = wanted();
            int bytes = log.sizes().messageBytes() / (blob.isLarge() ? 1 : READ_SHARE);
            // As a task of its own: reads that are answered at once must not nest.
            log.shard()
                    .execute(() ->
                            reader.read(log, offset, log.committedEnd(), bytes, this::arrived));
        }

        private void arrived(LogRead result) {
            switch (result) {
                case ReadResult.Batches(List<StoredBatch> batches) when !batches.isEmpty() -> {
                    long offset = wanted();
                    batches.forEach(this::take);
                    if (found[next] == null && wanted() == offset) {
                        fail(
                                ErrorCode.STORAGE_DAMAGED,
                                "record " + offset + " of the pipelines' log is not there");
                    } else {
                        run();
                    }
                }
                case ReadResult.Batches _, ReadResult.Overloaded _ ->
                        log.shard().schedule(RETRY_MS, this::run);
                case LogRead.BelowLowMark _ ->
                        fail(
                                ErrorCode.UNAVAILABLE,
                                "the inputs have moved within the pipelines' log");
                case ReadResult.Damaged bad ->
                        fail(
                                ErrorCode.STORAGE_DAMAGED,
                                "the pipelines' log at offset " + bad.offset() + ": " + bad.what());
            }
        }

        private void take(StoredBatch batch) {
            BatchReader inBatch =
                    batch.control() ? null : BatchRecords.open(BatchRecords.view(batch));
            ByteBuffer value = inBatch != null && inBatch.next() ? inBatch.record().value() : null;
            if (value != null && PipelineLogCodec.isOne(value)) {
                if (fits(value.remaining())) {
                    put(batch.baseOffset(), copy(value));
                }
                for (int i = next; i < found.length; i++) {
                    if (blobs.get(i).logOffset() == batch.baseOffset()) {
                        // A slice would keep its whole record, and a join reads 1,000 records.
                        found[i] = copy(blobs.get(i).in(value));
                    }
                }
            } else if (value != null && PayloadParts.isOne(value) && found[next] == null) {
                takePart(value, batch.baseOffset());
            }
            batch.payload().release();
        }

        private void takePart(ByteBuffer part, long offset) {
            PayloadRef blob = blobs.get(next);
            if (PayloadParts.firstOffset(part, offset) != blob.logOffset()) {
                return;
            }
            partsAt = blob.logOffset();
            if (offset == wanted()) {
                ByteBuffer target =
                        partial != null
                                ? partial
                                : blob.isLarge()
                                        ? room.apply(next)
                                        : ByteBuffer.allocate(blob.size());
                target.put(PayloadParts.bytesOf(blob, target.position(), part));
                partial = target.hasRemaining() ? target : null;
                if (partial == null) {
                    found[next] = target.flip();
                }
            }
        }

        private void fail(ErrorCode code, String message) {
            then.accept(new Loaded(List.of(), Failures.of(code, message)));
        }
    }

    void close() {
        endLoading(loadingBytes);
        closed = true;
        while (!records.isEmpty()) {
            evict();
        }
    }
}
