package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartLimit;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.state.input.TriggerIds;
import io.hadron.core.rows.Rows;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One pipeline on one partition: its revisions, its instances, and the rules by which they advance.
 * The appliers call these rules, so the rules are part of the stored format.
 */
public final class PartitionPipeline {
    /** Things that the pipeline counts. */
    public enum Count {
        STARTED,
        DONE,
        CANCELLED,
        DEAD_LETTERED,
        LOST,
        COMPENSATED,
        DUPLICATES,
        UNCLAIMED
    }

    public final ObjectId id;
    public final String name;
    final Rows rows;
    final InstanceSpiller spiller = new InstanceSpiller(this);
    public final InstanceTable instances;
    final SortedMap<Long, RevisionGraph> graphs = new TreeMap<>();
    final SortedMap<String, StageQueue> stages = new TreeMap<>();

    public final InputPosition input;

    final long[] counts = new long[SnapshotEnums.COUNTS.size()];

    @Nullable TargetPartition deadLetter;

    boolean paused;
    long unmatched;

    PipelineRules rules = PipelineRules.FIRST;

    /** See {@link PipelineEntry.Paced}. */
    int mostRunning;

    /** The leader has left delays that are over for a later turn. Not stored. */
    boolean waking;

    /** See {@code PipelineProgress.keyIds}. Empty unless the pipeline was restored. */
    NavigableMap<Long, Long> keyIds = Collections.emptyNavigableMap();

    /** Null unless the instances come from another cluster. */
    @Nullable PipelineMirrorState following;

    public final IdempotencyKeyForms keyForms = new IdempotencyKeyForms();
    public final TriggerIds triggerIds;
    public final InstanceKeyIndex keys;
    public final InstancePacking packing;
    public final WaitApplier waits;
    StrayEventState strays;
    public final InstanceAdmission admission = new InstanceAdmission(this);
    public final NoticeQueue notices;
    public final CallApplier calls = new CallApplier(this);
    public final PipelineClock clock = new PipelineClock();
    final EndReporter ends = new EndReporter(this);
    final HistoryApplier history = new HistoryApplier(this);
    final FailureApplier failures;
    final PayloadRefCounts payloads;

    PartitionPipeline(
            ObjectId id,
            String name,
            long head,
            PayloadRefCounts payloads,
            OutputLanes outputs,
            Rows rows) {
        this.rows = rows;
        this.instances = new InstanceTable(new InstanceRows(rows, payloads, graphs), spiller);
        this.keys = new InstanceKeyIndex(instances.rows);
        this.packing = new InstancePacking(instances, keys);
        this.triggerIds = new TriggerIds(rows);
        this.id = id;
        this.name = name;
        this.input = new InputPosition(head);
        this.payloads = payloads;
        this.strays = new StrayEventState(this, input);
        this.waits = new WaitApplier(this, payloads);
        this.failures = new FailureApplier(this, outputs);
        this.notices = new NoticeQueue(payloads);
    }

    public SortedMap<Long, RevisionGraph> graphs() {
        return Collections.unmodifiableSortedMap(graphs);
    }

    public SortedMap<String, StageQueue> stages() {
        return Collections.unmodifiableSortedMap(stages);
    }

    public boolean isPaused() {
        return paused;
    }

    public long unmatched() {
        return unmatched;
    }

    public PipelineRules rules() {
        return rules;
    }

    public int mostRunning() {
        return mostRunning;
    }

    public boolean isWaking() {
        return waking;
    }

    public NavigableMap<Long, Long> keyIds() {
        return Collections.unmodifiableNavigableMap(keyIds);
    }

    public @Nullable PipelineMirrorState following() {
        return following;
    }

    public StrayEventState strays() {
        return strays;
    }

    /** Returns the newest revision. */
    public RevisionGraph graph() {
        return graphs.lastEntry().getValue();
    }

    public StageQueue queue(StageRun run) {
        return queue(run.spec());
    }

    StageQueue queue(StageSpec stage) {
        return Objects.requireNonNull(stages.get(stage.name()));
    }

    public PipelineEntry.Ref ref(StageRun run) {
        return new PipelineEntry.Ref(id, run.instance.offset, run.stage, run.item);
    }

    /** Changes the state of a run that its queue counts. */
    void change(StageRun run, StageRun.State state) {
        StageQueue queue = queue(run);
        queue.remove(run);
        run.state = state;
        queue.add(run);
    }

    /** Notes a failure, and takes the run out of its queue. */
    void endAttempt(StageRun run, long atMs, long tookMs, String reason) {
        StageQueue queue = queue(run);
        queue.remove(run);
        queue.failed++;
        run.set(StageRunFlag.LENT, false);
        run.set(StageRunFlag.INTERRUPTED, false);
        instances.note(run.instance, run.ended(TimelineNote.Kind.FAILED, atMs, tookMs, reason));
    }

    void follow(PipelineRules newer) {
        rules = newer;
        graphs.values().forEach(graph -> graph.rules = newer);
    }

    void define(RevisionGraph graph) {
        graph.rules = rules;
        graphs.put(graph.key, graph);
        instances.turns.used |= graph.spec().tenants() != null;
        instances.turns.reconsider();
        graph.spec()
                .stages()
                .forEach(stage -> stages.computeIfAbsent(stage.name(), _ -> new StageQueue()));
        indexKeys();
    }

    private void indexKeys() {
        keys.keep(graphs.values().stream().anyMatch(graph -> graph.flow.findsByKey), instances);
    }

    /** Drops old revisions that no instance has, and the stages that only they had. */
    void dropUnusedGraphs() {
        if ((following == null || !following.merging)
                && graphs.headMap(graphs.lastKey()).values().removeIf(graph -> graph.users == 0)) {
            stages.keySet()
                    .removeIf(stage ->
                            graphs.values().stream()
                                    .allMatch(graph -> graph.spec().stageIndex(stage) < 0));
            indexKeys();
        }
    }

    /** Packs the changed instances, and shortens the history. Follows every entry. */
    void settle() {
        packing.close();
        history.shorten(graph().spec().history());
    }

    /** Returns how long the id of a trigger is remembered; 0 = not at all. */
    public long dedupeMs() {
        PipelineSpec spec = graph().spec();
        return spec.unique() || rules.hasSafeDefaults()
                ? spec.events().dedupeOrDefault().toMillis()
                : 0;
    }

    void park(StageRun run, long atMs, String reason) {
        run.state = StageRun.State.PARKED;
        queue(run).add(run);
        instances.parked.add(run.instance);
        instances.note(run.instance, run.note(TimelineNote.Kind.PARKED, atMs, reason));
    }

    /** Advances an open instance now if it runs, and else when it has its turn. */
    void goOn(PipelineInstance instance, long atMs) {
        if (instance.phase == InstancePhase.RUNNING) {
            advance(instance, atMs);
        } else if (!instance.phase.isEnded()) {
            new InstanceSleep(this, instance).interrupt();
            instances.admit(instance);
            ends.reportParking(instance);
        }
    }

    /**
     * Makes the stages of a running instance ready whose predecessors are done. Ends or parks the
     * instance if no stage is left to run.
     */
    void advance(PipelineInstance instance, long atMs) {
        if (instance.hasSleepingTask()) {
            new InstanceSleep(this, instance).end();
        }
        if (instance.flow != null) {
            new WorkflowAdvancer(this, instance, atMs).advance();
        } else {
            advancePlain(instance, atMs);
        }
        if (instance.phase == InstancePhase.RUNNING && instance.maySleep()) {
            new InstanceSleep(this, instance).beginIfPostponed(atMs);
        }
        ends.reportParking(instance);
    }

    private void advancePlain(PipelineInstance instance, long atMs) {
        boolean active = false;
        for (int stage = 0; stage < instance.runs.length; stage++) {
            if (instance.canBegin(stage)) {
                StageRun ready = new StageRun(instance, stage, atMs);
                instance.runs[stage] = ready;
                queue(ready).add(ready);
            }
            StageRun run = instance.runs[stage];
            active |= run != null && run.isActive();
        }
        if (instance.count(StageRun.State.DONE) == instance.runs.length) {
            end(instance, InstancePhase.DONE, Count.DONE, atMs);
        } else if (!active) {
            instances.move(instance, InstancePhase.PARKED);
            ends.report(instance, atMs);
        }
    }

    void end(PipelineInstance instance, InstancePhase phase, Count count, long atMs) {
        Invariant.check(!instance.phase.isEnded(), "instance %d ends twice", instance.offset);
        instance.openCalls().forEach(task -> calls.cancel(task, false));
        for (StageRun run : instance.runs) {
            if (run != null && run.is(StageRunFlag.AT_MAX)) {
                var _ = new LoopApplier(this, instance, atMs).release(run);
            }
        }
        waits.reportQueued(instance, atMs);
        for (StageRun run : instance.runs) {
            // A redrive and a caller must still know that a stage may have had its effect.
            if (run instanceof FanOutStageRun
                    || (run != null
                            && instance.caller() != null
                            && (run.isUncertain() || run.child != null))
                    || (run != null
                            && phase == InstancePhase.DEAD_LETTERED
                            && (run.child != null
                                    || (run.isUncertain()
                                            && !instance.graph.flow.recovering.isEmpty())))) {
                run.tasks().stream()
                        .filter(item -> !item.state.isEnded())
                        .forEach(item -> change(item, StageRun.State.PENDING));
            } else if (run != null && !run.state.isEnded()) {
                forget(run);
            }
        }
        keys.remove(instance);
        instances.parked.remove(instance);
        instances.move(instance, phase);
        instances.leaveKeyQueue(instance);
        instance.timeMs = atMs;
        count(count, 1);
        ends.report(instance, atMs);
    }

    /** The newest revision with the stage decides, so that a renamed stage keeps its limit. */
    public @Nullable StartLimit limitOf(String stage) {
        PipelineSpec spec = graph().spec();
        if (spec.stageIndex(stage) < 0) {
            for (RevisionGraph old : graphs().values()) {
                spec = old.spec().stageIndex(stage) < 0 ? spec : old.spec();
            }
        }
        int index = spec.stageIndex(stage);
        return index < 0 ? null : spec.stages().get(index).limit();
    }

    void forget(StageRun run) {
        run.instance.runs[run.stage] = null;
        for (StageRun task : run.tasks()) {
            queue(task).remove(task);
            for (StageRun.Result result : task.results()) {
                if (result.kept != null) {
                    payloads.release(result.kept);
                }
            }
        }
    }

    void moved(long offset) {
        instance(offset)
                .replaceBlobs(old -> {
                    payloads.release(old);
                    return payloads.hold(payloads.next(old.size()));
                });
        packing.close();
    }

    /**
     * Notes the place of an output, unless its instance is forgotten or its stage has run again.
     */
    void placed(PendingOutput output, long offset) {
        if (output.index() < 0 || !instances.has(output.ref().offset())) {
            return;
        }
        PipelineInstance instance = instance(output.ref().offset());
        StageRun run = instance.task(output.ref().stage(), output.ref().item());
        if (output.run() == PendingOutput.NOTICE) {
            calls.placed(run, output, offset);
        } else if (run != null
                && run.hasResult()
                && run.number == output.run()
                && isOfThisRound(run, output)) {
            run.results()[output.index()].offset = offset;
        }
    }

    private boolean isOfThisRound(StageRun run, PendingOutput output) {
        return run.instance.graph.flow.loopOf(run.stage) < 0
                || (output.index() < run.results().length
                        && Objects.equals(output.work(), run.outputId(this, output.index())));
    }

    /** Adds an instance of a snapshot or a copy, which holds its payloads already. */
    void adopt(PipelineInstance instance) {
        instance.graph.users++;
        instance.tasks().forEach(task -> queue(task).add(task));
        instances.restore(instance);
        keys.add(instance);
        packing.open(instance);
        packing.close();
    }

    /** Undoes {@link #adopt}, and releases the payloads. */
    void remove(long offset) {
        PipelineInstance instance = instances.fetch(offset);
        packing.close(instance);
        PackedInstance.unpack(instance);
        instance.graph.users--;
        instance.tasks().forEach(task -> queue(task).remove(task));
        instances.remove(instance);
        keys.remove(instance);
        packing.remove(instance);
        instance.blobs().forEach(payloads::release);
    }

    /** Returns the wall time at which the next delay ends, or {@link Long#MAX_VALUE}. */
    public long nextWakeMs() {
        return following == null ? instances.nextWakeMs() : Long.MAX_VALUE;
    }

    /** Notes whether delays are over that no entry has ended yet. */
    public void noteWaking(long wallMs) {
        waking = nextWakeMs() <= wallMs;
    }

    void releaseAll() {
        if (following != null) {
            following.releaseAll();
        }
        instances.rows.drop();
        notices.clear();
        triggerIds.drop();
        instances
                .resident
                .values()
                .forEach(instance -> instance.blobs().forEach(payloads::release));
    }

    void count(Count count, long by) {
        counts[SnapshotEnums.COUNTS.indexOf(count)] += by;
    }

    public long counted(Count count) {
        return counts[SnapshotEnums.COUNTS.indexOf(count)];
    }

    /** Returns an instance for a change. */
    PipelineInstance instance(long offset) {
        PipelineInstance instance = instances.resident.get(offset);
        if (instance == null && instances.rows.size() > 0) {
            return spiller.fetch(offset);
        }
        if (instance == null) {
            throw new InvariantViolation(
                    "an entry names the unknown instance " + offset + " of " + name);
        }
        packing.open(instance);
        return instance;
    }

    /** Returns the run of a stage or an item, or null. It is a copy if the instance is packed. */
    public @Nullable StageRun readTask(long offset, String stage, int item) {
        PipelineInstance instance = instances.get(offset);
        int index = instance == null ? -1 : instance.graph.spec().stageIndex(stage);
        return instance == null || index < 0
                ? null
                : PackedInstance.readable(instance).task(index, item);
    }
}
