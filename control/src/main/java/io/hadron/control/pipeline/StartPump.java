package io.hadron.control.pipeline;

import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.TypePattern;
import io.hadron.core.partition.Intent;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.StrayEventReport;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the input of one pipeline, and starts instances for the events that match. Shard thread
 * only.
 */
final class StartPump implements InputReader.Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(StartPump.class);
    private static final long HEAP_RETRY_MS = 250;

    /** Limits of the events that are held in memory, since a compressed batch may hold many. */
    private static final int MOST_EVENTS = 4_096;

    private static final int MOST_BYTES = 1 << 20;

    /** The shares of the heap for the ended instances, and for the events that are read ahead. */
    private static final int HISTORY_SHARE = 8;

    private static final int AHEAD_SHARE = 16;

    private final ObjectId id;
    private final PipelineWriter writer;
    private final ReadablePartition partition;
    private final Deque<Events.Found> found = new ArrayDeque<>();

    /** The offsets of the records between the found events that matched no trigger. */
    private final Deque<Long> unmatched = new ArrayDeque<>();

    /** A record with a key and no type, in a pipeline that waits for events. */
    private record Untyped(long offset, long keyHash, StrayEventReport stray) {}

    final EventExchange exchange;
    final StrayFigures.Untyped untypedInput = new StrayFigures.Untyped();

    /** An awaited event, an answer or the cancellation of a child. */
    private record Signal(long offset, PipelineInput input) {}

    private final Deque<Signal> awaited = new ArrayDeque<>();
    private final Deque<Untyped> untyped = new ArrayDeque<>();
    private final TransactionHold hold;
    private final InputReader reader;
    private final EventScout scout;
    private final WaitLimits limits;
    private final IdHorizon horizon;
    private final RowLimits rows;
    private final StartRoom room;
    private final DiskAllowance disk;
    private final IdBackfill backfill;
    private final NoticeSender notices;
    private final CallReminders reminders;
    private final ChildReports reports;

    private List<TypePattern> triggers = List.of();
    private long revision;
    private long dedupeMs;

    /** The offsets that {@link #found} covers. */
    private long from;

    private long to;
    private int foundBytes;
    private long readMs;

    private boolean awaitsHeap;
    private boolean holdsLarge;

    StartPump(ObjectId id, PipelineWriter writer, InputTimes times) {
        this.id = id;
        this.writer = writer;
        this.partition = writer.partition;
        this.reader = new InputReader(id, writer, this);
        this.scout = new EventScout(id, writer, this::matches);
        this.exchange = new EventExchange(new Siblings(id, writer, times));
        this.hold = new TransactionHold(partition);
        this.rows = new RowLimits(id, writer);
        this.room = new StartRoom(id, writer, rows);
        this.disk = new DiskAllowance(writer);
        this.horizon = new IdHorizon(id, writer);
        this.backfill = new IdBackfill(id, writer);
        this.notices = new NoticeSender(id, writer);
        this.reminders = new CallReminders(id, writer);
        this.reports = new ChildReports(id, writer);
        this.limits = new WaitLimits(id, writer, scout, exchange);
    }

    /** Returns why the input cannot be read, or null. */
    @Nullable String problem() {
        PipelineView view = writer.view.pipeline(id);
        String problem = reader.problem() != null ? reader.problem() : scout.problem();
        problem = problem != null ? problem : notices.problem();
        if (problem == null && view != null && view.findsByKey() && !view.isPaused()) {
            boolean due =
                    view.waits().listens()
                            && view.waits().nextEndMs() <= exchange.siblings.wallMs();
            problem = hold.problem(due || exchange.awaitsHead());
            problem = problem != null ? problem : exchange.problem();
        }
        if (problem != null || view == null) {
            return problem;
        }
        problem = room.problem(view);
        return problem != null ? problem : horizon.problem(view);
    }

    /** Returns the part of this pipeline and partition in a share of the heap. */
    private long part(int share) {
        return partition.heap().pipelinePart(share);
    }

    /**
     * Does the work of a turn. Returns the time at which the next wait ends, or {@link
     * Long#MAX_VALUE}.
     */
    long run() {
        PipelineView view = writer.view.pipeline(id);
        if (view == null || !partition.isServing()) {
            return Long.MAX_VALUE;
        }
        if (view.waits().listens()) {
            exchange.siblings.times.observe();
        }
        rows.pace(view);
        if (view.waits().lacksIds()) {
            if (!writer.pace.waits()) {
                backfill.run(view);
            }
            return Long.MAX_VALUE;
        }
        long wakeMs = Math.min(Math.min(readOn(view), horizon.run(view)), reminders.run(view));
        wakeMs = Math.min(wakeMs, reports.run(view));
        if (view.findsByKey()) {
            hold.observe(Math.max(view.head(), scout.reached()));
        }
        boolean stuck = view.waits().listens() && room.of(view) == 0;
        wakeMs = Math.min(wakeMs, exchange.run(view, scout.reached(), stuck));
        notices.run(view);
        return wakeMs;
    }

    private long readOn(PipelineView view) {
        if (view.holdsLists()) {
            writer.countHeap(); // or the room of the lists of this turn is given out again
        }
        if (!reader.isBusy() && !scout.isRereading()) {
            pump(view);
        }
        if (from < to && holdsLarge) {
            forget(); // its memory is counted only for this turn
        }
        if (view.isPaused() || writer.pace.waits()) {
            return Long.MAX_VALUE;
        }
        if (view.waits().rereadFrom() >= 0) {
            // One pass serves all instances that start below the head.
            if (!reader.isBusy()
                    && (scout.isRereading() || room.of(view) == 0 || decidedRange(view) == null)) {
                scout.reread(view);
            }
        } else if ((view.waits().listens() || view.pipeline.admission.takesCallRecords())
                && room.of(view) == 0
                && rows.allowsScout(view)) {
            scout.readAhead(view);
        }
        return limits.run(view);
    }

    /** Drops the events that are held, so that they are read again. */
    private void forget() {
        found.clear();
        unmatched.clear();
        awaited.clear();
        untyped.clear();
        to = from;
    }

    private void pump(PipelineView view) {
        int kept = Math.min(view.historyWithin(part(HISTORY_SHARE)), disk.historyKept(view));
        writer.step(new PipelineInput.ShortenHistory(id, kept));
        if (view.graph().revision() != revision || view.pipeline.dedupeMs() != dedupeMs) {
            revision = view.graph().revision();
            dedupeMs = view.pipeline.dedupeMs();
            triggers = view.graph().spec().triggers().stream().map(TypePattern::parse).toList();
            forget();
        }
        if (writer.pace.waits() || view.isWaking()) {
            return;
        }
        if (from == to && room.of(view) > 0) {
            read(view);
        }
        int free = room.of(view);
        if (from < to && free > 0) {
            start(Math.min(free, view.startsPerTurn()), view);
        }
        // Other partitions free heap without a notice to this one.
        if (!awaitsHeap && ((view.room() > 0 && room.of(view) == 0) || room.holdsLists(view))) {
            awaitsHeap = true;
            writer.later(HEAP_RETRY_MS, () -> awaitsHeap = false);
        }
    }

    /** An awaited event follows the starts of all earlier instances. */
    private void start(int most, PipelineView view) {
        int left = most;
        BooleanSupplier spent = writer.pace.slice();
        while (from < to && left > 0 && !spent.getAsBoolean()) {
            if (!awaited.isEmpty() && awaited.element().offset == from) {
                PipelineInput signal = awaited.remove().input;
                if (signal instanceof PipelineInput.EventRead read) {
                    exchange.reached(read, reader.producerId(from), view);
                } else {
                    writer.step(signal);
                }
            }
            left -= start(left, awaited.isEmpty() ? to : awaited.element().offset, view);
            writer.limit();
        }
        again();
    }

    /** Starts instances below an offset, and returns their number. */
    private int start(int most, long limit, PipelineView view) {
        List<InputEvent> events = new ArrayList<>();
        List<ByteBuffer> bytes = new ArrayList<>();
        while (events.size() < most
                && !found.isEmpty()
                && found.element().event().offset() < limit) {
            Events.Found next = found.remove();
            events.add(next.event());
            bytes.add(next.bytes());
        }
        long end = found.isEmpty() ? limit : Math.min(limit, found.element().event().offset());
        long passed = 0;
        for (; !unmatched.isEmpty() && unmatched.element() < end; unmatched.remove()) {
            passed++;
        }
        writer.step(new PipelineInput.RangeRead(id, from, end, events, bytes, passed));
        from = end;
        for (int i = 0; exchange.isOn() && view.findsByKey() && i < events.size(); i++) {
            exchange.started(
                    events.get(i), bytes.get(i), reader.producerId(events.get(i).offset()), view);
        }
        while (!untyped.isEmpty() && untyped.element().offset < end) {
            Untyped next = untyped.remove();
            exchange.probes.untyped(next.offset, next.keyHash, next.stray, view);
        }
        return events.size();
    }

    /** Goes on in another turn, if there may be more to do. Other work of the shard comes first. */
    private void again() {
        PipelineView view = writer.view.pipeline(id);
        if (view != null
                && room.of(view) > 0
                && (from < to
                        || view.head() < partition.log().committedEnd()
                        || !view.undecided().isEmpty())) {
            writer.shard.execute(writer::queueFlush);
        }
    }

    private Map.@Nullable Entry<Long, Long> decidedRange(PipelineView view) {
        for (Map.Entry<Long, Long> range : view.undecided().entrySet()) {
            if (partition.intents().undecidedAt(range.getKey()) == null) {
                return range;
            }
        }
        return null;
    }

    private void read(PipelineView view) {
        Map.Entry<Long, Long> range = decidedRange(view);
        if (range != null) {
            read(range.getKey(), range.getValue());
        } else if (view.waits().rereadFrom() < 0) {
            readHead(view);
        }
    }

    private void readHead(PipelineView view) {
        long head = view.head();
        boolean keyed = view.findsByKey() || view.graph().spec().ordering() == Ordering.KEY;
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
        foundBytes = 0;
        holdsLarge = false;
        readMs = exchange.siblings.wallMs();
        reader.read(first, end);
    }

    @Override
    public boolean take(RecordView record, PipelineView view) {
        if (isFull()) {
            return false;
        }
        noteType(record, view);
        boolean starts = matches(record);
        String type = Events.awaitedType(record, view);
        boolean matchesNone = !starts && type == null;
        if (matchesNone) {
            type = StrayRecords.soughtType(record, view);
            if (type == null) {
                unmatched.add(record.offset());
                noteIfUntyped(record, view);
                return true;
            }
        }
        Events.Found event = reader.intake.copy(record, view.findsByKey());
        if (event == null) {
            return false;
        }
        if (matchesNone) {
            unmatched.add(record.offset());
        }
        holdsLarge |= event.isLarge();
        foundBytes += event.bytes().remaining();
        if (starts) {
            found.add(reader.intake.trigger(event, record, view));
        }
        // Below the head the scout delivers the awaited events, in their order.
        if (type != null && record.offset() >= view.head()) {
            awaited.add(
                    new Signal(
                            record.offset(),
                            new PipelineInput.EventRead(id, event.event(), type, event.bytes())));
        }
        return true;
    }

    @Override
    public boolean takeCall(CallRecords call, RecordView record, PipelineView view) {
        if (isFull() || !reader.intake.admitsCall(record.offset())) {
            return false;
        }
        noteType(record, view);
        if (call.starts()) {
            found.add(reader.intake.call(call.event(record, view), record));
        } else {
            awaited.add(new Signal(record.offset(), call.input(id, record, true)));
        }
        foundBytes += Math.max(0, record.valueSize());
        return true;
    }

    private void noteType(RecordView record, PipelineView view) {
        if (!triggers.isEmpty()) {
            untypedInput.note(record, view, readMs);
        }
    }

    private boolean isFull() {
        return found.size() + unmatched.size() + awaited.size() >= MOST_EVENTS
                || foundBytes >= Math.clamp(part(AHEAD_SHARE), 1, MOST_BYTES);
    }

    private void noteIfUntyped(RecordView record, PipelineView view) {
        if (exchange.isOn()
                && record.hasKey()
                && record.header(ReservedHeaders.TYPE) == null
                && view.waits().listens()) {
            StrayEventReport stray =
                    StrayRecords.describe(
                            StrayEventReport.Kind.UNTYPED,
                            record,
                            reader.producerId(record.offset()),
                            exchange.siblings.wallMs());
            untyped.add(new Untyped(record.offset(), Events.hash(record.copyKey()), stray));
            foundBytes += stray.key().length() + stray.producer().length();
        }
    }

    @Override
    public void covered(long first, long end) {
        from = first;
        to = end;
    }

    @Override
    public void lost(long first, long end, PipelineView view) {
        LOG.warn(
                "retention deleted offsets {} to {} of {} before the pipeline {} had read them",
                first,
                end - 1,
                partition.place(),
                view.name());
        pass(new PipelineInput.RangeLost(id, first, end));
        reminders.announceLoss(view);
    }

    private boolean matches(RecordView record) {
        if (triggers.isEmpty()) {
            return true;
        }
        String type = Events.text(record, ReservedHeaders.TYPE);
        return type != null && triggers.stream().anyMatch(trigger -> trigger.matches(type));
    }
}
