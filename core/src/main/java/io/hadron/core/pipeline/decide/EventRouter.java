package io.hadron.core.pipeline.decide;

import io.hadron.core.machine.MachineClock;
import io.hadron.core.pipeline.model.EventRoutingEntry;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.state.EventMailbox;
import io.hadron.core.pipeline.state.OfferedEvents;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PackedInstance;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.WaitApplier;
import java.util.List;
import java.util.function.Predicate;

/** Decides where awaited events and those of {@code cancelOn} go, from feature level 13 on. */
record EventRouter(
        PipelineState state, OpenLogRecord record, MachineClock clock, OrderDecider orders) {
    /** Stands for the operator in the timeline. */
    private static final String WHO = "cancelOn";

    PipelineStep step(EventRoutingInput input) {
        boolean placed = true;
        switch (input) {
            case EventRoutingInput.Reached in -> placed = reached(in);
            case EventRoutingInput.Forward in -> placed = forward(in);
            case EventRoutingInput.Claim in ->
                    record.decideLazily(
                            new EventRoutingEntry.Claimed(
                                    in.pipeline(), List.copyOf(in.offsets())));
            case EventRoutingInput.CloseOffers in ->
                    record.decide(new EventRoutingEntry.OffersClosed(in.pipeline(), in.below()));
            case EventRoutingInput.PassOffers in ->
                    record.decideLazily(
                            new EventRoutingEntry.OffersPassed(
                                    in.pipeline(), in.source(), in.position()));
            case EventRoutingInput.SeeOffers in ->
                    record.decideLazily(
                            new EventRoutingEntry.OffersSeen(
                                    in.pipeline(), in.source(), in.sight()));
            case EventRoutingInput.Hand in ->
                    record.decideLazily(
                            new EventRoutingEntry.Handed(in.pipeline(), in.taker(), in.position()));
            case EventRoutingInput.NoteStray in ->
                    record.decideLazily(
                            new EventRoutingEntry.StrayNoted(in.pipeline(), in.stray()));
        }
        return placed ? PipelineStep.ACCEPTED : PipelineStep.STALE;
    }

    private boolean reached(EventRoutingInput.Reached input) {
        InputEvent event = input.read().event();
        PartitionPipeline pipeline = state.require(input.read().pipeline());
        OfferedEvents offers = pipeline.strays().offers;
        if (event.keyHash() == InputEvent.NO_KEY) {
            return false;
        }
        boolean blurred = event.offset() < offers.blurredTo();
        // An event must not overtake an early one of its key, so it takes the same way.
        boolean follows =
                input.untilMs() > 0
                        && !blurred
                        && !offers.isMarked(event.offset())
                        && offers.keptKeys().containsKey(event.keyHash());
        if ((!follows && deliver(input.read(), event.offset()))
                || offers.isMarked(event.offset())) {
            return true;
        }
        if (input.alone() && input.untilMs() == 0) {
            return blurred;
        }
        record.decideLazily(
                new EventRoutingEntry.Offered(
                        pipeline.id,
                        event.offset(),
                        event.keyHash(),
                        input.untilMs(),
                        !blurred && offers.listed().size() < input.mostListed()));
        return true;
    }

    /**
     * Gives an event of this partition to the instances below an offset. Tells whether one has it.
     */
    boolean deliver(PipelineInput.EventRead read, long below) {
        PartitionPipeline pipeline = state.require(read.pipeline());
        PipelineEntry.Received entry = entry(read, below);
        boolean cancels = cancel(pipeline, entry, InputEvent.HERE);
        if (!pipeline.waits.receivers(entry, 1).isEmpty()) {
            record.decide(entry, List.of(read.bytes()));
            return true;
        }
        boolean claimed = cancels || isRepeat(pipeline, entry.event(), InputEvent.HERE);
        if (claimed && !pipeline.strays().offers.isMarked(entry.event().offset())) {
            record.decideLazily(
                    new EventRoutingEntry.Claimed(pipeline.id, List.of(entry.event().offset())));
        }
        return claimed;
    }

    private boolean forward(EventRoutingInput.Forward input) {
        PartitionPipeline pipeline = state.require(input.read().pipeline());
        var entry =
                new EventRoutingEntry.Forwarded(entry(input.read(), input.below()), input.source());
        boolean cancels = cancel(pipeline, entry.received(), input.source());
        if (input.read().bytes().hasRemaining() && !pipeline.waits.receivers(entry, 1).isEmpty()) {
            record.decide(entry, List.of(input.read().bytes()));
            return true;
        }
        return cancels || isRepeat(pipeline, input.read().event(), input.source());
    }

    private PipelineEntry.Received entry(PipelineInput.EventRead read, long below) {
        return new PipelineEntry.Received(
                read.pipeline(),
                clock.nowMs(),
                read.event().at(clock.toWall(clock.nowMs())),
                read.type(),
                below);
    }

    private static boolean isRepeat(PartitionPipeline pipeline, InputEvent event, int source) {
        long mark = EventMailbox.mark(event, source);
        // A key may have very many instances, and an event goes to all of them.
        return pipeline.strays().isRecent(event)
                || pipeline
                        .keys
                        .find(event.keyHash(), event.keyCheck(), _ -> true, 16, _ -> true)
                        .stream()
                        .anyMatch(offset -> has(pipeline.instances.require(offset), mark));
    }

    private static boolean has(PipelineInstance instance, long mark) {
        EventMailbox mailbox = instance.flow() == null ? null : PackedInstance.mailbox(instance);
        return mailbox != null && mailbox.has(mark);
    }

    private boolean cancel(PartitionPipeline pipeline, PipelineEntry.Received entry, int source) {
        if (!pipeline.waits.cancelsOn(entry.type())) {
            return false;
        }
        InputEvent event = entry.event();
        long mark = EventMailbox.mark(event, source);
        Predicate<PipelineInstance> meant =
                instance ->
                        instance.offset < entry.below()
                                && cancels(pipeline, instance, entry)
                                && !has(instance, mark);
        // A dead letter keeps the cancel for its redrive.
        for (PipelineInstance letter :
                pipeline.instances.letters(event.keyHash(), event.keyCheck())) {
            if (meant.test(letter)) {
                record.decide(
                        new EventRoutingEntry.Withdrawn(
                                pipeline.id,
                                letter.offset,
                                mark,
                                Math.max(1, event.dueMs()),
                                clock.nowMs(),
                                WaitApplier.describe(entry, source)));
            }
        }
        List<Long> found =
                pipeline.keys.find(
                        event.keyHash(),
                        event.keyCheck(),
                        _ -> true,
                        Integer.MAX_VALUE,
                        offset -> meant.test(pipeline.instances.require(offset)));
        // The newest first, or the end of an instance would let the next one of its key begin.
        for (long offset : found.reversed()) {
            PipelineInstance instance = pipeline.instances.get(offset);
            if (instance == null) {
                continue; // it has ended meanwhile, and left the history
            }
            if (instance.flow() == null) {
                compensate(pipeline, instance);
            } else if (!instance.phase().isEnded()) {
                record.decide(
                        new EventRoutingEntry.Withdrawn(
                                pipeline.id,
                                instance.offset,
                                mark,
                                event.dueMs(),
                                clock.nowMs(),
                                WaitApplier.describe(entry, source)));
                if (event.dueMs() == 0) {
                    compensate(pipeline, instance);
                }
            }
        }
        return !found.isEmpty();
    }

    /** A new {@code cancelOn} also holds for the open instances, unless they wait for its type. */
    private static boolean cancels(
            PartitionPipeline pipeline, PipelineInstance instance, PipelineEntry.Received entry) {
        WorkflowGraph own = instance.graph().flow;
        return own.cancelsOn(entry.type())
                || (pipeline.graph().flow.cancelsOn(entry.type())
                        && own.waitsFor(entry.type()) == 0
                        && (instance.flow() != null || entry.event().dueMs() == 0));
    }

    /** Cancels a redriven instance before its first task, if it was withdrawn as a dead letter. */
    void redriven(PartitionPipeline pipeline, long offset) {
        PipelineInstance instance = pipeline.instances.get(offset);
        if (instance != null
                && instance.flow() != null
                && instance.flow().wakeMs() <= clock.toWall(clock.nowMs())) {
            boolean _ = cancelIfDue(pipeline, instance);
        }
    }

    /**
     * Cancels an instance if its next timer is the pipeline's {@code timeout}, or a delayed event
     * of {@code cancelOn}.
     */
    boolean cancelIfDue(PartitionPipeline pipeline, PipelineInstance instance) {
        if (instance.deadlineMs() <= instance.requireFlow().wakeMs()) {
            compensate(pipeline, instance, TimelineNote.TIMEOUT);
            return true;
        }
        EventMailbox mailbox = PackedInstance.mailbox(instance);
        if (mailbox == null || mailbox.cancelAtMs() > instance.requireFlow().wakeMs()) {
            return false;
        }
        record.decide(new EventRoutingEntry.WithdrawalDue(pipeline.id, instance.offset));
        compensate(pipeline, instance);
        return true;
    }

    private void compensate(PartitionPipeline pipeline, PipelineInstance instance) {
        compensate(pipeline, instance, WHO);
    }

    private void compensate(PartitionPipeline pipeline, PipelineInstance instance, String who) {
        PipelineStep _ =
                orders.order(
                        new PipelineInput.OrderGiven(
                                PipelineEntry.Order.COMPENSATE,
                                pipeline.id,
                                instance.offset,
                                "",
                                who));
    }
}
