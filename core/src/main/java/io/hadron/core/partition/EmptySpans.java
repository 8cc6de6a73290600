package io.hadron.core.partition;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts the offsets without a record in the wide gaps and thinned batches of a copy, in bounded
 * memory. When the spans become too many, close neighbors are joined. A count that begins inside a
 * span may be too low; all others are exact.
 */
public final class EmptySpans {
    static final int MOST = 128;

    private record Span(long from, long to, long empty) {}

    private final List<Span> spans = new ArrayList<>(0);

    /** Adds a span behind all others. */
    public void add(long from, long to, long empty) {
        spans.add(new Span(from, to, empty));
        if (spans.size() > MOST) {
            int best = 0;
            for (int i = 1; i < MOST; i++) {
                best = recordsOfPair(i) < recordsOfPair(best) ? i : best;
            }
            Span second = spans.remove(best + 1);
            Span first = spans.get(best);
            spans.set(best, new Span(first.from, second.to, first.empty + second.empty));
        }
    }

    /** The records in a span bound the error of a count. */
    private long recordsOfPair(int index) {
        Span first = spans.get(index);
        Span second = spans.get(index + 1);
        return second.to - first.from - first.empty - second.empty;
    }

    public long countFrom(long offset) {
        long count = 0;
        for (Span span : spans) {
            count += Math.max(0, span.empty - Math.max(0, offset - span.from));
        }
        return count;
    }

    /** Counts from this offset on are exact. */
    public long exactFrom() {
        for (Span span : spans.reversed()) {
            if (span.empty < span.to - span.from) {
                return span.to;
            }
        }
        return 0;
    }

    public void forgetBelow(long offset) {
        spans.removeIf(span -> span.to <= offset);
    }

    public byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(spans.size() * 3 * Long.BYTES);
        spans.forEach(span -> out.putLong(span.from).putLong(span.to).putLong(span.empty));
        return out.array();
    }

    public void restore(byte[] bytes) {
        for (ByteBuffer in = ByteBuffer.wrap(bytes); in.hasRemaining(); ) {
            add(in.getLong(), in.getLong(), in.getLong());
        }
    }
}
