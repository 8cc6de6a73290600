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
 * @param work the id of an event that Hadron has made; otherwise null
 */
public record EventIdentity(long origin, @Nullable UUID work) {
    private static final int WORK_HEAP_BYTES = 56;

    public EventIdentity {
        if (origin <= 0) {
            throw new IllegalArgumentException("an origin must be positive: " + origin);
        }
    }

    /** Returns another identity for each positive number. Part of the stored format. */
    public EventIdentity renewed(long number) {
        return new EventIdentity(
                Math.max(1, origin ^ number),
                work == null
                        ? null
                        : new UUID(
                                work.getMostSignificantBits(),
                                work.getLeastSignificantBits() ^ number));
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
