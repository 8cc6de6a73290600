package io.hadron.control.pipeline;

import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.UnwrappedRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Hashes what a repeated trigger shares with the first one: source, id, key, type, and the work of
 * Hadron that has made the record. A pipeline with {@code unique} leaves out the type and the work
 * of outputs, since it has stored ids without them. Part of the stored format.
 */
final class TriggerIdentity {
    /** The variant of all work ids but those that stand for a published record. */
    private static final int HASHED_VARIANT = 2;

    /** The bits of an id that its type changes. The lowest one stays set, since 0 is no id. */
    private static final long TYPE_BITS = 0xFFFF_FFFF_FFFEL;

    private TriggerIdentity() {}

    /**
     * Returns the event with its hashes, if it has an id and the pipeline drops repeats.
     *
     * @param work the work id of the record
     */
    static InputEvent addTo(
            InputEvent event, RecordView record, @Nullable UUID work, PipelineView view) {
        if (!view.graph().rules().hasSafeDefaults() || view.pipeline.dedupeMs() == 0) {
            return event;
        }
        // A pipeline without triggers gets a structured CloudEvent as it is stored.
        RecordView named = record instanceof UnwrappedRecord ? record : UnwrappedRecord.of(record);
        long id = event.id() != 0 ? event.id() : Events.id(named);
        if (id == 0) {
            return event;
        }
        ByteBuffer type = view.graph().spec().unique() ? null : named.header(ReservedHeaders.TYPE);
        if (type != null) {
            // Independent senders share a default source, and a true repeat has the same type.
            byte[] bytes = new byte[type.remaining()];
            type.get(type.position(), bytes);
            id ^= Events.hash(bytes) & TYPE_BITS;
        }
        Object maker = makerOf(record, work, view);
        if (maker != null) {
            id ^= Events.hash(maker.toString().getBytes(StandardCharsets.UTF_8));
        }
        long keyCheck = event.keyCheck() != 0 ? event.keyCheck() : Events.check(record.copyKey());
        return event.withId(id, keyCheck);
    }

    /**
     * Names the work behind a record that may have the id of an event without repeating it: a dead
     * letter, the redrive of this pipeline's own letter, or an output. Returns null for all others.
     */
    private static @Nullable Object makerOf(
            RecordView record, @Nullable UUID work, PipelineView view) {
        if (record.header("hadron-dl-offset") != null) {
            return work;
        }
        String instance = Events.text(record, ReservedHeaders.INSTANCE);
        if (instance == null) {
            return null;
        }
        String letter = Events.text(record, ReservedHeaders.REDRIVEN_FROM);
        if (letter != null && instance.startsWith(view.name() + "/")) {
            // A stream of letters that is created again repeats its offsets.
            return letter + "/" + Events.text(record, ReservedHeaders.REDRIVES);
        }
        // The redriven letter of another pipeline names an instance too, but stands for its event.
        boolean output = work != null && work.variant() == HASHED_VARIANT;
        return output && !view.graph().spec().unique() ? work : null;
    }
}
