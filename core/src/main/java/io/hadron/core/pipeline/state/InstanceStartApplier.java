package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.CallVerdict;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry.Reading;
import io.hadron.core.pipeline.model.PipelineEntry.Started;
import io.hadron.core.pipeline.model.PipelineEntry.Woken;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.StartContext;
import io.hadron.core.pipeline.model.TimelineNote;
import java.util.Objects;

/** Applies the entries that start instances and end their delays. */
final class InstanceStartApplier {
    private final PayloadRefCounts payloads;

    InstanceStartApplier(PayloadRefCounts payloads) {
        this.payloads = payloads;
    }

    void started(PartitionPipeline pipeline, Started entry) {
        Invariant.check(
                entry.reading() == Reading.READ || entry.events().isEmpty(),
                "events at offset %d, which was not read",
                entry.from());
        boolean belowHead = entry.from() < pipeline.input.head;
        if (belowHead && entry.reading() == Reading.READ && pipeline.waits.listens()) {
            long known = pipeline.input.rereadFrom;
            pipeline.input.rereadFrom = known < 0 ? entry.from() : Math.min(known, entry.from());
        }
        pipeline.input.pass(entry.from(), entry.to());
        switch (entry.reading()) {
            case READ -> {
                // Events below the head had their instances in a backup, or came before the rule.
                boolean unique = !belowHead && pipeline.graph().spec().unique();
                for (InputEvent event : entry.events()) {
                    if (event.context() != null && event.context().caller() != null) {
                        called(pipeline, event, event.context(), entry.atMs());
                        continue;
                    }
                    boolean repeated = isRepeated(pipeline, event, entry.atMs());
                    if ((repeated && (!belowHead || wasUndecided(pipeline, event)))
                            || (unique && hasOpenKey(pipeline, event))) {
                        PayloadRef _ = payloads.next(event.size());
                        pipeline.count(PartitionPipeline.Count.DUPLICATES, 1);
                    } else {
                        start(pipeline, event, entry.atMs());
                    }
                }
            }
            case UNDECIDED -> pipeline.input.undecided.put(entry.from(), entry.to());
            case LOST -> pipeline.count(PartitionPipeline.Count.LOST, entry.to() - entry.from());
        }
        pipeline.input.forgetPassedDuplicates();
    }

    /** A call starts at most one instance, and is always answered. */
    private void called(
            PartitionPipeline pipeline, InputEvent event, StartContext context, long atMs) {
        CallAddress caller = Objects.requireNonNull(context.caller());
        if (pipeline.ends.answerAgain(caller, context.reminder())) {
            PayloadRef _ = payloads.next(event.size());
        } else if (pipeline.graph().spec().unique()
                && pipeline.keys.isOpen(event.keyHash(), event.keyCheck())) {
            PayloadRef _ = payloads.next(event.size());
            pipeline.count(PartitionPipeline.Count.DUPLICATES, 1);
            pipeline.ends.refuse(
                    caller,
                    CallVerdict.FAILED,
                    "has not started, because it has 'unique: key' and an open instance of this key");
        } else {
            start(pipeline, event, atMs);
            if (context.reminder()) {
                pipeline.ends.answer(pipeline.instances.require(event.offset()), caller);
            }
        }
    }

    private static boolean isRepeated(PartitionPipeline pipeline, InputEvent event, long atMs) {
        long dedupeMs = event.id() == 0 ? 0 : pipeline.dedupeMs();
        return dedupeMs > 0 && !pipeline.triggerIds.add(event, atMs, dedupeMs);
    }

    /**
     * Tells whether an event below the head has only waited for its transaction. A restore notes
     * the end of its records as the last of the {@code keyIds}.
     */
    private static boolean wasUndecided(PartitionPipeline pipeline, InputEvent event) {
        return pipeline.rules.hasSafeDefaults()
                && pipeline.keyIds.higherKey(event.offset()) == null;
    }

    private static boolean hasOpenKey(PartitionPipeline pipeline, InputEvent event) {
        return pipeline.input.isDuplicate(event.offset())
                || pipeline.keys.isOpen(event.keyHash(), event.keyCheck());
    }

    private void start(PartitionPipeline pipeline, InputEvent event, long atMs) {
        PipelineInstance instance =
                new PipelineInstance(
                        event.offset(),
                        pipeline.graph(),
                        event.keyHash(),
                        payloads.hold(payloads.next(event.size())));
        instance.startedMs = atMs;
        instance.identity = pipeline.keyForms.identify(event);
        instance.hops = (short) event.hops();
        instance.truncated = event.truncated();
        instance.timeMs = event.dueMs();
        instance.phase = InstancePhase.PARKED;
        instance.graph.users++;
        StartContext context = event.context();
        instance.flow =
                instance.graph.flow.isWorkflow || context != null
                        ? new WorkflowState(event.keyCheck())
                        : null;
        if (context != null) {
            instance.requireFlow().openContext().tenant = context.tenant();
            instance.requireFlow().openContext().caller = context.caller();
            instance.requireFlow().openContext().renewals = context.renewals();
        }
        pipeline.waits.beginTimeout(
                instance, Math.max(atMs, event.dueMs() - pipeline.waits.wallAheadMs));
        pipeline.instances.add(instance);
        pipeline.keys.add(instance);
        pipeline.packing.open(instance);
        if (!pipeline.rules.delayedEventsFreeTheirKey() || event.dueMs() == 0) {
            pipeline.instances.joinKeyQueue(instance);
        }
        pipeline.count(PartitionPipeline.Count.STARTED, 1);
        // Neither case goes to the dead letters: a ring of pipelines could lead the letter back.
        if (event.truncated()) {
            parkAtStart(pipeline, instance, TimelineNote.EVENT_NOT_KEPT);
        } else if (event.hops() >= PipelineLimits.HOPS) {
            parkAtStart(
                    pipeline,
                    instance,
                    "the event has passed "
                            + event.hops()
                            + " pipelines, which may feed each other without end");
        } else {
            pipeline.instances.admit(instance);
        }
    }

    private static void parkAtStart(
            PartitionPipeline pipeline, PipelineInstance instance, String reason) {
        for (int stage = 0; stage < instance.runs.length; stage++) {
            if (instance.canBegin(stage)) {
                StageRun run = new StageRun(instance, stage, instance.startedMs);
                instance.runs[stage] = run;
                pipeline.park(run, instance.startedMs, reason);
            }
        }
        pipeline.ends.reportParking(instance);
    }

    void woken(PartitionPipeline pipeline, Woken entry) {
        InstanceTable instances = pipeline.instances;
        Invariant.check(
                instances.nextWakeMs() <= entry.dueMs(), "no delay ends by %d", entry.dueMs());
        for (int left =
                        pipeline.rules.spillsInstances()
                                ? PipelineLimits.FETCHED
                                : Integer.MAX_VALUE;
                left > 0 && instances.nextWakeMs() <= entry.dueMs();
                left--) {
            instances.wake(instances.fetchDelayed());
        }
    }
}
