package io.hadron.proto.batch;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a batch of records or a term start. A batch and its copy have the same fingerprint.
 *
 * @param records the number of records; 0 for a term start
 * @param content the CRC of the batch without its producer, or the term
 */
public record Fingerprint(long offset, long end, long maxTimestamp, int records, long content) {
    static final int BYTES = 4 * Long.BYTES + Integer.BYTES;

    /** The result of a comparison. */
    public enum Match {
        SAME,
        DIFFERENT,
        /** Retention or key compaction has removed the evidence. */
        UNKNOWN
    }

    static Fingerprint of(BatchView batch, @Nullable Landmark start) {
        return new Fingerprint(
                batch.baseOffset(),
                batch.nextOffset(),
                batch.maxTimestamp(),
                start == null ? batch.recordCount() : 0,
                start == null ? CopiedBatches.plainCrc(batch) : start.number());
    }

    /** Compares with the batch that holds {@link #offset} in the source's log. */
    public Match compare(BatchView batch) {
        Landmark landmark = Landmark.of(batch);
        if (GapBatch.is(batch) || (landmark != null && landmark.isLoss())) {
            return Match.UNKNOWN;
        }
        Fingerprint found = of(batch, landmark);
        if (equals(found)) {
            return Match.SAME;
        }
        boolean thinned =
                records > 0 && !batch.isControl() && (batch.isThinned() || records < end - offset);
        return thinned
                        && found.offset == offset
                        && found.end == end
                        && found.maxTimestamp == maxTimestamp
                ? Match.UNKNOWN
                : Match.DIFFERENT;
    }

    static void write(@Nullable Fingerprint print, ByteBuffer out) {
        if (print == null) {
            out.put(new byte[BYTES]);
        } else {
            out.putLong(print.offset)
                    .putLong(print.end)
                    .putLong(print.maxTimestamp)
                    .putInt(print.records)
                    .putLong(print.content);
        }
    }

    static @Nullable Fingerprint read(ByteBuffer in) {
        Fingerprint print =
                new Fingerprint(
                        in.getLong(), in.getLong(), in.getLong(), in.getInt(), in.getLong());
        return print.end == 0 ? null : print;
    }
}
