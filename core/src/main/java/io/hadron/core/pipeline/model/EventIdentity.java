package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The identity of an instance's event, from feature level 14 on. Idempotency keys and the ids of
 * outputs follow from it, so they are equal in each cluster that has the event.
 *
 * @param origin the random id of the term that has stored the event
 * @param work the id of an event that Hadron has made or redriven; otherwise null
 */
public record EventIdentity(long origin, @Nullable UUID work) {
    private static final int WORK_HEAP_BYTES = 56;

    /**
     * The original of a redriven event. Keys and ids follow from its place, as they did at first.
     */
    public record Original(long origin, int partition, long offset) {
        private static final int OFFSET_BITS = 48;
        private static final int PARTITION_BITS = 14;

        /** Reads the bits that {@code WorkIds.ofRecord} writes. Returns null for any other id. */
        public static @Nullable Original of(UUID work) {
            long high = work.getMostSignificantBits();
            long low = work.getLeastSignificantBits();
            if (high >= 0 || (low >>> (OFFSET_BITS + PARTITION_BITS)) != 1) {
                return null;
            }
            return new Original(
                    high & Long.MAX_VALUE,
                    (int) (low >>> OFFSET_BITS) & ((1 << PARTITION_BITS) - 1),
                    low & ((1L << OFFSET_BITS) - 1));
        }
    }

    public EventIdentity {
        if (origin <= 0) {
            throw new IllegalArgumentException("an origin must be positive: " + origin);
        }
    }

    /** Returns another identity for each positive number. Part of the stored format. */
    public EventIdentity renewed(long number) {
        return new EventIdentity(
                Math.max(1, origin ^ number), work == null ? null : renewedWork(work, number));
    }

    /** The id of an original changes in its origin, like that original's own identity. */
    private static UUID renewedWork(UUID id, long number) {
        long high = id.getMostSignificantBits();
        long low = id.getLeastSignificantBits();
        return Original.of(id) == null
                ? new UUID(high, low ^ number)
                : new UUID(high ^ number, low);
    }

    /** Returns the event's part in the ids of the records that its instance makes. */
    public String cause(long offset) {
        if (work == null) {
            return origin + "/" + offset;
        }
        Original first = Original.of(work);
        return first == null ? work.toString() : first.origin() + "/" + first.offset();
    }

    /** Instances share an identity that has only an origin. */
    public static int heapBytes(@Nullable EventIdentity event) {
        return event == null || event.work == null ? 0 : WORK_HEAP_BYTES;
    }

    public static void write(ByteWriter out, @Nullable EventIdentity event) {
        out.writeNumber(event == null ? 0 : event.origin);
        if (event != null) {
            writeWork(out, event.work);
        }
    }

    public static @Nullable EventIdentity read(ByteReader in) {
        long origin = in.readNumber();
        return origin == 0 ? null : new EventIdentity(origin, readWork(in));
    }

    public static void writeWork(ByteWriter out, @Nullable UUID work) {
        out.writeFlag(work != null);
        if (work != null) {
            out.writeSigned(work.getMostSignificantBits());
            out.writeSigned(work.getLeastSignificantBits());
        }
    }

    public static @Nullable UUID readWork(ByteReader in) {
        return in.readFlag() ? new UUID(in.readSigned(), in.readSigned()) : null;
    }
}
