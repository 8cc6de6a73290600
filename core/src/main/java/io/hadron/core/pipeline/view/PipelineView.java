package io.hadron.core.pipeline.view;

import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StartLimit;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.state.InstanceOffsets;
import io.hadron.core.pipeline.state.InstanceRows;
import io.hadron.core.pipeline.state.InstanceTable;
import io.hadron.core.pipeline.state.OutputLanes;
import io.hadron.core.pipeline.state.PackedInstance;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PendingOutput;
import io.hadron.core.pipeline.state.PipelineHeap;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PortableRow;
import io.hadron.core.pipeline.state.RevisionGraph;
import io.hadron.core.pipeline.state.StageQueue;
import io.hadron.core.pipeline.state.WorkflowState;
import io.hadron.core.pipeline.state.input.TriggerIds;
import io.hadron.core.rows.RowKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A pipeline on one partition, for reading. */
public final class PipelineView {

    public final PartitionPipeline pipeline;
    private final OutputLanes outputs;
    private final WorkerTable workerTable;

    /**
     * The figures of one stage.
     *
     * @param waiting runs that are ready, including those in back-off
     * @param oldestMs when the oldest unfinished run became ready; 0 = there is none
     * @param isWait the stage takes no worker
     * @param awaiting waits that have begun
     * @param postponed attempts that have ended with "later"
     */
    public record Stage(
            String name,
            int waiting,
            int backingOff,
            int inFlight,
            int parked,
            long done,
            long failed,
            long oldestMs,
            List<String> workers,
            boolean isWait,
            int awaiting,
            long skipped,
            long postponed) {}

    /**
     * The numbers of workflows, and of repeated triggers.
     *
     * @param duplicates triggers that started nothing: repeats, and those of an open unique key
     * @param unclaimed events of an awaited type that no instance took
     */
    public record FlowCounts(int waiting, long compensated, long duplicates, long unclaimed) {}

    /**
     * Numbers of instances. {@code lost} counts offsets that retention deleted before the pipeline
     * had read them.
     */
    public record Counts(
            int open,
            int running,
            int parked,
            long started,
            long done,
            long cancelled,
            long deadLettered,
            long lost) {}

    /**
     * The figures of the state that a copy would get now.
     *
     * @param taken tasks that may be at a worker
     * @param streams those that the state may write to
     */
    public record CopySummary(long ready, long taken, int unplaced, Set<QualifiedName> streams) {}

    public PipelineView(PartitionPipeline pipeline, OutputLanes outputs, WorkerTable workerTable) {
        this.pipeline = pipeline;
        this.outputs = outputs;
        this.workerTable = workerTable;
    }

    public String name() {
        return pipeline.name;
    }

    /** Returns the newest revision. */
    public RevisionGraph graph() {
        return pipeline.graph();
    }

    public boolean isPaused() {
        return pipeline.isPaused();
    }

    /**
     * Tells whether the instances come from another cluster. No task, order or time limit changes
     * them.
     */
    public boolean isFollowing() {
        return pipeline.following() != null;
    }

    /** As {@link #isPaused}, without a pause that a copy has brought. */
    public boolean isPausedHere() {
        return pipeline.isPaused()
                && (pipeline.following() == null || !pipeline.following().isSourcePaused());
    }

    /** Tells whether a following pipeline has got a whole round. */
    public boolean hasCopy() {
        return pipeline.following() != null && pipeline.following().isComplete();
    }

    /** Tells whether the pipeline needs {@code PipelineInput.MergeCopy}. */
    public boolean isMerging() {
        return pipeline.following() != null && pipeline.following().isMerging();
    }

    /** Counts the workers that would get a task when a time limit, a delay or a back-off ends. */
    public long expectantWorkers() {
        boolean timed =
                waits().nextEndMs() != WorkflowState.NEVER
                        || pipeline.instances.nextWakeMs() != Long.MAX_VALUE
                        || pipeline.instances.running() > 0;
        return !timed ? 0 : workerTable.askingWorkers(pipeline);
    }

    public CopySummary copySummary() {
        List<PortableRow> rows = PortableRow.unplaced(pipeline, outputs);
        long active = 0;
        long taken = 0;
        for (StageQueue queue : pipeline.stages().values()) {
            active += queue.active() + queue.sleeping();
            taken += queue.inFlight();
        }
        Set<QualifiedName> streams = new TreeSet<>();
        pipeline.graphs().values().forEach(graph -> streams.addAll(graph.streams()));
        rows.stream()
                .filter(row -> !row.isNotice())
                .forEach(output -> streams.add(output.output(pipeline).stream()));
        return new CopySummary(active - taken, taken, rows.size(), streams);
    }

    /** Returns the heap for the copied items that are not merged. */
    public long stagedBytes() {
        return pipeline.following() == null ? 0 : pipeline.following().heapBytes();
    }

    /** Returns the next offset of the input to look at. */
    public long head() {
        return pipeline.input.head();
    }

    /** Returns the ranges below the head that are still to be read: the end by the first offset. */
    public SortedMap<Long, Long> undecided() {
        return pipeline.input.undecided();
    }

    /** Returns the next offsets of instances that are open or have unplaced outputs, ascending. */
    public LongStream unfinishedInstances(long from, long most) {
        return LongStream.concat(
                        openOffsets(from).limit(most),
                        unplacedOutputs()
                                .mapToLong(output -> output.ref().offset())
                                .filter(offset -> offset >= from))
                .sorted()
                .distinct()
                .limit(most);
    }

    /** See {@code PipelineProgress.keyIds}. */
    public Map<Long, Long> keyIds() {
        return pipeline.keyIds().isEmpty() ? Map.of(0L, pipeline.id.value()) : pipeline.keyIds();
    }

    /** Returns the key of a stage, or null if the instance is unknown. */
    public @Nullable StageKeyBuilder key(long offset, String stage) {
        PipelineInstance instance = pipeline.instances.get(offset);
        return instance == null ? null : workerTable.key(pipeline, instance, stage);
    }

    /** Returns a stage whose workers are all too old for the key of its next task, or null. */
    public @Nullable String unservedStage() {
        return workerTable.unservedStage(pipeline);
    }

    /** Tells whether instances wait for a place. */
    public boolean hasQueued() {
        return pipeline.instances.queued() > 0;
    }

    /** Returns how many more events may start instances now. */
    public int room() {
        return pipeline.admission.room();
    }

    /**
     * Returns how many events should start in one turn. Further ones would be queued whatever
     * {@code maxParallel} says, and so become rows twice.
     */
    public int startsPerTurn() {
        return pipeline.rules().spillsInstances() ? PipelineLimits.FETCHED : Integer.MAX_VALUE;
    }

    /** Returns an estimate of the heap for one open instance, with its part of a snapshot. */
    public long instanceBytes() {
        return new PipelineHeap(pipeline, outputs).instanceBytes();
    }

    /** Returns {@link #heldBytes}, with room for the stages that have not run yet. */
    public long openBytes() {
        return new PipelineHeap(pipeline, outputs).openBytes();
    }

    /** Returns an estimate of the heap that open instances and unplaced outputs take now. */
    public long heldBytes() {
        return new PipelineHeap(pipeline, outputs).heldBytes();
    }

    /** Returns an estimate of the heap for the ended instances. */
    public long historyBytes() {
        return pipeline.instances.historyHeapBytes();
    }

    /** Returns how many ended instances fit into these bytes. */
    public int historyWithin(long bytes) {
        long each = historyBytes() / Math.max(1, pipeline.instances.history().size());
        return (int) Math.min(Integer.MAX_VALUE, bytes / Math.max(each, instanceBytes()));
    }

    /** Returns the number of events that matched no trigger. */
    public long unmatched() {
        return pipeline.unmatched();
    }

    public Counts counts() {
        InstanceTable table = pipeline.instances;
        return new Counts(
                table.open(),
                table.running(),
                table.parkedCount(),
                pipeline.counted(PartitionPipeline.Count.STARTED),
                pipeline.counted(PartitionPipeline.Count.DONE),
                pipeline.counted(PartitionPipeline.Count.CANCELLED),
                pipeline.counted(PartitionPipeline.Count.DEAD_LETTERED),
                pipeline.counted(PartitionPipeline.Count.LOST));
    }

    public FlowCounts flowCounts() {
        return new FlowCounts(
                pipeline.instances.waiting()
                        + pipeline.instances.rows.counts.in(InstancePhase.WAITING),
                pipeline.counted(PartitionPipeline.Count.COMPENSATED),
                pipeline.counted(PartitionPipeline.Count.DUPLICATES),
                pipeline.counted(PartitionPipeline.Count.UNCLAIMED));
    }

    /** Tells whether a revision that is in use finds instances by key. */
    public boolean findsByKey() {
        return pipeline.keys.isKept();
    }

    public StrayEventsView strays() {
        return new StrayEventsView(pipeline);
    }

    public TriggerIds triggerIds() {
        return pipeline.triggerIds;
    }

    public WaitsView waits() {
        return new WaitsView(pipeline);
    }

    /** Tells whether a stage stands still because the heap has no room for its lists. */
    public boolean lacks(ListHeapBudget room) {
        return pipeline.stages().values().stream()
                .anyMatch(queue ->
                        !queue.due().isEmpty()
                                && queue.inFlight() == 0
                                && !room.admits(pipeline, queue));
    }

    /** Returns the parked tasks of a stage that may have had their effect. */
    public int uncertain(String stage) {
        return pipeline.rules().tracksUnknownOutcomes()
                ? Objects.requireNonNull(pipeline.stages().get(stage)).uncertain()
                : 0;
    }

    public boolean hasLimit(String stage) {
        return pipeline.limitOf(stage) != null;
    }

    /** Returns the limit of a stage if it keeps tasks from free workers now; otherwise null. */
    public @Nullable StartLimit limitThatHolds(String stage) {
        StageQueue queue = pipeline.stages().get(stage);
        return queue != null && queue.isHeldBack() ? pipeline.limitOf(stage) : null;
    }

    public boolean isTenantFull(long offset) {
        return pipeline.admission.isTenantFull(pipeline.instances.require(offset));
    }

    public boolean holdsLists() {
        return pipeline.packing.listBytes() > 0;
    }

    /** Returns the number of committed outputs and notices that are not in their streams yet. */
    public long unplaced() {
        return unplacedOutputs().count() + pipeline.notices.size();
    }

    /** See {@link OutputLanes#holdsBack(PartitionPipeline)}. */
    public boolean isHeldByOutputs() {
        return outputs.holdsBack(pipeline);
    }

    /** See {@link OutputLanes#blocksReports}. */
    public boolean hasBlockedReports() {
        return outputs.blocksReports(pipeline.id);
    }

    /** Tells whether a call, an answer or an end event is on its way to its stream. */
    public boolean hasUnplacedNotices() {
        return pipeline.notices.size() > 0
                || unplacedOutputs().anyMatch(output -> output.run() == PendingOutput.NOTICE);
    }

    private Stream<PendingOutput> unplacedOutputs() {
        return outputs.busy().values().stream()
                .flatMap(lane -> lane.batches().stream())
                .flatMap(batch -> batch.outputs().stream())
                .filter(output -> output.ref().pipeline().equals(pipeline.id));
    }

    /**
     * Returns the stages of the newest revision in their order, then those that only open instances
     * of older revisions need. See also {@code PipelineInput.EndBackOffs}.
     */
    public List<Stage> stages() {
        return new StageFigures(pipeline, workerTable).list(this::stagesLeft);
    }

    public @Nullable InstanceView instance(long offset) {
        PipelineInstance instance = pipeline.instances.get(offset);
        return instance == null ? null : new InstanceView(instance);
    }

    /** As {@link #instance}, but null for one that rests on disk. */
    public @Nullable InstanceView resident(long offset) {
        PipelineInstance instance = pipeline.instances.resident().get(offset);
        return instance == null ? null : new InstanceView(instance);
    }

    /**
     * Returns the instances from this offset on, ascending: all of them, or those with a parked
     * stage.
     */
    public Stream<InstanceView> instances(long from, boolean parkedOnly) {
        return views(new InstanceOffsets(pipeline.instances, parkedOnly).up(from, Long.MAX_VALUE));
    }

    private Stream<InstanceView> views(LongStream offsets) {
        return offsets.mapToObj(offset -> new InstanceView(pipeline.instances.require(offset)));
    }

    /** Returns the offsets of the open instances from this one on, ascending. It decodes no row. */
    public LongStream openOffsets(long from) {
        return new InstanceOffsets(pipeline.instances, false)
                .up(from, Long.MAX_VALUE)
                .filter(offset -> {
                    PipelineInstance resident = pipeline.instances.resident().get(offset);
                    return resident == null || !resident.phase().isEnded();
                });
    }

    /**
     * Returns the offsets of a key's instances, ascending. A list of {@code most} may lack any
     * further ones.
     */
    public List<Long> offsetsOfKey(long keyHash, int most) {
        List<Long> found = new ArrayList<>();
        pipeline.instances.resident().values().stream()
                .filter(instance -> instance.keyHash == keyHash)
                .limit(most)
                .forEach(instance -> found.add(instance.offset));
        InstanceRows rows = pipeline.instances.rows;
        for (RowKey row = rows.nextOfKey(new RowKey(keyHash, 0, 0));
                row != null && found.size() < most;
                row = rows.nextOfKey(row.next())) {
            found.add(row.offset());
        }
        Collections.sort(found);
        return found;
    }

    /** Counts the open instances by the stages that they have left. It reads no row. */
    public Map<RevisionGraph.StagesLeft, Long> stagesLeft() {
        Map<RevisionGraph.StagesLeft, Long> counts =
                new LinkedHashMap<>(pipeline.instances.rows.counts.left());
        for (PipelineInstance instance : pipeline.instances.resident().values()) {
            if (!instance.phase().isEnded()) {
                counts.merge(
                        new RevisionGraph.StagesLeft(
                                instance.graph(), PackedInstance.stagesLeft(instance)),
                        1L,
                        Long::sum);
            }
        }
        return counts;
    }

    /** Returns the number of instances that are rows on this replica. */
    public int rows() {
        return pipeline.instances.rows.size();
    }

    /** Estimates the disk space for these instances, with their events and outputs. */
    public long rowBytes() {
        return pipeline.instances.rows.diskBytes();
    }

    /** See {@code PipelineEntry.RowsBegun}. */
    public boolean usesRows() {
        return pipeline.rules().spillsInstances();
    }

    /** See {@code PipelineEntry.Paced}. */
    public int mostRunning() {
        return pipeline.mostRunning();
    }

    /**
     * Tells whether delays are over that no entry has ended yet. New events would overtake them.
     */
    public boolean isWaking() {
        return pipeline.isWaking();
    }
}
