package io.hadron.core.pipeline.decide;

import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineProgress;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.view.ListHeapBudget;
import io.hadron.core.pipeline.view.PayloadMove;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * An input of {@code PipelineMachine.step}. A pipeline that an input names must exist, unless the
 * input says otherwise. Buffers must stay unchanged until the open record is sealed.
 */
public sealed interface PipelineInput {
    /** These have a file of their own. */
    sealed interface OfEvents extends PipelineInput permits EventRoutingInput {}

    /** So have these. */
    sealed interface OfCalls extends PipelineInput permits CallInput {}

    /**
     * Makes a pipeline without instances wait for a copy. One that follows drops its unfinished
     * round.
     */
    record Follow(ObjectId pipeline) implements PipelineInput {}

    /**
     * Lets the instances of events without an origin give ids to their outputs. Only the first salt
     * counts.
     *
     * @param origin of a later term of the partition
     */
    record Salt(long origin) implements PipelineInput {}

    /**
     * Pauses a pipeline whose state is from before a loss; see {@link PipelineEntry.HoldChanged}.
     * It is ignored below feature level 20.
     */
    record Hold(ObjectId pipeline, long lossId) implements PipelineInput {
        public Hold(ObjectId pipeline) {
            this(pipeline, 0);
        }
    }

    /** Merges up to this many instances of a copied round. */
    record MergeCopy(ObjectId pipeline, int most) implements PipelineInput {}

    /**
     * Lets a following pipeline run. It must not be merging a round.
     *
     * @param places finds a partition of a stream, for the outputs that the source had not placed
     */
    record TakeOverCopy(
            ObjectId pipeline, BiFunction<QualifiedName, Integer, Optional<TargetPartition>> places)
            implements PipelineInput {}

    /**
     * Adds a pipeline or a newer revision. A revision that is not newer is ignored.
     *
     * @param start the first offset that a new pipeline reads
     */
    record Define(PipelineInfo info, @Nullable TargetPartition deadLetter, long start)
            implements PipelineInput {}

    /** Deletes a pipeline with its instances. Its committed outputs still go out. */
    record Remove(ObjectId pipeline) implements PipelineInput {}

    /** Begins each generation of rules up to this one, unless it applies already. */
    record RaiseRules(PipelineRules wanted) implements PipelineInput {}

    /** A paused pipeline offers no tasks, and has no room for events. */
    record SetPaused(ObjectId pipeline, boolean paused) implements PipelineInput {}

    /**
     * Retries, cancels or reruns an instance. It may be {@link PipelineOutcome.Refused}.
     *
     * @param stage empty = all stages
     * @param who the operator's client, for the timeline
     */
    record OrderGiven(
            PipelineEntry.Order order, ObjectId pipeline, long offset, String stage, String who)
            implements PipelineInput {}

    /**
     * Offsets of the input were read, from the head or from the start of an undecided range. Each
     * event starts an instance.
     *
     * @param bytes one buffer for each event
     * @param unmatched the number of records in the range that matched no trigger
     */
    record RangeRead(
            ObjectId pipeline,
            long from,
            long to,
            List<InputEvent> events,
            List<ByteBuffer> bytes,
            long unmatched)
            implements PipelineInput {}

    /** Offsets of the input belong to an open transaction. They are read when it has ended. */
    record RangeUndecided(ObjectId pipeline, long from, long to) implements PipelineInput {}

    /** Retention has deleted offsets of the input before they were read. */
    record RangeLost(ObjectId pipeline, long from, long to) implements PipelineInput {}

    /**
     * Ends the attempts and the delays of events whose time is over. Delays follow the wall clock.
     *
     * @param wallAheadMs how far the wall clock is ahead of the driver's clock; negative if behind
     */
    record TimePassed(long wallAheadMs) implements PipelineInput {}

    /**
     * Ends the back-offs up to a time, so that {@code PipelineView.stages} is exact. {@link
     * OfferTasks} does so only for the stages that can get tasks.
     */
    record EndBackOffs(ObjectId pipeline, long untilMs) implements PipelineInput {}

    /**
     * Gives tasks to the workers that have room, about {@code most} at most.
     *
     * @param full the streams that refuse outputs because of a disk quota
     */
    record OfferTasks(int most, ListHeapBudget lists, Set<QualifiedName> full)
            implements PipelineInput {
        public OfferTasks(int most, ListHeapBudget lists) {
            this(most, lists, Set.of());
        }
    }

    /**
     * Adds a worker that holds up to {@code window} tasks. It is refused if the pipeline is
     * unknown, or no revision has the stage as one with tasks.
     *
     * @param buildsKeys its client is from before feature level 14, and ignores the leader's keys
     */
    record WorkerJoined(
            ObjectId pipeline, String stage, String name, int window, boolean buildsKeys)
            implements PipelineInput {}

    /** The worker wants no further tasks. It may still report on the tasks that it holds. */
    record WorkerDraining(ConnectedWorker worker) implements PipelineInput {}

    /**
     * The worker wants this many further tasks, however many it holds. This replaces its window and
     * its last demand. The demand also ends after {@code PipelineLimits.DEMAND_BYTES}.
     *
     * @param takeId other than 0 = the leader may take tasks as it offers them, which ends the
     *     demand
     * @param takeDue it may also take tasks that were due before this demand
     */
    record WorkerDemands(ConnectedWorker worker, int tasks, int takeId, boolean takeDue)
            implements PipelineInput {
        public WorkerDemands(ConnectedWorker worker, int tasks) {
            this(worker, tasks, 0, false);
        }
    }

    /**
     * Removes a worker. Its tasks go to other workers at once. From feature level 13 on, last
     * attempts and pulled tasks wait for a {@link Resume}.
     *
     * @param lost the connection broke
     */
    record WorkerLeft(ConnectedWorker worker, boolean lost) implements PipelineInput {}

    /**
     * A worker names an attempt that it began on another channel. It is resumed, applied or stale.
     */
    record Resume(
            ConnectedWorker worker,
            long offset,
            int run,
            int item,
            long round,
            int attempt,
            Purpose purpose)
            implements PipelineInput {}

    /** The report that follows a {@link Resume}. */
    enum Purpose {
        ANY,
        /** A completion or a reject. */
        RESULT,
        /** A completion, from a client that tells it from a reject. */
        COMPLETION,
        RETURN
    }

    /** An operator ends a parked task. From feature level 13 on. */
    record Resolve(
            ObjectId pipeline,
            long offset,
            String stage,
            int item,
            DefiniteTaskResult result,
            String who)
            implements PipelineInput {}

    /**
     * Returns a task that the worker has not run. A taken task ends by its time limit instead,
     * unless it was pulled or resumed for this.
     */
    record GiveBack(ConnectedWorker worker, long token) implements PipelineInput {}

    /**
     * A worker's report on a task. The first one counts the attempt. The outcome is {@link
     * PipelineOutcome.Stale} if the task is no longer with the worker.
     */
    sealed interface Report extends PipelineInput {
        ConnectedWorker worker();

        long token();
    }

    /** The worker has begun the task. */
    record Take(ConnectedWorker worker, long token) implements Report {}

    /**
     * The worker begins when the take is committed. In a pause the task goes back without an
     * attempt.
     */
    record TakeDurably(ConnectedWorker worker, long token) implements Report {}

    /** Gives the attempt at least this much time from now on. */
    record Extend(ConnectedWorker worker, long token, long moreMs) implements Report {}

    /**
     * Completes the stage. The outputs of a stale task appear nowhere.
     *
     * @param targets one for each declared output, in order
     * @param outputs the bytes of these outputs
     */
    record Complete(
            ConnectedWorker worker,
            long token,
            long tookMs,
            List<TargetPartition> targets,
            List<ByteBuffer> outputs)
            implements Report {}

    /** Notes the outputs that a completion, which follows, has lost to its instance's revision. */
    record DropOutputs(ConnectedWorker worker, long token, String names) implements Report {}

    /** Ends the attempt without a result. */
    record Fail(ConnectedWorker worker, long token, long tookMs, String reason, RetryChoice retry)
            implements Report {}

    /** The oldest batch of a lane is committed in its partition. Its offset may be unknown. */
    record BatchPlaced(TargetPartition target, OptionalLong baseOffset) implements PipelineInput {}

    /** Forgets the oldest ended instances beyond this number. Ignored below feature level 7. */
    record ShortenHistory(ObjectId pipeline, int kept) implements PipelineInput {}

    /** Logs the payloads of an instance again, unless they have changed or are gone. */
    record MovePayloads(PayloadMove move, List<ByteBuffer> bytes) implements PipelineInput {}

    /** See {@link PipelineEntry.Restored}. The pipeline must not have started an instance. */
    record Restore(ObjectId pipeline, PipelineProgress progress, long lost)
            implements PipelineInput {}

    /**
     * Completes a stage of a workflow, with one buffer for each piece. See {@link
     * PipelineEntry.Produced}.
     */
    record Produce(
            ConnectedWorker worker,
            long token,
            long tookMs,
            int absent,
            List<PipelineEntry.Piece> pieces,
            List<ByteBuffer> bytes)
            implements Report {}

    /** The head has reached an event of an awaited type. A {@link RangeRead} must then pass it. */
    record EventRead(ObjectId pipeline, InputEvent event, String type, ByteBuffer bytes)
            implements PipelineInput {}

    /**
     * An event of an awaited type was found apart from the head, for the instances below an offset.
     */
    record EventScouted(EventRead read, long below) implements PipelineInput {}

    /** An event that matches a trigger was found apart from the head. */
    record TriggerScouted(ObjectId pipeline, InputEvent event) implements PipelineInput {}

    /** The awaited events from {@code WaitsView.rereadFrom} up to the head were scouted. */
    record RereadDone(ObjectId pipeline) implements PipelineInput {}

    /**
     * Ends the waits that are due at a wall time, in the order of their times.
     *
     * @param below the instances below this offset have all events that the input had at that time
     * @param most the limit of instances for this step
     */
    record EndWaits(ObjectId pipeline, long dueMs, long below, int most) implements PipelineInput {}

    /** See {@link PipelineEntry.IdsForgotten}. The pipeline must have ids. */
    record ForgetIds(ObjectId pipeline, boolean early) implements PipelineInput {}

    /** See {@link PipelineEntry.IdsClosed}. The pipeline must have ids. */
    record CloseIds(ObjectId pipeline) implements PipelineInput {}

    /** See {@link PipelineEntry.Identified}. Instances that are gone are ignored. */
    record Identify(PipelineEntry.Identified entry) implements PipelineInput {}

    /** See {@link PipelineEntry.Paced}. From feature level 16 on. */
    record Pace(ObjectId pipeline, int mostRunning) implements PipelineInput {}

    /**
     * The {@code retention.time} of the input, which is the default of {@code historyTime} from
     * feature level 20 on. It is not stored, so each leader needs it.
     */
    record RetainInput(@Nullable Duration time) implements PipelineInput {}
}
