package io.hadron.storage;

import io.hadron.storage.WriteRefusal.Reason;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change of a log or a state, as part of a {@link StoreWrite}. */
public sealed interface StoreOp {
    /** Id of the control group that owns the log and the state. Not negative. */
    long group();

    /**
     * Appends a record batch (Kafka's format, version 2) without changing its bytes.
     *
     * @param baseOffset the end of the log after all operations before this one; must equal the
     *     base offset in the batch's header
     * @param lastOffset offset of the last record in the batch
     * @param batch the whole batch, between position and limit
     */
    record Append(long group, long baseOffset, long lastOffset, ByteBuffer batch)
            implements StoreOp {
        public Append {
            requireGroup(group);
            if (baseOffset < 0 || lastOffset < baseOffset || lastOffset == Long.MAX_VALUE) {
                throw new IllegalArgumentException("offsets " + baseOffset + ".." + lastOffset);
            }
        }
    }

    /**
     * Sets a key of the state. The store does not copy the arrays, so they must not change
     * afterwards.
     */
    record PutState(long group, byte[] key, byte[] value) implements StoreOp {
        public PutState {
            requireGroup(group);
        }
    }

    /** Removes a key of the state. Does nothing if the key is absent. */
    record DeleteState(long group, byte[] key) implements StoreOp {
        public DeleteState {
            requireGroup(group);
        }
    }

    /** Removes the keys of the state from one up to, but without, a later one. */
    record DeleteStateRange(long group, byte[] from, byte[] to) implements StoreOp {
        public DeleteStateRange {
            requireGroup(group);
            if (Arrays.compareUnsigned(from, to) >= 0) {
                throw new IllegalArgumentException("an empty range of keys");
            }
        }
    }

    /** Removes all keys of the state, but keeps the log. */
    record ClearState(long group) implements StoreOp {
        public ClearState {
            requireGroup(group);
        }
    }

    /**
     * Raises the low mark. Batches completely below it are deleted later, many at a time. A mark at
     * or below the present one changes nothing. A mark beyond the end empties the log, which then
     * begins and ends at that mark; a new replica uses this to start in the middle of a log.
     */
    record TrimPrefix(long group, long newLowMark) implements StoreOp {
        public TrimPrefix {
            requireGroup(group);
            requireOffset(newLowMark);
        }
    }

    /**
     * Deletes the batch that contains {@code newEnd} and all later batches. The log then ends at
     * the base offset of that batch. An end at or beyond the present one changes nothing; an end
     * below the low mark is refused. Within one write, appends to the same log may follow this
     * operation but not precede it.
     */
    record TruncateSuffix(long group, long newEnd) implements StoreOp {
        public TruncateSuffix {
            requireGroup(group);
            requireOffset(newEnd);
        }
    }

    /**
     * Swaps stored batches for others with the same offsets. Must be the only operation of its
     * write.
     *
     * @param batches in the order of the log, each between position and limit. Each batch takes the
     *     place of one or more whole stored batches, and has no later timestamp than they have. The
     *     low mark counts as the start of a batch
     */
    record Replace(long group, List<ByteBuffer> batches) implements StoreOp {
        public Replace {
            requireGroup(group);
            batches = batches.stream().map(ByteBuffer::slice).toList();
            if (batches.isEmpty()) {
                throw new IllegalArgumentException("no batch to store");
            }
        }

        public long bytes() {
            return batches.stream().mapToLong(ByteBuffer::remaining).sum();
        }

        /**
         * Returns the rule that the batches break in a log with these bounds, or null. The store
         * checks the borders of batches.
         */
        public @Nullable WriteRefusal check(LogBounds bounds, StorageLimits limits) {
            long next = bounds.lowMark();
            for (ByteBuffer batch : batches) {
                int size = batch.remaining();
                if (size > limits.maxBatch()) {
                    return new WriteRefusal(Reason.TOO_LARGE, group, "batch of " + size + " bytes");
                }
                if (size < BatchFrame.HEADER_BYTES) {
                    return new WriteRefusal(Reason.BAD_BATCH, group, "batch of " + size + " bytes");
                }
                long base = BatchFrame.baseOffset(batch, 0);
                long last = BatchFrame.lastOffset(batch, 0);
                String problem = BatchFrame.headerProblem(batch, 0, size, base, last);
                if (problem != null) {
                    return new WriteRefusal(Reason.BAD_BATCH, group, problem);
                }
                if (base < next || last < base || last >= bounds.end()) {
                    return misfit(batch);
                }
                next = last + 1;
            }
            return null;
        }

        /** The refusal for a batch whose offsets are not those of whole stored batches. */
        public WriteRefusal misfit(ByteBuffer batch) {
            return new WriteRefusal(
                    Reason.BAD_CUT,
                    group,
                    "no whole batches at "
                            + BatchFrame.baseOffset(batch, 0)
                            + ".."
                            + BatchFrame.lastOffset(batch, 0));
        }
    }

    /**
     * Ends a series of {@link Replace} with the true size of the batches from the low mark up to
     * {@code end}, the end of a batch. A store may estimate the size of a log after a trim among
     * replaced batches. Must be the only operation of its write.
     */
    record SetSize(long group, long end, long bytes) implements StoreOp {
        public SetSize {
            requireGroup(group);

            requireOffset(end);
        }
    }

    /** Whether the operation must be the only one of its write. */
    default boolean standsAlone() {
        return this instanceof Replace || this instanceof SetSize;
    }

    /**
     * Deletes a log and its state for good. Allowed only after the tombstone of the control group
     * is committed.
     */
    record DropLog(long group) implements StoreOp {
        public DropLog {
            requireGroup(group);
        }
    }

    private static void requireGroup(long group) {
        if (group < 0 || group == Long.MAX_VALUE) {
            throw new IllegalArgumentException("control group " + group);
        }
    }

    private static void requireOffset(long offset) {
        if (offset < 0) {
            throw new IllegalArgumentException("offset " + offset);
        }
    }
}
