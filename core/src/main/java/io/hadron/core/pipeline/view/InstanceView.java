package io.hadron.core.pipeline.view;

import io.hadron.core.model.QualifiedName;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.state.DerivedStageStates;
import io.hadron.core.pipeline.state.EventMailbox;
import io.hadron.core.pipeline.state.PackedInstance;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.RevisionGraph;
import io.hadron.core.pipeline.state.StageRun;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An instance, for reading. It is valid until the next change. */
public final class InstanceView {
    private final PipelineInstance instance;
    private @Nullable PipelineInstance unpacked;

    /** The state of a stage within an instance. */
    public enum StageState {
        /** The stage has not begun: stages before it are not done, or the instance does not run. */
        PENDING,
        /** The stage waits for a worker, or for the end of its back-off. */
        READY,
        RUNNING,
        PARKED,
        DONE,
        WAITING,
        SKIPPED,
        /** The stage was given up, and is left to the stages with {@code onFailure}. */
        FAILED,
        /** The stage will not run, after a failure or a cancellation. */
        STOPPED
    }

    /**
     * One stage.
     *
     * @param atMs the start of a running attempt; for a ready stage, the end of its back-off or 0;
     *     for a wait, its time limit or 0
     * @param waitsFor the dependencies and stages that are not done
     * @param detail why the stage is skipped or stopped
     * @param items null unless the stage has {@code each} and has begun
     */
    public record Stage(
            String name,
            StageState state,
            int attempts,
            long atMs,
            String worker,
            List<String> waitsFor,
            List<Place> outputs,
            String detail,
            @Nullable Items items) {}

    /** The numbers of the items of a stage. */
    public record Items(int all, int done, int givenUp) {}

    /**
     * An output in its stream. The offset is -1 while it is on its way, and -2 if it is there at an
     * offset that no leader has logged. A list has a count, and the place of its first record.
     */
    public record Place(
            String name,
            @Nullable QualifiedName stream,
            int partition,
            long offset,
            OptionalInt count) {}

    /**
     * The task that stands for a stage before an operator.
     *
     * @param run the run of the instance that its idempotency key names
     * @param item negative = it is no item
     * @param uncertain it is not done, but may have had its effect
     */
    public record Work(int run, int item, boolean uncertain) {}

    /**
     * One record of an output. The offset is as in {@link Place}.
     *
     * @param kept null = the instance does not keep its bytes
     */
    public record Value(int partition, long offset, @Nullable PayloadRef kept) {}

    InstanceView(PipelineInstance instance) {
        this.instance = instance;
    }

    public long offset() {
        return instance.offset;
    }

    public int run() {
        return instance.run();
    }

    public InstancePhase phase() {
        return instance.phase();
    }

    public RevisionGraph graph() {
        return instance.graph();
    }

    public long keyHash() {
        return instance.keyHash;
    }

    public PayloadRef root() {
        return instance.root();
    }

    public long startedMs() {
        return instance.startedMs();
    }

    /** Returns the time of the end; for an open instance, the end of its delay or 0. */
    public long timeMs() {
        return instance.timeMs();
    }

    /** Returns the offset of the open instance of the same key just before this one, or -1. */
    public long behind() {
        return instance.before();
    }

    /**
     * Tells whether the stage is ready, waiting, running or parked; with {@code parked}, whether it
     * is parked.
     */
    public boolean isAt(String stage, boolean parked) {
        int index = instance.graph().spec().stageIndex(stage);
        StageRun run = index < 0 ? null : unpacked().stageRun(index);
        return run != null
                && (parked
                        ? run.has(StageRun.State.PARKED)
                        : !run.state().isEnded() && !instance.phase().isEnded());
    }

    public List<TimelineNote> notes() {
        return unpacked().timeline();
    }

    /** Tells whether the instance has begun, and has a stage with {@code onFailure}. */
    public boolean canCompensate() {
        return unpacked().canCompensate();
    }

    /** Tells whether a stage, the caller or an open child could undo any work of the instance. */
    public boolean mayBeUndone() {
        return unpacked().mayBeUndone()
                || unpacked().tasks().stream().anyMatch(StageRun::isCalling);
    }

    /** Returns the events without a known id, if the instance waits for further ones. */
    public List<PayloadRef> unidentifiedEvents() {
        EventMailbox mailbox =
                instance.flow() == null || instance.flow().wants() == 0
                        ? null
                        : PackedInstance.mailbox(instance);
        return mailbox == null ? List.of() : mailbox.unidentified();
    }

    public boolean isCancelling() {
        return instance.flow() != null && instance.flow().isCancelling();
    }

    /** Tells whether an operator must decide on a compensation that the cancel has not called. */
    public boolean isUndecided() {
        return isCancelling()
                && IntStream.range(0, graph().size())
                        .anyMatch(new DerivedStageStates(unpacked())::isUndecided);
    }

    public List<Stage> stages() {
        StageViews views = new StageViews(unpacked(), new DerivedStageStates(unpacked()));
        return IntStream.range(0, instance.graph().size()).mapToObj(views::stage).toList();
    }

    /** Returns the round of a stage, from 1; 0 if the stage lies in no loop. */
    public int round(int stage) {
        return instance.graph().flow.loopOf(stage) < 0 ? 0 : instance.round(stage);
    }

    /** Tells whether this attempt of a stage has started its present round. */
    public boolean wasRepeatedBy(String stage, int attempt) {
        int index = instance.graph().spec().stageIndex(stage);
        return index >= 0 && instance.wasRepeatedBy(index, attempt);
    }

    public @Nullable CallAddress caller() {
        return instance.caller();
    }

    /** Returns the tasks of a stage that have called a child. */
    public List<StageRun> calls(int stage) {
        StageRun run = unpacked().stageRun(stage);
        return run == null
                ? List.of()
                : run.tasks().stream().filter(task -> task.child() != null).toList();
    }

    /** See {@code PipelineInstance.deadlineMs}. */
    public long deadlineMs() {
        return instance.deadlineMs();
    }

    public Work work(int stage) {
        return StageViews.work(unpacked(), stage);
    }

    /** Returns the records of an output; none if it is absent. */
    public List<Value> values(int stage, int output) {
        return StageViews.values(unpacked(), stage, output);
    }

    /** Tells whether {@link #root} lacks the value of the event. */
    public boolean isTruncated() {
        return instance.isTruncated();
    }

    /** Returns the heap for the lists, as a measure of the work to read or change the stages. */
    public int listBytes() {
        return instance.flow() == null ? 0 : instance.flow().listBytes();
    }

    private PipelineInstance unpacked() {
        if (unpacked == null) {
            unpacked = PackedInstance.readable(instance);
        }
        return unpacked;
    }
}
