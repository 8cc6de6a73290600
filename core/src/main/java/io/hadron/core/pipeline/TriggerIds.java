package io.hadron.core.pipeline;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.rows.RowKey;
import io.hadron.core.rows.RowTable;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The triggers that a pipeline with {@code unique} has read, as eight bytes each. They lie in
 * sorted segments, which are forgotten as a whole. Part of the stored format.
 */
public final class TriggerIds {
    /**
     * A segment spans this part of {@code dedupe}, and so an id is kept at most that much longer.
     */
    private static final int SEGMENTS = 32;

    private static final int SEGMENT_IDS = 16_384;
    private static final int SEGMENT_BYTES = 64;

    private final Deque<Segment> segments = new ArrayDeque<>();

    /** The segments that no longer change, so that snapshots need not repeat them. */
    private final RowTable rows;

    private long count;
    private long evictedMs;

    private static final class Segment {
        final long firstMs;
        long lastMs;
        long[] ids = new long[4];
        int size;

        /** The number of the segment's row; 0 = it has none. */
        long row;

        /**
         * The partitioning hash of the first key, and the greatest divisor of its distances to all
         * others.
         */
        int hash = -1;

        int stride;

        Segment(long firstMs) {
            this.firstMs = firstMs;
        }

        void noteKey(long keyHash) {
            int next = (int) (keyHash >>> 32) & Integer.MAX_VALUE;
            hash = hash < 0 ? next : hash;
            for (int other = Math.abs(next - hash); other != 0; ) {
                int rest = stride % other;
                stride = other;
                other = rest;
            }
        }

        Segment copy() {
            Segment copy = new Segment(firstMs);
            copy.lastMs = lastMs;
            copy.ids = ids.clone();
            copy.size = size;
            copy.hash = hash;
            copy.stride = stride;
            return copy;
        }

        void write(ByteWriter out) {
            PipelineRecords.numbers(out, firstMs, lastMs, hash + 1L, stride, size);
            for (int i = 0; i < size; i++) {
                out.writeSigned(ids[i] - (i == 0 ? 0 : ids[i - 1]));
            }
        }

        int find(long id) {
            return Arrays.binarySearch(ids, 0, size, id);
        }

        void insert(long id) {
            int at = -find(id) - 1;
            if (size == ids.length) {
                ids = Arrays.copyOf(ids, Math.min(SEGMENT_IDS, size + size / 8 + 4));
            }
            System.arraycopy(ids, at, ids, at + 1, size++ - at);
            ids[at] = id;
        }
    }

    TriggerIds(Rows rows) {
        this.rows = rows.table();
    }

    /**
     * Remembers a trigger, and returns false if it is known. The key counts too, so a producer that
     * gives two orders one id loses neither.
     */
    boolean add(InputEvent trigger, long atMs, long dedupeMs) {
        if (trigger.id() == 0) {
            return true;
        }
        if (has(trigger.id(), trigger.keyCheck())) {
            return false;
        }
        Segment last = segments.peekLast();
        if (last == null || last.size == SEGMENT_IDS || atMs - last.firstMs > dedupeMs / SEGMENTS) {
            last = new Segment(atMs);
            segments.add(last);
        }
        if (trigger.keyHash() != InputEvent.NO_KEY) {
            last.noteKey(trigger.keyHash());
        }
        unshelve(last);
        last.insert(trigger.id() ^ trigger.keyCheck());
        last.lastMs = atMs;
        count++;
        return true;
    }

    /** See {@link PipelineEntry.IdsForgotten}. */
    void forgetOldest(boolean early) {
        Segment oldest = segments.remove();
        unshelve(oldest);
        count -= oldest.size;
        evictedMs = early ? oldest.lastMs : evictedMs;
    }

    public boolean has(long id, long keyCheck) {
        for (Segment segment : segments) {
            if (segment.find(id ^ keyCheck) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Tells whether publishers choose another partition for the key of a remembered trigger. */
    boolean hasGuests(int partition, int partitions) {
        return segments.stream()
                .anyMatch(each ->
                        each.hash >= 0
                                && (each.hash % partitions != partition
                                        || each.stride % partitions != 0));
    }

    public boolean isEmpty() {
        return segments.isEmpty();
    }

    /** Returns when the oldest segment got its last id. */
    public long oldestMs() {
        return segments.element().lastMs;
    }

    /** Returns when the newest id was read that was forgotten for lack of heap, or 0. */
    public long evictedMs() {
        return evictedMs;
    }

    public long heapBytes() {
        return (Long.BYTES + 1) * count + (long) SEGMENT_BYTES * segments.size();
    }

    void write(ByteWriter out) {
        out.writeNumber(evictedMs);
        Lists.write(out, segments, segment -> segment.write(out));
    }

    void read(ByteReader in) {
        evictedMs = in.readNumber();
        Lists.each(in, () -> readSegment(in));
    }

    void shelve() {
        for (Segment segment : segments) {
            if (segment.row == 0 && !segment.equals(segments.getLast())) {
                ByteWriter out = new ByteWriter();
                segment.write(out);
                segment.row = rows.end().offset() + 1;
                rows.insert(RowKey.of(segment.row), out.toBytes());
            }
        }
    }

    void unshelve() {
        rows.drop();
        segments.forEach(segment -> segment.row = 0);
    }

    private void unshelve(Segment segment) {
        if (segment.row != 0) {
            rows.delete(RowKey.of(segment.row));
            segment.row = 0;
        }
    }

    void writeWithRows(ByteWriter out) {
        out.writeNumber(evictedMs);
        rows.write(out);
        Lists.write(
                out,
                segments,
                segment -> {
                    out.writeNumber(segment.row);
                    if (segment.row == 0) {
                        segment.write(out);
                    }
                });
    }

    void readWithRows(ByteReader in) {
        evictedMs = in.readNumber();
        rows.read(in);
        Lists.each(
                in,
                () -> {
                    long row = in.readNumber();
                    readSegment(
                            row == 0
                                    ? in
                                    : new ByteReader(
                                            ByteBuffer.wrap(rows.require(RowKey.of(row)))));
                    segments.getLast().row = row;
                });
    }

    void readSegment(ByteReader in) {
        Segment segment = new Segment(in.readNumber());
        segment.lastMs = in.readNumber();
        segment.hash = (int) (in.readNumber() - 1);
        segment.stride = in.readInt();
        segment.size = in.readCount(1);
        segment.ids = new long[segment.size];
        for (int i = 0; i < segment.size; i++) {
            segment.ids[i] = in.readSigned() + (i == 0 ? 0 : segment.ids[i - 1]);
        }
        count += segment.size;
        segments.add(segment);
    }

    // ------------------------------------------------------------------ copies

    /** The segments that a copy has. */
    static final class Sent {
        private List<Segment> segments = List.of();
        private int lastSize;
    }

    /** The range of its segments that a copy keeps. Those of the round follow them. */
    record Kept(int from, int count, long evictedMs) {
        void write(ByteWriter out) {
            PipelineRecords.numbers(out, from, count, evictedMs);
        }

        static Kept read(ByteReader in) {
            return new Kept(in.readInt(), in.readInt(), in.readNumber());
        }
    }

    boolean differFrom(Sent sent) {
        return !sent.segments.equals(List.copyOf(segments))
                || (!isEmpty() && segments.getLast().size != sent.lastSize);
    }

    /** Passes on a writer for each segment that the copy lacks. A writer may run later. */
    Kept export(Sent sent, Consumer<Consumer<ByteWriter>> lacking) {
        List<Segment> old = sent.segments;
        if (!old.isEmpty() && old.getLast().size != sent.lastSize) {
            old = old.subList(0, old.size() - 1);
        }
        List<Segment> now = List.copyOf(segments);
        int from = now.isEmpty() ? 0 : Math.max(0, old.indexOf(now.getFirst()));
        int kept = 0;
        while (kept < Math.min(now.size(), old.size() - from)
                && now.get(kept).equals(old.get(from + kept))) {
            kept++;
        }
        for (Segment segment : now.subList(kept, now.size())) {
            // Only the last segment still changes.
            lacking.accept((segment.equals(now.getLast()) ? segment.copy() : segment)::write);
        }
        sent.segments = now;
        sent.lastSize = now.isEmpty() ? 0 : now.getLast().size;
        return new Kept(from, kept, evictedMs);
    }

    void keep(Kept kept) {
        List<Segment> left = segments.stream().skip(kept.from).limit(kept.count).toList();
        segments.stream().filter(segment -> !left.contains(segment)).forEach(this::unshelve);
        segments.clear();
        segments.addAll(left);
        count = left.stream().mapToLong(segment -> segment.size).sum();
        evictedMs = kept.evictedMs;
    }
}
