package io.hadron.control.compaction;

import io.hadron.proto.batch.BatchView;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.Store;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** Reads a committed part of a log from the store, one step at a time. Blocks on the disk. */
final class LogScan {
    /** A batch has failed its check. */
    static final class DamageException extends RuntimeException {
        private static final long serialVersionUID = 1;

        final long offset;

        DamageException(ReadOutcome.Corrupt damage) {
            super("the batch at offset " + damage.offset() + " is damaged: " + damage.what());
            this.offset = damage.offset();
        }
    }

    private final Store store;
    private final long group;
    private final ByteBuffer buffer;
    private final int mostBatchBytes;
    private final LongConsumer spent;
    private long from;
    private long next;

    /**
     * @param spent gets the size of each read
     */
    LogScan(Store store, long group, ByteBuffer buffer, int mostBatchBytes, LongConsumer spent) {
        this.mostBatchBytes = mostBatchBytes;
        this.store = store;
        this.group = group;
        this.buffer = buffer;
        this.spent = spent;
    }

    void seek(long offset) {
        next = offset;
    }

    /** The first offset of the last step. A gap may begin before it. */
    long from() {
        return from;
    }

    long next() {
        return next;
    }

    /**
     * Returns the next batches that begin below {@code end}. They are valid until the next call.
     * Skips offsets that a trim has deleted.
     */
    List<BatchView> step(long end) {
        ByteBuffer target = buffer;
        while (next < end) {
            from = next;
            switch (store.readOnce(group, next, Long.MAX_VALUE, target.clear())) {
                case ReadOutcome.Batches _ -> {
                    return split(target.flip(), end);
                }
                case ReadOutcome.TooSmall small -> target = roomFor(small.neededBytes());
                case ReadOutcome.BelowLowMark below -> next = below.lowMark();
                case ReadOutcome.Corrupt damage -> throw new DamageException(damage);
                case ReadOutcome.EndOfLog last ->
                        throw new IllegalStateException(
                                "the log ends at " + last.end() + ", before " + end);
            }
        }
        return List.of();
    }

    private ByteBuffer roomFor(int batchBytes) {
        if (batchBytes > mostBatchBytes) {
            throw new IllegalStateException(
                    "the batch at offset "
                            + next
                            + " has "
                            + batchBytes
                            + " bytes, and this heap allows "
                            + mostBatchBytes
                            + "; raise HADRON_HEAP");
        }
        return ByteBuffer.allocate(batchBytes);
    }

    private List<BatchView> split(ByteBuffer read, long end) {
        spent.accept(read.limit());
        List<BatchView> batches = new ArrayList<>();
        for (int at = 0; at < read.limit() && next < end; ) {
            BatchView batch = BatchView.of(read, at);
            batches.add(batch);
            at += batch.sizeBytes();
            next = batch.nextOffset();
        }
        return batches;
    }
}
