package io.hadron.control.pipeline;

import io.hadron.control.log.ReadResult;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.TypePattern;
import io.hadron.core.partition.Intent;
import io.hadron.core.pipeline.InputEvent;
import io.hadron.core.pipeline.PipelineInput;
import io.hadron.core.pipeline.PipelineView;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the input of one pipeline, and starts instances for the events that match. Shard thread
 * only.
 */
final class StartPump {
    private static final Logger LOG = LoggerFactory.getLogger(StartPump.class);
    private static final long HEAP_RETRY_MS = 250;
    private static final long RETRY_MS = 50;
    private static final long DAMAGE_RETRY_MS = 5_000;

    /** The share of a replication message that one read takes. */
    private static final int READ_SHARE = 4;

    /** Limits of the events that are held in memory, since a compressed batch may hold many. */
    private static final int MOST_EVENTS = 4_096;

    private static final int MOST_BYTES = 1 << 20;

    /** The shares of the heap for the ended instances, and for the events that are read ahead. */
    private static final int HISTORY_SHARE = 8;

    private static final int AHEAD_SHARE = 16;

    private final ObjectId id;
    private final PipelineWriter writer;
    private final StreamController partition;
    private final Deque<Events.Found> found = new ArrayDeque<>();

    /** The offsets of the records between the found events that matched no trigger. */
    private final Deque<Long> unmatched = new ArrayDeque<>();

    private List<TypePattern> triggers = List.of();
    private long revision;

    /** The offsets that {@link #found} covers. */
    private long from;

    private long to;
    private int foundBytes;
    private boolean busy;
    private boolean awaitsHeap;
    private @Nullable String problem;

    StartPump(ObjectId id, PipelineWriter writer) {
        this.id = id;
        this.writer = writer;
        this.partition = writer.partition;
    }

    /** Returns why the input cannot be read, or null. */
    @Nullable String problem() {
        PipelineView view = writer.view.pipeline(id);
        return problem == null && view != null && isHeld(view)
                ? "events wait in the stream, because open instances fill their part of the node's heap."
                        + " Start workers, retry or cancel parked instances, or raise HADRON_HEAP"
                : problem;
    }

    /**
     * Returns how many events may start now. A pipeline without open instances may always start
     * one.
     */
    private int room(PipelineView view) {
        long own = view.openBytes();
        long fit = partition.heap().backlogRoom(own) / view.instanceBytes();
        return (int) Math.min(view.room(), own == 0 ? Math.max(1, fit) : fit);
    }

    /** Returns the part of this pipeline and partition in a share of the heap. */
    private long part(int share) {
        return partition.heap().pipelinePart(share);
    }

    private boolean isHeld(PipelineView view) {
        return view.room() > 0
                && room(view) == 0
                && (view.head() < partition.log().committedEnd() || !view.undecided().isEmpty());
    }

    void run() {
        PipelineView view = writer.view.pipeline(id);
        if (view == null || busy || !partition.isServing()) {
            return;
        }
        writer.step(new PipelineInput.ShortenHistory(id, view.historyWithin(part(HISTORY_SHARE))));
        if (view.graph().revision() != revision) {
            revision = view.graph().revision();
            triggers = view.graph().spec().triggers().stream().map(TypePattern::parse).toList();
            found.clear();
            unmatched.clear();
            to = from;
        }
        if (from == to && room(view) > 0) {
            read(view);
        }
        int room = room(view);
        if (from < to && room > 0) {
            start(room);
        }
        // Other partitions free heap without a notice to this one.
        if (!awaitsHeap && view.room() > 0 && room(view) == 0) {
            awaitsHeap = true;
            writer.later(HEAP_RETRY_MS, () -> awaitsHeap = false);
        }
    }

    private void start(int room) {
        List<InputEvent> events = new ArrayList<>();
        List<ByteBuffer> bytes = new ArrayList<>();
        while (events.size() < room && !found.isEmpty()) {
            Events.Found next = found.remove();
            events.add(next.event());
            bytes.add(next.bytes());
        }
        long end = found.isEmpty() ? to : found.element().event().offset();
        long passed = 0;
        for (; !unmatched.isEmpty() && unmatched.element() < end; unmatched.remove()) {
            passed++;
        }
        writer.step(new PipelineInput.RangeRead(id, from, end, events, bytes, passed));
        from = end;
        writer.limit();
        again();
    }

    /** Goes on in another turn, if there may be more to do. Other work of the shard comes first. */
    private void again() {
        PipelineView view = writer.view.pipeline(id);
        if (view != null
                && room(view) > 0
                && (from < to
                        || view.head() < partition.log().committedEnd()
                        || !view.undecided().isEmpty())) {
            writer.shard.execute(writer::queueFlush);
        }
    }

    private void read(PipelineView view) {
        for (Map.Entry<Long, Long> range : view.undecided().entrySet()) {
            if (partition.intents().undecidedAt(range.getKey()) == null) {
                read(range.getKey(), range.getValue());
                return;
            }
        }
        long head = view.head();
        boolean keyed = view.graph().spec().ordering() == Ordering.KEY;
        long end =
                Math.min(
                        partition.log().committedEnd(), partition.visible().headLimit(head, keyed));
        Intent open = head < end ? partition.intents().undecidedAt(head) : null;
        if (open != null) {
            pass(new PipelineInput.RangeUndecided(id, head, open.to()));
        } else if (head < end) {
            read(head, Math.min(end, partition.intents().decidedEnd(head)));
        }
    }

    private void pass(PipelineInput range) {
        writer.step(range);
        again();
    }

    private void read(long first, long end) {
        busy = true;
        boolean _ =
                partition.read(
                        first,
                        partition.log().sizes().messageBytes() / READ_SHARE,
                        result -> {
                            busy = false;
                            boolean _ = writer.change(() -> arrived(first, end, result));
                            if (result instanceof ReadResult.Batches(List<StoredBatch> batches)) {
                                batches.forEach(batch -> batch.payload().release());
                            }
                        });
    }

    private void arrived(long first, long end, ReadResult result) {
        PipelineView view = writer.view.pipeline(id);
        if (view == null || !partition.isServing()) {
            return;
        }
        problem = null;
        long floor =
                result instanceof ReadResult.BelowLowMark below
                        ? below.lowMark()
                        : partition.intents().floor();
        if (first < floor) {
            long lostEnd = Math.min(floor, end);
            LOG.warn(
                    "retention deleted offsets {} to {} of {} before the pipeline {} had read them",
                    first,
                    lostEnd - 1,
                    partition.place(),
                    view.name());
            pass(new PipelineInput.RangeLost(id, first, lostEnd));
        } else if (result instanceof ReadResult.Batches(List<StoredBatch> batches)
                && !batches.isEmpty()) {
            scan(first, end, batches);
        } else if (result instanceof ReadResult.Damaged bad) {
            problem =
                    partition.place()
                            + " cannot be read at offset "
                            + bad.offset()
                            + ": "
                            + bad.what();
            pause(DAMAGE_RETRY_MS);
        } else {
            pause(RETRY_MS);
        }
    }

    private void pause(long delayMs) {
        busy = true;
        writer.later(delayMs, () -> busy = false);
    }

    private void scan(long first, long end, List<StoredBatch> batches) {
        from = first;
        to = Math.min(end, batches.getLast().lastOffset() + 1);
        foundBytes = 0;
        for (StoredBatch batch : batches) {
            if (batch.baseOffset() < to
                    && BatchRecords.count(batch) > 0
                    && !partition.intents().isDropped(batch.baseOffset())) {
                scan(BatchRecords.open(BatchRecords.view(batch), first, to));
            }
        }
    }

    private void scan(BatchReader records) {
        while (records.next()) {
            RecordView record = records.record();
            if (found.size() + unmatched.size() >= MOST_EVENTS
                    || foundBytes >= Math.clamp(part(AHEAD_SHARE), 1, MOST_BYTES)) {
                to = record.offset();
                return;
            }
            if (matches(record)) {
                found.add(Events.of(record));
                foundBytes += found.getLast().bytes().remaining();
            } else {
                unmatched.add(record.offset());
            }
        }
    }

    private boolean matches(RecordView record) {
        if (triggers.isEmpty()) {
            return true;
        }
        String type = Events.text(record, ReservedHeaders.TYPE);
        return type != null && triggers.stream().anyMatch(trigger -> trigger.matches(type));
    }
}
