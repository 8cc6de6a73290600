package io.hadron.operations.page;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.ReadMemory;
import io.hadron.client.Reader;
import io.hadron.client.ReaderBuilder;
import io.hadron.client.StartAt;
import io.hadron.client.internal.ClientTools;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.RecordCopy;
import io.hadron.operations.data.RecordFilter;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordPreview;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Reads records as they are committed, and has a cursor at any time. It waits at an open
 * transaction. One thread.
 */
public final class Follower implements AutoCloseable {
    private static final int BUFFER_BYTES = 512 << 10;

    /** A header of a few bytes becomes several objects, which stay until the caller has read it. */
    private static final long HEADER_BYTES = 192;

    private static final int FREE_HEADERS = 64;

    private final Call call;
    private final Selection selection;
    private final ReadMemory memory;
    private final StreamHistory history;
    private final boolean readsAll;

    /** By partition, in the order of offsets. */
    private final Map<Integer, Deque<Range>> unread = new TreeMap<>();

    /** By partition, the origin just before its last range. */
    private final Map<Integer, Long> origins;

    private @Nullable Reader reader;
    private long headerBytes;
    private long reportedLost;
    private boolean starved;

    /** Fixes the position. */
    public Follower(Call call, Selection selection, ReadMemory memory) {
        Extent extent = Extent.of(call, selection);
        this.call = call;
        this.selection = selection;
        this.memory = memory;
        this.history = extent.history();
        this.origins = new TreeMap<>(history.cursor(false, 0, extent.unread()).origins);
        this.readsAll = extent.partitions() > 0;
        extent.unread()
                .forEach(range ->
                        unread.computeIfAbsent(range.partition(), _ -> new ArrayDeque<>(1))
                                .add(range));
        if (unread.isEmpty()
                || (readsAll && unread.size() < extent.partitions())
                || unread.values().stream()
                        .anyMatch(ranges -> ranges.getLast().to() != Range.OPEN)) {
            throw OperationFailure.usage(
                    "the cursor leads backwards, or to other partitions",
                    "Pass the id of an event, or the header Hadron-Follow.");
        }
    }

    public int partitions() {
        return unread.size();
    }

    /** Starts to read. Fails if the next record of a partition is deleted. */
    public void open() {
        Map<Integer, Long> starts = new HashMap<>();
        unread.forEach((partition, ranges) -> starts.put(partition, ranges.getFirst().from()));
        Map<Integer, Long> seen = new HashMap<>(origins);
        unread.forEach((partition, ranges) -> {
            if (ranges.size() > 1) {
                seen.put(partition, history.originAt(partition, ranges.getFirst().from() - 1));
            }
        });
        seen.values().removeIf(origin -> origin == Cursor.UNWRITTEN);
        ReaderBuilder builder =
                call.client()
                        .reader(selection.stream())
                        .streamId(history.id())
                        .originsBefore(seen)
                        .offsets(starts)
                        .withAddressed(selection.filter().showsAddressed())
                        .bufferBytes(BUFFER_BYTES)
                        .memory(memory);
        if (!readsAll) {
            builder.partitions(starts.keySet().stream().mapToInt(Integer::intValue).toArray());
        }
        reader = builder.open();
        reportedLost = 0;
    }

    /** Returns the next match, to be written before the next call; null = none came in time. */
    public @Nullable RecordPreview poll(Duration wait, RecordJson records) {
        if (starved) {
            starved = false;
            LockSupport.parkNanos(wait.toNanos());
        }
        long deadline = System.nanoTime() + wait.toNanos();
        do {
            releaseHeaders();
            selection.filter().release();
            Message message = read(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
            if (message == null) {
                return null;
            }
            if (!tryHoldHeaders(message)) {
                // The cursor has not moved, so the next reader brings the record again.
                close();
                starved = true;
                return null;
            }
            if (pass(message) && (message instanceof RecordCopy || mayMatch(message))) {
                return row(selection.limited(message), records);
            }
        } while (System.nanoTime() - deadline < 0);
        return null;
    }

    /**
     * An event stream has no counts, so it shows a record that it could not search, with the cause.
     */
    private boolean mayMatch(Message message) {
        RecordFilter filter = selection.filter();
        long undecodedBefore = filter.undecoded();
        return filter.test(message)
                || (filter.showsDecoded() && filter.undecoded() > undecodedBefore);
    }

    private boolean tryHoldHeaders(Message message) {
        long bytes = HEADER_BYTES * Math.max(0, message.headers().size() - FREE_HEADERS);
        boolean taken = bytes == 0 || memory.tryTake(bytes);
        headerBytes = taken ? bytes : 0;
        return taken;
    }

    private void releaseHeaders() {
        if (headerBytes > 0) {
            memory.give(headerBytes);
            headerBytes = 0;
        }
    }

    private @Nullable Message read(Duration wait) {
        if (reader == null) {
            open();
        }
        Reader current = Objects.requireNonNull(reader);
        try {
            return current.poll(wait);
        } catch (HadronException e) {
            if (!(e.getCause() instanceof ReadMemory.TooLarge batch)) {
                throw e;
            }
            addPartitions(batch.partition());
            catchUp();
            close();
            return RecordCopy.tooLarge(
                    selection.stream(), batch.partition(), current.position(batch.partition()));
        }
    }

    private RecordPreview row(Message message, RecordJson records) {
        if (selection.refuses(message)) {
            throw selection.refusal(message);
        }

        if (message instanceof RecordCopy standIn) {
            return standIn.row(records);
        }
        return selection.previewBytes() == RecordCopy.WHOLE
                ? records.whole(message)
                : RecordCopy.of(message, selection.previewBytes()).row(records);
    }

    /** Moves past a record. Returns false if a page has shown it already. */
    private boolean pass(Message message) {
        addPartitions(message.partition());
        Deque<Range> ranges = Objects.requireNonNull(unread.get(message.partition()));
        if (message instanceof RecordCopy) {
            noteStandIn(ranges, message);
        } else {
            note(ranges, message.offset() + 1, message.originId());
        }
        advance(ranges, message.offset());
        boolean isNew = ranges.getFirst().from() == message.offset();
        advance(ranges, message.offset() + 1);
        return isNew;
    }

    /**
     * A stand-in has no origin, and may begin a term of a dense stream. After a loss the old origin
     * stays, so that the next reader is refused.
     */
    private void noteStandIn(Deque<Range> ranges, Message standIn) {
        int partition = standIn.partition();
        StreamHistory now = StreamHistory.of(call, selection, StartAt.first());
        long before = now.originAt(partition, standIn.offset() - 1);
        if (origins.getOrDefault(partition, before) == before) {
            note(ranges, standIn.offset() + 1, now.originAt(partition, standIn.offset()));
        }
    }

    private void addPartitions(int last) {
        for (int added = unread.size(); readsAll && added <= last; added++) {
            unread.put(added, new ArrayDeque<>(List.of(new Range(added, 0, Range.OPEN))));
        }
    }

    /** Notes the origin that the reader has seen just before a position. */
    private void note(Deque<Range> ranges, long position, long origin) {
        int partition = ranges.getLast().partition();
        if (position > ranges.getLast().from()) {
            origins.put(partition, origin);
        } else if (position > ranges.getFirst().from()
                && origin != history.originAt(partition, position - 1)) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    selection.stream()
                            + "/"
                            + partition
                            + " has lost records that the cursor has passed",
                    "Resume with the last id: the answer says where to go on.");
        }
    }

    private static void advance(Deque<Range> ranges, long offset) {
        while (ranges.getFirst().to() <= offset) {
            ranges.removeFirst();
        }
        ranges.addFirst(ranges.removeFirst().startingAt(offset));
    }

    /**
     * Moves the cursor past offsets without records, whose deletion would later look like a gap.
     */
    public void catchUp() {
        Reader current = reader;
        if (current != null) {
            unread.forEach((partition, ranges) -> {
                long position = current.position(partition);
                note(ranges, position, current.originBefore(partition));
                advance(ranges, position);
            });
        }
    }

    /** Returns true if a leader has reported offsets that have not come yet. */
    public boolean isBehind() {
        return reader != null && !reader.caughtUp();
    }

    public boolean waitsForTier() {
        return reader != null && reader.waitsFor() != null;
    }

    /**
     * Returns the number of offsets, lost in the tier, that have been passed since the last call.
     */
    public long takeLost() {
        if (reader == null) {
            return 0;
        }
        long lost = 0;
        for (Map.Entry<Long, Long> range : ClientTools.lostOffsets(reader).entrySet()) {
            lost += range.getValue() - range.getKey();
        }
        long added = lost - reportedLost;
        reportedLost = lost;
        return added;
    }

    public Cursor cursor() {
        List<Range> ranges = new ArrayList<>();
        unread.values().forEach(ranges::addAll);
        return new Cursor(
                history.id(), false, readsAll ? unread.size() : 0, ranges, Map.copyOf(origins));
    }

    @Override
    public void close() {
        releaseHeaders();
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }
}
