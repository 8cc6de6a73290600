package io.hadron.control.pipeline;

import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.pipeline.decide.EventRoutingInput;
import io.hadron.core.pipeline.model.StrayEventReport;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.wire.peer.EventMessage;
import io.hadron.proto.wire.peer.TransactionMessage;
import java.time.Duration;

/** The partitions of a pipeline's input, as one of them sees them. Shard thread only. */
final class Siblings {
    final ObjectId id;
    final PipelineWriter writer;
    final InputTimes times;
    final int own;

    /** Another node may know of added partitions first. */
    private int heardOf;

    Siblings(ObjectId id, PipelineWriter writer, InputTimes times) {
        this.id = id;
        this.writer = writer;
        this.times = times;
        this.own = writer.partition.place().index();
    }

    int count() {
        SchemaObject.StreamInfo input = writer.metadata().stream(writer.partition.place().stream());
        return Math.max(heardOf, input == null ? 1 : input.spec().partitions());
    }

    void heardOf(int partitions) {
        heardOf = Math.max(heardOf, partitions);
    }

    /** Returns how many offers, or keys of offers, this partition may hold in the heap. */
    int mostListed() {
        return Math.clamp(writer.partition.heap().pipelinePart(16) / 256, 16, 100_000);
    }

    /** Returns the wall time up to which an event is kept for a later trigger, or 0. */
    long keptUntilMs(long offset, PipelineView view) {
        Duration early = view.graph().spec().events().earlyEvents();
        return early == null ? 0 : Math.max(1, wallMs() - times.ageMs(offset) + early.toMillis());
    }

    /** Tells whether the partition offers events to its own later instances too. */
    static boolean keepsEarly(PipelineView view) {
        return view.graph().spec().events().earlyEvents() != null || view.strays().keepsAny();
    }

    long wallMs() {
        return writer.services.clock().wallMs();
    }

    /** Sends a message once. It may be lost. */
    void send(int partition, EventMessage.Builder message) {
        ControlGroup group =
                writer.metadata()
                        .controlGroup(
                                ControlGroupKind.SCC, writer.partition.place().stream(), partition);
        if (group != null && !writer.hold.isHeld()) {
            writer.partition
                    .post()
                    .send(
                            TransactionMessage.newBuilder()
                                    .setTo(group.id().value())
                                    .setFrom(writer.log.group())
                                    .setEvents(
                                            message.setPipeline(id.value())
                                                    .setPartition(own)
                                                    .setPartitions(count()))
                                    .build());
        }
    }

    /** Runs an action when all entries so far are committed. */
    void afterCommit(Runnable action) {
        writer.hurry();
        writer.afterCommit(action, () -> {});
    }

    void note(StrayEventReport stray) {
        writer.step(new EventRoutingInput.NoteStray(id, stray));
    }
}
