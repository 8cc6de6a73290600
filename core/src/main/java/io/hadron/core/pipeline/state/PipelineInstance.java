package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.OnUnknown;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.InstanceTimeline;
import io.hadron.core.pipeline.model.KeyRenewals;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.state.InstanceContext.LoopRounds;
import io.hadron.core.rows.RowKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The run of a pipeline for one event. */
public final class PipelineInstance {
    static final Comparator<PipelineInstance> BY_OFFSET =
            Comparator.comparingLong(instance -> instance.offset);

    static final TimelineNote[] NO_NOTES = {};

    public final long offset;
    RevisionGraph graph;

    /** See {@code InputEvent.hash}. */
    public final long keyHash;

    /** By position; null = the stage is not ready yet. Empty while the instance is packed. */
    @Nullable StageRun[] runs;

    /** Null unless the instance belongs to a workflow. */
    @Nullable WorkflowState flow;

    /** Null if the event has no origin. */
    @Nullable EventIdentity identity;

    PayloadRef root;
    InstancePhase phase = InstancePhase.QUEUED;
    int run = 1;
    short hops;
    long startedMs;

    /**
     * The end of the event's delay or of a sleep, or 0; for an ended instance, the time of its end.
     */
    long timeMs;

    /**
     * The event was too large, and {@link #root} lacks its value. The instance can only be
     * cancelled.
     */
    boolean truncated;

    TimelineNote[] notes = NO_NOTES;

    // The open instances of a key form a list.
    boolean inKeyQueue;

    /** The offset of the instance before this one in that list, or -1. */
    long before = -1;

    PipelineInstance(long offset, RevisionGraph graph, long keyHash, PayloadRef root) {
        this.offset = offset;
        this.graph = graph;
        this.keyHash = keyHash;
        this.root = root;
        this.runs = new StageRun[graph.size()];
    }

    public RevisionGraph graph() {
        return graph;
    }

    public @Nullable WorkflowState flow() {
        return flow;
    }

    public @Nullable EventIdentity identity() {
        return identity;
    }

    public PayloadRef root() {
        return root;
    }

    public InstancePhase phase() {
        return phase;
    }

    public int run() {
        return run;
    }

    public long startedMs() {
        return startedMs;
    }

    public long timeMs() {
        return timeMs;
    }

    public boolean isTruncated() {
        return truncated;
    }

    public long before() {
        return before;
    }

    void checkStage(int stage) {
        Invariant.check(
                stage >= 0 && stage < graph.size(), "instance %d has no stage %d", offset, stage);
    }

    /** Tells whether this stage is parked; without a stage, whether any is. */
    public boolean isParked(OptionalInt stage) {
        for (StageRun each : runs) {
            if (each != null
                    && each.stage == stage.orElse(each.stage)
                    && each.has(StageRun.State.PARKED)) {
                return true;
            }
        }
        return false;
    }

    /** Tells whether the instance has slept, and has not run since. It must be unpacked. */
    public boolean hasSleepingTask() {
        for (StageRun each : runs) {
            if (each != null && each.has(StageRun.State.SLEEPING)) {
                return true;
            }
        }
        return false;
    }

    /** Tells whether a handler has asked for a long delay. It allocates nothing. */
    boolean maySleep() {
        for (StageRun each : runs) {
            if (each != null && each.hasMarked(StageRunFlag.MAY_SLEEP)) {
                return true;
            }
        }
        return false;
    }

    /** Tells whether only feature level 19 knows a part of this unpacked instance. */
    public boolean needsHandlerRules() {
        return Arrays.stream(notes)
                        .anyMatch(note -> note.kind().compareTo(TimelineNote.Kind.POSTPONED) >= 0)
                || context() != null
                || tasks().stream()
                        .anyMatch(task ->
                                task.is(StageRunFlag.MAY_SLEEP)
                                        || task.is(StageRunFlag.HAD_EFFECT));
    }

    @Nullable InstanceContext context() {
        return flow == null ? null : flow.context;
    }

    public @Nullable CallAddress caller() {
        InstanceContext context = context();
        return context == null ? null : context.caller;
    }

    /** See {@code StartContext.renewals}. */
    public KeyRenewals renewals() {
        InstanceContext context = context();
        return context == null ? KeyRenewals.NONE : context.renewals;
    }

    RowKey childKey() {
        return new RowKey(Objects.requireNonNull(caller()).id(), 0, offset);
    }

    /** See {@code StartContext.tenant}. */
    public long tenant() {
        InstanceContext context = context();
        return context == null ? 0 : context.tenant;
    }

    /** Returns the loop of a stage, or null before its second round. */
    @Nullable LoopRounds loop(int stage) {
        InstanceContext context = context();
        return context == null ? null : context.loop(graph.flow.loopOf(stage));
    }

    /** Returns the round of a stage, from 1. A stage outside loops has only one. */
    public int round(int stage) {
        LoopRounds loop = loop(stage);
        return loop == null ? 1 : loop.round;
    }

    /**
     * Returns the repeating stage of a stage's loop if it is parked at {@code max}, or else null.
     */
    public @Nullable StageRun atMax(int stage) {
        int last = graph.flow.loopOf(stage);
        StageRun run = last < 0 ? null : runs[last];
        return run != null && run.is(StageRunFlag.AT_MAX) ? run : null;
    }

    /** Tells whether this attempt of a stage has started its present round. */
    public boolean wasRepeatedBy(int stage, int attempt) {
        LoopRounds loop = loop(stage);
        return loop != null && loop.stage == stage && loop.lastAttempt == attempt;
    }

    /**
     * Returns the record that has started the present round if this is its output, or else null.
     */
    public @Nullable PayloadRef again(WorkflowGraph.Source source) {
        LoopRounds loop = loop(source.stage());
        StageSpec stage = graph.stage(source.stage());
        return loop != null
                        && stage.repeat() != null
                        && stage.outputIndex(stage.repeat().with()) == source.output()
                ? loop.again
                : null;
    }

    /** Tells whether later stages get an output. The instance must be unpacked. */
    boolean gives(WorkflowGraph.Source source) {
        StageRun giver = runs[source.stage()];
        return (giver != null && giver.gives(source.output())) || again(source) != null;
    }

    /**
     * Returns the wall time at which the pipeline's {@code timeout} cancels the instance, or {@link
     * WorkflowState#NEVER}.
     */
    public long deadlineMs() {
        InstanceContext context = context();
        Duration timeout = graph.spec().end().timeout();
        return context == null
                        || timeout == null
                        || phase.isEnded()
                        || requireFlow().cancelling
                        || isOverdue()
                ? WorkflowState.NEVER
                : context.begunMs + timeout.toMillis();
    }

    /** An overdue instance has no deadline, and each of its waits parks it. A retry ends that. */
    boolean isOverdue() {
        InstanceContext context = context();
        return context != null && context.isOverdue();
    }

    /** Returns the tasks that wait for their children. The instance must be unpacked. */
    public List<StageRun> openCalls() {
        return graph.flow.hasCalls
                ? tasks().stream().filter(StageRun::isCalling).toList()
                : List.of();
    }

    boolean hasIdentity(PartitionPipeline pipeline) {
        return identity != null || pipeline.keyForms.salt() != 0;
    }

    /** Returns the id of a record that a run of the instance makes. Part of the stored format. */
    UUID workId(PartitionPipeline pipeline, int number, String record) {
        // Only a term from before feature level 14 has neither an origin nor a salt.
        long salt = pipeline.keyForms.salt();
        String cause =
                identity != null
                        ? identity.cause(offset)
                        : (salt != 0 ? salt : startedMs ^ keyHash) + "/" + offset;
        String name = pipeline.name + "@" + cause + "#" + number + "/" + record;
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    public WorkflowState requireFlow() {
        return Objects.requireNonNull(flow);
    }

    /** Returns the run of a stage, or null if it has none. The instance must be unpacked. */
    public @Nullable StageRun stageRun(int stage) {
        return runs[stage];
    }

    public List<TimelineNote> timeline() {
        return List.of(notes);
    }

    /** Returns the runs of all stages and items. */
    public List<StageRun> tasks() {
        List<StageRun> tasks = new ArrayList<>();
        for (StageRun each : runs) {
            if (each != null) {
                tasks.addAll(each.tasks());
            }
        }
        return tasks;
    }

    /** Returns the run of a stage or of its item, or null. */
    @Nullable StageRun task(int stage, int item) {
        if (runs[stage] instanceof FanOutStageRun each) {
            return item >= 0 && item < each.tasks().size() ? each.tasks().get(item) : null;
        }
        return item < 0 ? runs[stage] : null;
    }

    /** Tells whether a cancellation keeps the stage from further attempts. */
    public boolean cancels(int stage) {
        return flow != null && flow.cancelling && !graph.flow.recovering.get(stage);
    }

    /** Tells whether a compensation may follow: one of this instance, or one of its caller. */
    public boolean mayBeUndone() {
        return !graph.flow.recovering.isEmpty() || caller() != null;
    }

    /**
     * Tells whether a compensation, here or in the caller, may depend on the outcome of a stage.
     */
    public boolean owesOutcome(int stage) {
        return graph.flow.needsOutcome(stage)
                || (caller() != null
                        && graph.flow.returns.stream().anyMatch(result -> result.stage() == stage));
    }

    /**
     * Tells whether a stage without {@code onUnknown} parks an unknown outcome, since a
     * compensation or a caller would take it for a failure, or a cancellation would drop its
     * outputs.
     */
    boolean parksByDefault(int stage) {
        return hasSafeDefault(stage) && (mayBeUndone() || (cancels(stage) && owesOutputs(stage)));
    }

    /** Tells whether a cancellation waits for the outputs that a begun stage publishes. */
    public boolean owesOutputs(int stage) {
        return hasSafeDefault(stage) && !graph.stage(stage).streams().isEmpty();
    }

    private boolean hasSafeDefault(int stage) {
        StageSpec spec = graph.stage(stage);
        return graph.rules.hasSafeDefaults()
                && spec.onUnknown() == OnUnknown.DEFAULT
                && spec.hasWorker();
    }

    /** Tells whether the instance has begun, and a cancellation must undo or await something. */
    public boolean canCompensate() {
        return flow != null
                && (mayBeUndone() || tasks().stream().anyMatch(StageRun::holdsCancellation))
                && !truncated
                && !(tasks().isEmpty() && flow.loops().isEmpty());
    }

    /** Returns why a stage or item was given up; empty if the timeline has dropped the line. */
    String reason(int stage, OptionalInt item) {
        return lastText(TimelineNote.Kind.GIVEN_UP, stage, item);
    }

    String lastText(TimelineNote.Kind kind, int stage, OptionalInt item) {
        for (int i = notes.length - 1; i >= 0; i--) {
            TimelineNote note = notes[i];
            if (note.stage() == stage
                    && note.kind() == kind
                    && note.item() == item.orElse(note.item())) {
                return note.text();
            }
        }
        return "";
    }

    boolean is(int stage, StageRun.State state) {
        StageRun found = runs[stage];
        return found != null && found.state == state;
    }

    int count(StageRun.State state) {
        int count = 0;
        for (int i = 0; i < runs.length; i++) {
            count += is(i, state) ? 1 : 0;
        }
        return count;
    }

    /** Tells whether a stage has not begun although all stages before it are done. */
    boolean canBegin(int stage) {
        if (runs[stage] != null) {
            return false;
        }
        for (int earlier : graph.predecessors(stage)) {
            if (!is(earlier, StageRun.State.DONE)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the event, followed by the outputs that the stage depends on. */
    public List<PayloadRef> inputs(int stage) {
        List<StageSpec.Dependency> needed = graph.stage(stage).dependencies();
        List<PayloadRef> inputs = new ArrayList<>(1 + needed.size());
        inputs.add(root);
        for (StageSpec.Dependency dependency : needed) {
            StageRun from =
                    Objects.requireNonNull(runs[graph.spec().stageIndex(dependency.stage())]);
            inputs.add(
                    Objects.requireNonNull(
                            from.results()[from.spec().outputIndex(dependency.output())].kept));
        }
        return inputs;
    }

    /** Returns all payloads that the instance keeps, in the order of {@link #replaceBlobs}. */
    public List<PayloadRef> blobs() {
        List<PayloadRef> all = new ArrayList<>(4);
        PackedInstance.readable(this)
                .replaceBlobs(blob -> {
                    all.add(blob);
                    return blob;
                });
        return all;
    }

    void replaceBlobs(UnaryOperator<PayloadRef> replacement) {
        root = replacement.apply(root);
        for (StageRun each : runs) {
            if (each instanceof FanOutStageRun) {
                each.tasks().forEach(item -> item.replaceBlobs(replacement));
            } else if (each != null) {
                each.replaceBlobs(replacement);
            }
        }
        if (flow != null) {
            flow.mail().forEach(mail -> mail.blob = replacement.apply(mail.blob));
            flow.loops().forEach(loop -> loop.again = replacement.apply(loop.again));
        }
    }

    /** Estimates the heap for the instance, without the runs of its unfinished stages. */
    long heapBytes() {
        if (flow != null) {
            return flow.heapBytes;
        }
        long bytes = 190 + 4L * runs.length + EventIdentity.heapBytes(identity);
        for (TimelineNote note : notes) {
            bytes += note.heapBytes();
        }
        return bytes;
    }

    void note(TimelineNote note) {
        notes = InstanceTimeline.add(notes, note, runs.length);
    }
}
