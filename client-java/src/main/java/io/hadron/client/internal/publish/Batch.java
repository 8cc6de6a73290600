package io.hadron.client.internal.publish;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.frame.FrameCodec;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.ProduceRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records of one partition that are sent together. The batch owns direct memory that starts with
 * room for the frame's head, so that the request is one buffer and is never copied. The memory
 * grows with the records.
 *
 * <p>While the batch is being filled, the lock of its queue protects it. Afterwards, only the event
 * loop uses it.
 */
final class Batch {
    /** Room for the head of a PRODUCE frame, in bytes. */
    static final int HEADROOM = 64;

    private static final Logger LOG = LoggerFactory.getLogger(Batch.class);
    private static final int KEPT_CALLBACKS = 1 << 16;

    /**
     * A batch with more records is large enough without a long gap, and stops reading the clock.
     */
    private static final int TIMED_RECORDS = 48;

    private static final int FIRST_BYTES = 1 << 10;

    /** Beyond this size the memory grows to the capacity in one step, which saves copies. */
    private static final int DOUBLING_BYTES = 64 << 10;

    private final int capacity;
    private ByteBuf memory;
    private ByteBuffer bytes;
    private boolean memoryWasNeeded;
    private final BatchBuilder builder;
    private ReceiptCallback[] callbacks = new ReceiptCallback[16];
    private final BitSet byCount = new BitSet();
    private int count;
    private long openedNanos;
    private long filledNanos;
    private int builtBytes;
    private final List<Runnable> doneActions = new ArrayList<>(0);

    private boolean awaiting;
    private boolean mayBeApplied;
    private boolean expired;
    private int attempts;

    /**
     * @param recordBytes room for the first record; 0 = unknown
     */
    Batch(int batchBytes, int recordBytes, BatchCodec codec) {
        capacity = HEADROOM + batchBytes;
        memory = allocate(Math.min(capacity, Math.max(FIRST_BYTES, HEADROOM + recordBytes)));
        bytes = memory.nioBuffer(0, memory.capacity());
        builder = new BatchBuilder(codec);
    }

    private static ByteBuf allocate(int size) {
        try {
            return Unpooled.directBuffer(size);
        } catch (OutOfMemoryError e) {
            String problem = "the JVM has no direct memory for a batch of " + size + " bytes";
            throw HadronException.of(
                    Failures.of(ErrorCode.BACKPRESSURE, HadronException.Outcome.DEFINITE, problem)
                            .fault()
                            .withAdvice(
                                    "Raise -XX:MaxDirectMemorySize, or lower bufferBytes. With"
                                            + " -XX:+DisableExplicitGC, add --enable-native-access=ALL-UNNAMED."),
                    e);
        }
    }

    /** The time of the last record, or of an earlier one if the batch has many. */
    long filledNanos() {
        return filledNanos;
    }

    /** Returns the size that the batch may reach, without the head of its frame. */
    int capacity() {
        return capacity - HEADROOM;
    }

    int allocatedBytes() {
        return bytes.capacity();
    }

    /** Returns whether records have needed that much memory since the last call. */
    boolean takeWasNeeded() {
        boolean needed = memoryWasNeeded;
        memoryWasNeeded = false;
        return needed;
    }

    /** Moves the records to larger memory. Returns false if the batch has reached its capacity. */
    private boolean grow() {
        int size = bytes.capacity();
        if (size == capacity) {
            return false;
        }
        ByteBuf larger = allocate(size < DOUBLING_BYTES ? Math.min(2 * size, capacity) : capacity);
        bytes = larger.nioBuffer(0, larger.capacity());
        builder.moveTo(bytes.position(HEADROOM));
        memory.release();
        memory = larger;
        return true;
    }

    /** Empties the batch to fill it again. */
    void open(long nowNanos) {
        bytes.clear().position(HEADROOM);
        builder.begin(bytes);
        count = 0;
        byCount.clear();
        openedNanos = nowNanos;
        filledNanos = nowNanos;
        builtBytes = 0;
        awaiting = false;
        mayBeApplied = false;
        expired = false;
        attempts = 0;
    }

    /**
     * Adds a record.
     *
     * @param dependsOnCount whether the partitioner chose the partition, so that the choice depends
     *     on the number of partitions
     * @return false if the batch has no room for the record
     */
    boolean append(
            Event event,
            long timestamp,
            List<RecordHeader> headers,
            boolean dependsOnCount,
            ReceiptCallback callback) {
        while (!builder.tryAppend(timestamp, event.key(), event.value(), headers)) {
            if (!grow()) {
                return false;
            }
        }
        added(callback, dependsOnCount);
        return true;
    }

    /**
     * Adds a record of another batch.
     *
     * @return false if the batch has no room for the record
     */
    boolean append(RecordView record, Repacking.Taken taken) {
        while (!builder.tryAppend(
                record.timestamp(), record.key(), record.value(), record.headers())) {
            if (!grow()) {
                return false;
            }
        }
        added(taken.callback(), taken.byCount());
        return true;
    }

    private void added(ReceiptCallback callback, boolean dependsOnCount) {
        if (count == callbacks.length) {
            callbacks = Arrays.copyOf(callbacks, count * 2);
        }
        if (dependsOnCount) {
            byCount.set(count);
        }
        if (count > 0 && count < TIMED_RECORDS) {
            filledNanos = System.nanoTime();
        }
        callbacks[count++] = callback;
    }

    /**
     * Returns whether the batch has records whose partition depends on the number of partitions.
     */
    boolean dependsOnCount() {
        return !byCount.isEmpty();
    }

    /** Passes each record and its callback to the sink. */
    void unpack(BatchReader reader, Repacking.Sink sink) {
        if (builtBytes == 0) {
            stamp(ProducerStamp.NONE, Compression.NONE);
        }
        reader.open(BatchView.of(bytes.clear(), HEADROOM));
        for (int i = 0; reader.next(); i++) {
            sink.record(
                    reader.record(),
                    new Repacking.Taken(callbacks[i], byCount.get(i), openedNanos));
        }
    }

    /**
     * Moves the actions of {@link #onDone} to the batches that now contain this batch's records.
     * The actions run when all of those batches are done.
     */
    void handOver(List<Batch> parts) {
        int[] left = {parts.size()};
        List<Runnable> actions = List.copyOf(doneActions);
        doneActions.clear();
        if (!actions.isEmpty()) {
            for (Batch part : parts) {
                part.onDone(() -> {
                    if (--left[0] == 0) {
                        actions.forEach(Runnable::run);
                    }
                });
            }
            if (parts.isEmpty()) {
                actions.forEach(Runnable::run);
            }
        }
        forgetCallbacks();
    }

    int records() {
        return count;
    }

    long openedNanos() {
        return openedNanos;
    }

    int attempts() {
        return attempts;
    }

    /** Returns whether an attempt is waiting for its answer. */
    boolean awaiting() {
        return awaiting;
    }

    /** Returns whether the node may have stored the batch in an earlier attempt. */
    boolean mayBeApplied() {
        return mayBeApplied;
    }

    /** Returns whether the batch timed out while an attempt was waiting for its answer. */
    boolean expired() {
        return expired;
    }

    void expire() {
        expired = true;
    }

    /** Sets the batch's producer and sequence number, and encodes the batch on the first call. */
    void stamp(ProducerStamp stamp, Compression compression) {
        if (builtBytes == 0) {
            memoryWasNeeded |=
                    4L * builder.sizeBytes() > Math.min(bytes.capacity(), DOUBLING_BYTES);
            builtBytes = builder.build(stamp, compression).remaining();
        } else {
            BatchView.setProducer(bytes.clear(), HEADROOM, stamp);
        }
    }

    /**
     * Returns the frame of a new attempt. It shares the batch's memory and holds a reference to it.
     */
    ByteBuf begin(long correlation, ProduceRequest request) {
        attempts++;
        awaiting = true;
        int start = HEADROOM - FrameCodec.headBytes(request);
        FrameCodec.write(
                bytes.clear().position(start),
                FrameKind.REQUEST,
                Method.PRODUCE,
                correlation,
                request,
                builtBytes);
        return memory.retainedSlice(start, HEADROOM - start + builtBytes)
                .writerIndex(HEADROOM - start + builtBytes);
    }

    /**
     * Notes the end of an attempt.
     *
     * @param unknown whether the node may have stored the batch
     */
    void ended(boolean unknown) {
        awaiting = false;
        mayBeApplied |= unknown;
    }

    /** Notes that no attempt so far has stored the batch. */
    void certainlyNotApplied() {
        mayBeApplied = false;
    }

    /** Runs the action after all callbacks were called. */
    void onDone(Runnable action) {
        doneActions.add(action);
    }

    /** Calls the callbacks with their offsets. */
    void succeed(int partition, long baseOffset, boolean duplicate) {
        for (int i = 0; i < count; i++) {
            try {
                callbacks[i].published(partition, baseOffset + i, duplicate);
            } catch (Throwable e) {
                LOG.error("a receipt callback failed", e);
            }
        }
        forgetCallbacks();
    }

    /** Calls the callbacks with an error. */
    void fail(HadronException error) {
        for (int i = 0; i < count; i++) {
            try {
                callbacks[i].failed(error);
            } catch (Throwable e) {
                LOG.error("a receipt callback failed", e);
            }
        }
        forgetCallbacks();
    }

    private void forgetCallbacks() {
        if (callbacks.length > KEPT_CALLBACKS) {
            callbacks = new ReceiptCallback[16];
        } else {
            Arrays.fill(callbacks, 0, count, null);
        }
        count = 0;
        if (!doneActions.isEmpty()) {
            List<Runnable> actions = List.copyOf(doneActions);
            doneActions.clear();
            actions.forEach(Runnable::run);
        }
    }

    /** Returns whether the memory can be reused, since no frame references it. */
    boolean isAlone() {
        return memory.refCnt() == 1;
    }

    void free() {
        memory.release();
    }
}
