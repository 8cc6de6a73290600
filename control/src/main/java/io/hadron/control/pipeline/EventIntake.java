package io.hadron.control.pipeline;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.KeyRenewals;
import io.hadron.core.pipeline.model.StartContext;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.UnwrappedRecord;
import io.hadron.proto.batch.WorkIds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the events of one reader. A large event waits in its stream until the node has memory for
 * it. Shard thread only.
 */
final class EventIntake {
    private static final Logger LOG = LoggerFactory.getLogger(EventIntake.class);

    /** The time for which memory waits for its reader, which may have been paused meanwhile. */
    private static final long UNUSED_MS = 5_000;

    /** A held event is read again after this time: it may be deleted, or match no longer. */
    private static final long RECHECK_MS = 10_000;

    /** The variant of all work ids but those that stand for a published record. */
    private static final int HASHED_VARIANT = 2;

    /** The bits of an id that its type changes. The lowest one stays set, since 0 is no id. */
    private static final long TYPE_BITS = 0xFFFF_FFFF_FFFEL;

    private final PipelineWriter writer;
    private LargePayloads.@Nullable Lease lease;
    private @Nullable String problem;

    /** The offset of the last large event. */
    private long offset = -1;

    private long toldOffset = -1;
    private long recheckMs;

    EventIntake(PipelineWriter writer) {
        this.writer = writer;
    }

    /** Returns why the reader cannot pass an event, or null. */
    @Nullable String problem() {
        // A reader that has stopped asking is not held any more.
        return writer.nowMs() < recheckMs + RECHECK_MS ? problem : null;
    }

    /**
     * Tells whether a read from this offset would be in vain. A flush follows when that changes.
     */
    boolean holdsBack(long first) {
        if (first != offset) {
            problem = null;
            return false;
        }
        return lease != null ? !lease.isGranted() : problem != null && writer.nowMs() < recheckMs;
    }

    /**
     * Returns the stored form of a record, or null if the read must end before it. The caller logs
     * or drops a large copy by the end of the turn.
     */
    Events.@Nullable Found copy(RecordView record, boolean checked) {
        return Events.of(
                record,
                checked,
                writer.large.areAllowed() ? bytes -> admits(record.offset(), bytes) : null);
    }

    /** Adds what the instance of a trigger needs. */
    Events.Found trigger(Events.Found copy, RecordView record, PipelineView view) {
        Events.Found event =
                view.graph().rules().hasSafeDefaults() && view.pipeline.dedupeMs() > 0
                        ? withId(copy, record, view)
                        : copy;
        long tenant = Events.tenant(record, view.graph().spec().tenants());
        return identified(
                tenant == 0
                        ? event
                        : new Events.Found(
                                event.event()
                                        .with(
                                                new StartContext(
                                                        tenant, null, false, KeyRenewals.NONE)),
                                event.bytes()),
                record);
    }

    /** Adds the hashes by which the pipeline knows a repeat. */
    private static Events.Found withId(Events.Found copy, RecordView record, PipelineView view) {
        // A pipeline without triggers gets a structured CloudEvent as it is stored.
        RecordView named = record instanceof UnwrappedRecord ? record : UnwrappedRecord.of(record);
        ByteBuffer given = named.header(ReservedHeaders.ID);
        if (given == null || !given.hasRemaining()) {
            return copy;
        }
        InputEvent hashes = copy.event().id() != 0 ? copy.event() : Events.keyOf(record);
        long id = hashes.id() != 0 ? hashes.id() : Events.id(named);
        // With unique, ids are stored from earlier levels on, and handlers set them on purpose.
        boolean unique = view.graph().spec().unique();
        String type = Events.text(named, ReservedHeaders.TYPE);
        if (type != null && !unique) {
            // Independent senders share a default source, and a true repeat has the same type.
            id ^= Events.hash(type.getBytes(StandardCharsets.UTF_8)) & TYPE_BITS;
        }
        String letter = letterOf(record, view.name());
        String name = letter != null || unique ? letter : outputOf(record);
        if (name != null) {
            id ^= Events.hash(name.getBytes(StandardCharsets.UTF_8));
        }
        return new Events.Found(copy.event().withId(id, hashes.keyCheck()), copy.bytes());
    }

    /**
     * Names the dead letter that a record is, or that an operator has sent back to its own
     * pipeline; otherwise null. Such a record has the id of its event, but does not repeat it.
     */
    private static @Nullable String letterOf(RecordView record, String pipeline) {
        if (record.header("hadron-dl-offset") != null) {
            UUID failure = WorkIds.read(record);
            return failure == null ? null : failure.toString();
        }
        String letter = Events.text(record, ReservedHeaders.REDRIVEN_FROM);
        String maker = letter == null ? null : Events.text(record, ReservedHeaders.INSTANCE);
        return maker != null && maker.startsWith(pipeline + "/") ? letter : null;
    }

    /**
     * Names the output of an instance that a record is; otherwise null. Its handler may have given
     * all outputs the id of its own event.
     */
    private static @Nullable String outputOf(RecordView record) {
        UUID work = record.header(ReservedHeaders.INSTANCE) == null ? null : WorkIds.read(record);
        // A redriven letter names an instance too, but stands for its event.
        return work == null || work.variant() != HASHED_VARIANT ? null : work.toString();
    }

    Events.Found identified(Events.Found event, RecordView record) {
        long origin =
                writer.metadata().featureLevel() < FeatureLevel.SURVIVAL
                        ? 0
                        : writer.partition.log().origins().at(record.offset());
        return origin == 0
                ? event
                : new Events.Found(
                        event.event().with(new EventIdentity(origin, WorkIds.read(record))),
                        event.bytes());
    }

    /** This node may not have heard of the level yet, or a link has brought the call. */
    boolean admitsCall(long at) {
        if (!writer.view.sparesHealthyWork()) {
            offset = at;
            refuse(
                    "a call needs feature level "
                            + FeatureLevel.HANDLERS
                            + ". Raise it with: hadron cluster upgrade");
        }
        return writer.view.sparesHealthyWork();
    }

    private boolean admits(long at, long bytes) {
        String lack = writer.large.lackOfHeap(bytes);
        if (lease != null && (at != offset || lack != null)) {
            giveUp(lease);
        }
        offset = at;
        if (lack != null) {
            refuse(lack);
            return false;
        }
        problem = null;
        LargePayloads.Lease own =
                lease != null
                        ? lease
                        : writer.large.toWrite(
                                bytes, granted -> writer.later(UNUSED_MS, () -> giveUp(granted)));
        boolean granted = own.isGranted();
        lease = granted ? null : own;
        if (granted) {
            writer.later(
                    1,
                    () -> {
                        Events.forget();
                        writer.afterWritten(own::close);
                    });
        }
        return granted;
    }

    private void giveUp(LargePayloads.Lease unused) {
        if (unused.equals(lease)) {
            lease = null;
            unused.close();
        }
    }

    private void refuse(String lack) {
        problem =
                "the event at offset "
                        + offset
                        + " of "
                        + writer.partition.place()
                        + " and all later ones wait in the stream, because "
                        + lack;
        if (toldOffset != offset) {
            toldOffset = offset;
            LOG.warn("{}", problem);
        }
        recheckMs = writer.nowMs() + RECHECK_MS;
        writer.later(RECHECK_MS + 1, () -> {});
    }
}
