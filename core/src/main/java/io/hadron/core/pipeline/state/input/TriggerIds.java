package io.hadron.core.pipeline.state.input;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.CopyItem;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The triggers with an id that a pipeline has read, as eight bytes each. They lie in sorted
 * segments, which are forgotten as a whole. Part of the stored format.
 */
public final class TriggerIds {
    /**
     * A segment spans this part of {@code dedupe}, and so an id is kept at most that much longer.
     */
    private static final int SEGMENTS = 32;

    private static final int SEGMENT_BYTES = 64;

    /** The last one is open: it may grow, and has no row. */
    private final Deque<TriggerIdSegment> segments = new ArrayDeque<>();

    /** The first segments of an unfinished round of a copy. Each has a row. */
    private final List<TriggerIdSegment> staged = new ArrayList<>(0);

    private final TriggerIdStore store;
    private long evictedMs;

    public TriggerIds(Rows rows) {
        this.store = new TriggerIdStore(rows);
    }

    /**
     * Remembers a trigger, and returns false if it is known. The key counts too, so a producer that
     * gives two orders one id loses neither.
     */
    public boolean add(InputEvent trigger, long atMs, long dedupeMs) {
        if (trigger.id() == 0) {
            return true;
        }
        if (has(trigger.id(), trigger.keyCheck())) {
            return false;
        }
        TriggerIdSegment last = segments.peekLast();
        if (last == null
                || last.size == TriggerIdSegment.MOST_IDS
                || atMs - last.firstMs > dedupeMs / SEGMENTS) {
            last = new TriggerIdSegment(atMs);
            append(last);
        }
        if (trigger.keyHash() != InputEvent.NO_KEY) {
            last.noteKey(trigger.keyHash());
        }
        store.insert(last, trigger.id() ^ trigger.keyCheck());
        last.lastMs = atMs;
        return true;
    }

    private void append(TriggerIdSegment segment) {
        segments.add(segment);
        store.add(segment);
    }

    /** See {@code PipelineEntry.IdsClosed}. */
    public void closeNewest() {
        append(new TriggerIdSegment(segments.getLast().lastMs));
    }

    /** See {@code PipelineEntry.IdsForgotten}. */
    public void forgetOldest(boolean early) {
        TriggerIdSegment oldest = segments.remove();
        store.remove(oldest);
        evictedMs = early ? oldest.lastMs : evictedMs;
    }

    /** Reads the disk if ids have left the heap. */
    public boolean has(long id, long keyCheck) {
        return store.has(id ^ keyCheck);
    }

    /** Tells whether publishers choose another partition for the key of a remembered trigger. */
    public boolean hasGuests(int partition, int partitions) {
        return segments.stream().anyMatch(each -> each.hasGuests(partition, partitions));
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
        return store.heapBytes() + (long) SEGMENT_BYTES * (segments.size() + staged.size());
    }

    /** Returns the heap for the open segment, which no checkpoint can free. */
    public long openBytes() {
        return isEmpty() ? 0 : TriggerIdStore.ID_BYTES * segments.getLast().size;
    }

    /** Tells whether ids have begun to leave the heap, so that further ones take disk. */
    public boolean exceedHeap() {
        return store.hasIndex();
    }

    public void write(ByteWriter out) {
        out.writeNumber(evictedMs);
        ListCodec.write(out, segments, segment -> segment.write(out));
    }

    public void read(ByteReader in) {
        evictedMs = in.readNumber();
        ListCodec.each(in, () -> append(TriggerIdSegment.read(in)));
    }

    // ------------------------------------------------------------------ rows

    /** Estimates the changed rows that would bring the ids within their part of the heap. */
    public long dueBytes() {
        return store.dueBytes(segments.peekLast());
    }

    /** Returns the part of {@link #dueBytes} that ids have caused since the {@link #mark}. */
    public long grownBytes() {
        return store.grownBytes(segments.peekLast());
    }

    public void mark() {
        store.mark();
    }

    public boolean mayRead() {
        return store.mayRead(segments.peekLast());
    }

    public void spill() {
        store.spill(segments.peekLast());
    }

    public void loadSpilled() {
        segments.forEach(store::fetch);
        staged.forEach(store::fetch);
        store.drop();
    }

    /** Deletes the rows of a deleted pipeline. */
    public void drop() {
        store.drop();
    }

    public void writeWithRows(ByteWriter out) {
        out.writeNumber(evictedMs);
        store.write(out);
        ListCodec.write(out, segments, segment -> store.writeSegment(out, segment));
        if (store.hasRows()) {
            ListCodec.write(out, staged, segment -> store.writeSegment(out, segment));
        }
    }

    public void readWithRows(ByteReader in) {
        evictedMs = in.readNumber();
        store.read(in);
        ListCodec.each(in, () -> append(store.readSegment(in)));
        if (store.hasRows()) {
            ListCodec.each(in, () -> stage(store.readSegment(in)));
        }
        mark();
    }

    // ------------------------------------------------------------------ copies

    /** The segments that a copy has. */
    public static final class Sent {
        private List<TriggerIdSegment> segments = List.of();
        private int lastSize;
        private final Deque<TriggerIdSegment> unread = new ArrayDeque<>();

        /** Gives up the segments whose writers have not run. */
        public void close() {
            unread.forEach(segment -> segment.readers--);
            unread.clear();
        }
    }

    /** The range of its segments that a copy keeps. Those of the round follow them. */
    public record Kept(int from, int count, long evictedMs) {
        public void write(ByteWriter out) {
            PipelineLogCodec.numbers(out, from, count, evictedMs);
        }

        public static Kept read(ByteReader in) {
            return new Kept(in.readInt(), in.readInt(), in.readNumber());
        }
    }

    public boolean differFrom(Sent sent) {
        return !sent.segments.equals(List.copyOf(segments))
                || (!isEmpty() && segments.getLast().size != sent.lastSize);
    }

    /**
     * Passes on a writer for each segment that the copy lacks. A writer may run later, once, even
     * if its segment is forgotten by then.
     */
    public Kept export(Sent sent, Consumer<Consumer<ByteWriter>> lacking) {
        List<TriggerIdSegment> old = sent.segments;
        if (!old.isEmpty() && old.getLast().size != sent.lastSize) {
            old = old.subList(0, old.size() - 1);
        }
        List<TriggerIdSegment> now = List.copyOf(segments);
        int from = now.isEmpty() ? 0 : Math.max(0, old.indexOf(now.getFirst()));
        int kept = 0;
        while (kept < Math.min(now.size(), old.size() - from)
                && now.get(kept).equals(old.get(from + kept))) {
            kept++;
        }
        for (TriggerIdSegment segment : now.subList(kept, now.size())) {
            // Only the last segment still changes.
            TriggerIdSegment fixed = segment.equals(now.getLast()) ? segment.copy() : segment;
            fixed.readers++;
            sent.unread.add(fixed);
            lacking.accept(out -> {
                store.readable(fixed).write(out);
                sent.unread.remove(fixed);
                fixed.readers--;
            });
        }
        sent.segments = now;
        sent.lastSize = now.isEmpty() ? 0 : now.getLast().size;
        return new Kept(from, kept, evictedMs);
    }

    /** Takes a segment of an unfinished round, so that it can leave the heap. */
    public void stage(TriggerIdSegment segment) {
        segment.staged = true;
        staged.add(segment);
        store.add(segment);
        store.store(segment);
    }

    /** Undoes {@link #stage}. */
    public List<ByteBuffer> takeStaged() {
        List<ByteBuffer> all =
                staged.stream().map(each -> CopyItem.encode(store.readable(each)::write)).toList();
        dropStaged();
        return all;
    }

    public void dropStaged() {
        staged.forEach(store::remove);
        staged.clear();
    }

    /** Ends a round. The kept segments are followed by the staged ones, and then by the others. */
    public void endRound(Kept kept, List<TriggerIdSegment> others) {
        for (int i = 0; i < kept.from && !isEmpty(); i++) {
            store.remove(segments.removeFirst());
        }
        while (segments.size() > kept.count) {
            store.remove(segments.removeLast());
        }
        staged.forEach(segment -> segment.staged = false);
        segments.addAll(staged);
        staged.clear();
        others.forEach(this::append);
        if (!isEmpty()) {
            store.fetch(segments.getLast());
        }
        evictedMs = kept.evictedMs;
    }
}
