package io.hadron.control.pipeline;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.KeyRenewals;
import io.hadron.core.pipeline.model.StartContext;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.WorkIds;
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
        UUID work = WorkIds.read(record);
        InputEvent event = TriggerIdentity.addTo(copy.event(), record, work, view);
        long tenant = Events.tenant(record, view.graph().spec().tenants());
        if (tenant != 0) {
            event = event.with(new StartContext(tenant, null, false, KeyRenewals.NONE));
        }
        return new Events.Found(withOrigin(event, work), copy.bytes());
    }

    /** Adds what the instance of a call needs. */
    Events.Found call(Events.Found copy, RecordView record) {
        return new Events.Found(withOrigin(copy.event(), WorkIds.read(record)), copy.bytes());
    }

    private InputEvent withOrigin(InputEvent event, @Nullable UUID work) {
        long origin =
                writer.metadata().featureLevel() < FeatureLevel.SURVIVAL
                        ? 0
                        : writer.partition.log().origins().at(event.offset());
        return origin == 0 ? event : event.with(new EventIdentity(origin, work));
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
