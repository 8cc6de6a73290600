package io.hadron.core.pipeline.state;

import io.hadron.core.model.EndRules;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.CallVerdict;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.KeyRenewals;
import io.hadron.core.pipeline.model.NoticeBody;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.model.UndoneStages;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.state.NoticeQueue.InstanceNotice;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells a caller, and the stream of {@code events}, how an unpacked instance has ended. Part of the
 * stored format.
 */
record EndReporter(PartitionPipeline pipeline) {
    /** The instance has just ended, or has been parked. */
    void report(PipelineInstance instance, long atMs) {
        EndRules.Events events = pipeline.graph().spec().end().events();
        if (events != null && events.includes(state(instance.phase))) {
            publish(instance, atMs);
        }
        CallAddress caller = instance.caller();
        if (caller != null && instance.phase.isEnded()) {
            pipeline.strays.rememberCall(caller.id());
            answer(instance, caller);
        }
    }

    /** Tells the caller of an open instance if an operator is needed, or is not needed any more. */
    void reportParking(PipelineInstance instance) {
        InstanceContext context = instance.context();
        if (context != null
                && context.caller != null
                && !instance.phase.isEnded()
                && context.told != openState(instance)) {
            context.told = openState(instance);
            answer(instance, context.caller);
        }
    }

    static CallVerdict openState(PipelineInstance instance) {
        if (instance.isParked(OptionalInt.empty())) {
            return CallVerdict.PARKED;
        }
        return instance.openCalls().stream()
                        .anyMatch(
                                task -> task.child != null && task.child.verdict().needsOperator())
                ? CallVerdict.PARKED_BELOW
                : CallVerdict.OPEN;
    }

    private static String state(InstancePhase phase) {
        return phase == InstancePhase.DEAD_LETTERED
                ? "deadLettered"
                : phase.name().toLowerCase(Locale.ROOT);
    }

    private void publish(PipelineInstance instance, long atMs) {
        long number = instance.flow == null ? atMs : instance.flow.openContext().reports++;
        long aheadMs = pipeline.waits.wallAheadMs;
        List<PayloadRef> blobs = new ArrayList<>(List.of(instance.root));
        int stage = failedStage(instance);
        var end =
                new NoticeBody.End(
                        state(instance.phase),
                        instance.graph.revision(),
                        instance.run,
                        Math.max(0, instance.startedMs + aheadMs),
                        Math.max(0, atMs + aheadMs),
                        stage < 0 ? "" : instance.graph.stage(stage).name(),
                        reason(instance, stage),
                        results(instance, _ -> true, blobs));
        pipeline.notices.add(
                new InstanceNotice(
                        instance.offset,
                        instance.workId(pipeline, instance.run, end.state() + " " + number),
                        instance.hops + 1,
                        end,
                        blobs));
    }

    /**
     * Answers a call that may have a child already.
     *
     * @return false if the call has none, and has never had one as far as the pipeline remembers
     */
    boolean answerAgain(CallAddress caller, boolean reminder) {
        long offset = pipeline.instances.childOf(caller.id());
        PipelineInstance child = offset < 0 ? null : pipeline.instances.require(offset);
        if (child != null && !child.phase.isEnded() && !caller.equals(child.caller())) {
            // Two events with the same work make the same call, and the end answers only one.
            refuse(
                    caller,
                    CallVerdict.UNKNOWN,
                    "does this work for another instance; retry when that child has ended");
        } else if (child != null) {
            answer(PackedInstance.readable(child), caller);
        } else if (reminder && pipeline.strays.isRecentCall(caller.id())) {
            refuse(
                    caller,
                    CallVerdict.UNKNOWN,
                    "has ended, but its answer is lost, and its history has forgotten it");
        } else {
            return false;
        }
        return true;
    }

    void refuse(CallAddress caller, CallVerdict verdict, String reason) {
        add(-1, 0, new NoticeBody.Answer(caller, verdict, reason), List.of());
    }

    void answer(PipelineInstance child, CallAddress caller) {
        List<PayloadRef> blobs = new ArrayList<>();
        UndoneWork undone = new UndoneWork(child);
        NoticeBody.Answer answer;
        if (!child.phase.isEnded()) {
            answer =
                    new NoticeBody.Answer(
                            caller,
                            openState(child),
                            "",
                            List.of(),
                            child.run > 1 ? KeyRenewals.UNKNOWN : KeyRenewals.NONE);
        } else if (child.phase == InstancePhase.DONE) {
            answer =
                    new NoticeBody.Answer(
                            caller,
                            CallVerdict.DONE,
                            "",
                            results(child, _ -> true, blobs),
                            undone.renewals());
        } else {
            int stage = failedStage(child);
            boolean uncertain = child.tasks().stream().anyMatch(EndReporter::isUndecided);
            // The caller's compensation needs the results that nobody here has undone.
            boolean leavesResults = !uncertain && child.phase == InstancePhase.CANCELLED;
            answer =
                    new NoticeBody.Answer(
                            caller,
                            uncertain ? CallVerdict.UNCERTAIN : CallVerdict.FAILED,
                            "is "
                                    + child.phase
                                    + (uncertain ? " with an unknown outcome: " : ": ")
                                    + (stage < 0 ? "" : child.graph.stage(stage).name() + ": ")
                                    + reason(child, stage),
                            leavesResults ? results(child, undone::stands, blobs) : List.of(),
                            undone.renewals());
        }
        add(child.offset, child.hops, answer, blobs);
    }

    /** Tells whether an ended child has failed without telling its caller which work stands. */
    static boolean leavesDoubt(PipelineInstance ended) {
        if (ended.phase == InstancePhase.DONE || ended.caller() == null) {
            return false;
        }
        PipelineInstance child = PackedInstance.readable(ended);
        return child.tasks().stream().anyMatch(EndReporter::isUndecided)
                || new UndoneWork(child).renewals().isUnknown();
    }

    /** Tells whether the end of an instance has cut off a task that may have had its effect. */
    private static boolean isUndecided(StageRun task) {
        return !task.state.isEnded()
                && (task.isUncertain()
                        || (task.child != null
                                && task.child.verdict().isOpen()
                                && task.child.partition() >= 0));
    }

    private void add(long offset, int hops, NoticeBody.Answer answer, List<PayloadRef> blobs) {
        pipeline.notices.add(
                new InstanceNotice(
                        offset,
                        new UUID(answer.caller().id(), CallVerdict.ALL.indexOf(answer.verdict())),
                        hops + 1,
                        answer,
                        blobs));
    }

    private static List<NoticeBody.Result> results(
            PipelineInstance instance, IntPredicate stands, List<PayloadRef> blobs) {
        List<NoticeBody.Result> results = new ArrayList<>();
        for (WorkflowGraph.Source source : instance.graph.flow.returns) {
            StageSpec stage = instance.graph.stage(source.stage());
            List<PayloadRef> records =
                    instance.gives(source) && stands.test(source.stage())
                            ? WorkflowTaskInputs.records(instance, source)
                            : null;
            blobs.addAll(records == null ? List.of() : records);
            results.add(
                    new NoticeBody.Result(
                            stage.name(),
                            stage.outputs().get(source.output()).name(),
                            stage.givesList(source.output()),
                            records == null ? -1 : records.size()));
        }
        return results;
    }

    /** Returns the stage that explains the state of an instance, or -1. */
    private static int failedStage(PipelineInstance instance) {
        for (TimelineNote note : instance.timeline().reversed()) {
            boolean explains =
                    switch (instance.phase) {
                        case PARKED ->
                                note.kind() == TimelineNote.Kind.PARKED
                                        && instance.isParked(OptionalInt.of(note.stage()));
                        case DEAD_LETTERED -> note.kind() == TimelineNote.Kind.DEAD_LETTERED;
                        case COMPENSATED -> note.kind() == TimelineNote.Kind.GIVEN_UP;
                        default -> false;
                    };
            if (explains) {
                return note.stage();
            }
        }
        return -1;
    }

    private static String reason(PipelineInstance instance, int stage) {
        for (TimelineNote note : instance.timeline().reversed()) {
            TimelineNote.Kind kind = note.kind();
            if (instance.phase == InstancePhase.CANCELLED
                    && (kind == TimelineNote.Kind.CANCELLED
                            || kind == TimelineNote.Kind.COMPENSATING)) {
                return "cancelled by " + note.who();
            }
            if (stage >= 0
                    && note.stage() == stage
                    && !note.text().isEmpty()
                    && (kind == TimelineNote.Kind.FAILED
                            || kind == TimelineNote.Kind.PARKED
                            || kind == TimelineNote.Kind.GIVEN_UP)) {
                return note.text();
            }
        }
        return "";
    }

    /** Finds the work that the compensations of an ended child have undone. */
    private record UndoneWork(PipelineInstance child) {
        private List<Integer> undoneBy(int stage) {
            StageRun run = child.runs[stage];
            return run != null
                            && child.graph.flow.recovering.get(stage)
                            && run.tasks().stream()
                                    .anyMatch(task -> mayHaveEffect(task) || task.child != null)
                    ? new UndoneStages(child.graph.spec(), child.graph.flow).by(stage)
                    : List.of();
        }

        private static boolean mayHaveEffect(StageRun task) {
            return task.state == StageRun.State.DONE || task.isUncertain();
        }

        boolean stands(int work) {
            BitSet recovering = child.graph.flow.recovering;
            return !recovering.get(work)
                    && recovering.stream().noneMatch(stage -> undoneBy(stage).contains(work));
        }

        /** Returns the renewals for the next child of the same task. */
        KeyRenewals renewals() {
            // A rerun has keys that no further child can repeat.
            KeyRenewals all =
                    child.run > 1
                            ? KeyRenewals.UNKNOWN
                            : child.renewals()
                                    .merge("", child.requireFlow().openContext().pastRenewals);
            for (StageRun task : child.tasks()) {
                all =
                        task.child == null
                                ? all
                                : all.merge(task.childPrefix(), task.childRenewals());
            }
            BitSet renewed = wouldGuess() ? null : renewedStages();
            if (renewed == null) {
                return KeyRenewals.UNKNOWN;
            }
            SortedMap<String, Integer> counts = new TreeMap<>();
            renewed.stream()
                    .forEach(stage -> {
                        String name = child.graph.stage(stage).name();
                        int round = child.round(stage);
                        counts.put(
                                KeyRenewals.path(name, round),
                                child.renewals().count(name, round) + 1);
                    });
            return all.merge("", KeyRenewals.of(counts));
        }

        /** Tells whether a compensation without {@code undoes} may have undone some work. */
        private boolean wouldGuess() {
            UndoneStages rule = new UndoneStages(child.graph.spec(), child.graph.flow);
            List<Integer> acted =
                    child.tasks().stream()
                            .filter(task -> mayHaveEffect(task) || task.child != null)
                            .map(StageRun::stage)
                            .toList();
            return child.graph.rules.guessesNoUndoing()
                    && acted.stream().anyMatch(rule::isUndeclared)
                    && acted.stream().anyMatch(rule::isWork);
        }

        /**
         * Returns the undone stages, and the compensations that must be able to undo them again.
         * Returns null if an undoing may be partial.
         */
        private @Nullable BitSet renewedStages() {
            WorkflowGraph graph = child.graph.flow;
            DerivedStageStates states = new DerivedStageStates(child);
            BitSet undoing = new BitSet();
            BitSet renewed = new BitSet();
            for (int stage : graph.order) {
                List<Integer> undone = undoneBy(stage);
                List<WorkflowGraph.Source> inputs = graph.node(stage).sources();
                boolean continues =
                        graph.recovering.get(stage)
                                && inputs.stream().anyMatch(input -> undoing.get(input.stage()));
                if ((undone.isEmpty() && !continues)
                        || states.of(stage) == StageRun.State.SKIPPED) {
                    continue;
                }
                // The state of a loop may hold the receipts of any of its rounds.
                if (states.of(stage) != StageRun.State.DONE
                        || inputs.stream().anyMatch(input -> child.again(input) != null)) {
                    return null;
                }
                undoing.set(stage);
                for (int work : undone) {
                    StageRun run = child.runs[work];
                    if (run != null && isUnclear(run, child.graph.stage(stage))) {
                        return null;
                    }
                    if (run != null && run.has(StageRun.State.DONE)) {
                        renewed.set(work);
                    }
                }
            }
            renewed.or(undoing);
            return renewed;
        }

        /**
         * A key stands for all items of a stage, and a result of a call for unknown stages of its
         * child.
         */
        private static boolean isUnclear(StageRun work, StageSpec compensation) {
            boolean done = work.has(StageRun.State.DONE);
            return work.tasks().stream()
                    .anyMatch(task ->
                            task.isUncertain()
                                    || (task.child != null
                                            && (done || compensation.undoes() != null))
                                    || (done
                                            && task.state != StageRun.State.DONE
                                            && !task.is(StageRunFlag.REJECTED)));
        }
    }
}
