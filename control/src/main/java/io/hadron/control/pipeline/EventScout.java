package io.hadron.control.pipeline;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.RecordView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the input for awaited events and answers, where the head cannot bring them. Without it, a
 * pipeline that is full of waiting instances would never reach the events that end them. Shard
 * thread only.
 */
final class EventScout implements InputReader.Receiver {
    /** The rest between two passes is at least this long, and a multiple of the last pass. */
    private static final long REST_MS = 100;

    private static final int REST_FACTOR = 3;
    private static final int MOST_EVENTS = 4_096;
    private static final int MOST_BYTES = 1 << 20;

    private final ObjectId id;
    private final PipelineWriter writer;
    private final InputReader reader;
    private final Predicate<RecordView> triggers;
    private final List<PipelineInput> found = new ArrayList<>();
    private int foundBytes;

    /** The instances below this offset have their events up to {@link #position}. */
    private long below;

    private long position;
    private long reached;
    private long beganMs;
    private Pass pass = Pass.NONE;

    private enum Pass {
        NONE,
        REREADING,
        AHEAD,
        /** The pass has reached the end, and follows new events. */
        RESTING,
        RESTED
    }

    EventScout(ObjectId id, PipelineWriter writer, Predicate<RecordView> triggers) {
        this.triggers = triggers;
        this.id = id;
        this.writer = writer;
        this.reader = new InputReader(id, writer, this);
    }

    @Nullable String problem() {
        return reader.problem();
    }

    /** Returns the end of the furthest pass. */
    long reached() {
        return reached;
    }

    /** Tells whether a pass below the head runs. No instance may start meanwhile. */
    boolean isRereading() {
        return pass == Pass.REREADING;
    }

    /** Returns the offset below which all instances have their events up to an end of the input. */
    long servedBelow(long end, PipelineView view) {
        if (view.waits().rereadFrom() >= 0) {
            return 0;
        }
        return view.head() >= end ? Long.MAX_VALUE : position >= end ? below : 0;
    }

    /** Brings the events up to the head to the instances that have started below it. */
    void reread(PipelineView view) {
        if (reader.isBusy()) {
            return;
        }
        if (pass != Pass.REREADING) {
            begin(Pass.REREADING, view.waits().rereadFrom(), view);
        }
        if (position < view.head()) {
            read(view.head());
        } else {
            pass = Pass.NONE;
            writer.step(new PipelineInput.RereadDone(id));
            writer.shard.execute(writer::queueFlush);
        }
    }

    /**
     * Reads beyond a head that cannot move. Instances that start during a pass need the next one.
     */
    void readAhead(PipelineView view) {
        if (reader.isBusy()) {
            return;
        }
        if (pass == Pass.NONE
                || position <= view.head()
                || (pass == Pass.RESTED && below < view.head())) {
            begin(Pass.AHEAD, view.head(), view);
        }
        long end =
                Math.min(
                        writer.partition.log().committedEnd(),
                        writer.partition.intents().decidedEnd(position));
        if (position < end) {
            read(end);
        } else if (pass == Pass.AHEAD && position > view.head()) {
            pass = Pass.RESTING;
            writer.later(
                    Math.max(REST_MS, REST_FACTOR * (writer.nowMs() - beganMs)),
                    () -> pass = pass == Pass.RESTING ? Pass.RESTED : pass);
        }
    }

    private void begin(Pass kind, long from, PipelineView view) {
        pass = kind;
        position = from;
        below = view.head();
        beganMs = writer.nowMs();
    }

    private void read(long end) {
        long decided = Math.min(end, writer.partition.intents().decidedEnd(position));
        if (position < decided) {
            reader.read(position, decided);
        }
    }

    @Override
    public boolean take(RecordView record, PipelineView view) {
        if (found.size() >= MOST_EVENTS || foundBytes >= MOST_BYTES) {
            return false;
        }
        String type = Events.awaitedType(record, view);
        if (type != null) {
            Events.Found event = reader.intake.copy(record, true);
            if (event == null) {
                return false;
            }
            found.add(
                    new PipelineInput.EventScouted(
                            new PipelineInput.EventRead(id, event.event(), type, event.bytes()),
                            below));
            foundBytes += event.bytes().remaining();
        } else if (view.graph().spec().unique() && triggers.test(record)) {
            found.add(new PipelineInput.TriggerScouted(id, Events.keyOf(record)));
        }
        return true;
    }

    @Override
    public boolean takeCall(CallRecords call, RecordView record, PipelineView view) {
        if (found.size() >= MOST_EVENTS || foundBytes >= MOST_BYTES) {
            return false;
        }
        if (!call.starts()) {
            found.add(call.input(id, record, false));
            foundBytes += Math.max(0, record.valueSize());
        }
        return true;
    }

    @Override
    public void covered(long first, long end) {
        // Instances that have started below the head since must get their earlier events first.
        if (isRereading()
                || Objects.requireNonNull(writer.view.pipeline(id)).waits().rereadFrom() < 0) {
            position = end;
            BooleanSupplier spent = writer.pace.slice();
            for (PipelineInput event : found) {
                if (event instanceof PipelineInput.EventScouted next && spent.getAsBoolean()) {
                    position = next.read().event().offset();
                    break;
                }
                writer.step(event);
                writer.limit();
            }
            reached = Math.max(reached, position);
        }
        found.clear();
        foundBytes = 0;
    }

    @Override
    public void lost(long first, long end, PipelineView view) {
        position = end;
        reached = Math.max(reached, end);
    }
}
