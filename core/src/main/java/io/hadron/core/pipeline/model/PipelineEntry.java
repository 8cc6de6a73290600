package io.hadron.core.pipeline.model;

import io.hadron.core.model.ObjectId;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.TargetPartition;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the log. Only entries change the stored state. Their meaning, which includes the
 * progress that follows from them, never changes.
 */
public sealed interface PipelineEntry {
    /** These have a file of their own. */
    sealed interface OfEvents extends PipelineEntry permits EventRoutingEntry {}

    /** These have a file of their own too. */
    sealed interface OfCopies extends PipelineEntry permits CopyEntry {}

    /** So have these. */
    sealed interface OfCalls extends PipelineEntry permits CallEntry {}

    /** A stage of an instance, or one item of a stage with {@code each}. */
    record Ref(ObjectId pipeline, long offset, int stage, int item) {
        public static final int NO_ITEM = -1;

        public Ref(ObjectId pipeline, long offset, int stage) {
            this(pipeline, offset, stage, NO_ITEM);
        }
    }

    /** One record of the output at a position. An output without a stream has no target. */
    record Piece(int output, @Nullable TargetPartition target, int size) {}

    /** The stream and partition of an output, and the size of its bytes. */
    record Out(TargetPartition target, int size) {}

    /**
     * A leader begins. Its outputs go in batches of at most {@code batchBytes}, unless one output
     * is larger.
     */
    record Begun(long term, long atMs, int batchBytes) implements PipelineEntry {}

    /** A pipeline is new or has a new revision. The start only counts for a new one. */
    record Defined(
            ObjectId pipeline,
            String name,
            long revision,
            PipelineSpec spec,
            @Nullable TargetPartition deadLetter,
            long start,
            long atMs)
            implements PipelineEntry {}

    /** A pipeline was deleted. Its committed outputs still go out. */
    record Removed(ObjectId pipeline) implements PipelineEntry {}

    /**
     * The offsets from {@code from} to {@code to} of the input were looked at. They begin at the
     * head, or at a range that was undecided.
     */
    record Started(
            ObjectId pipeline,
            long atMs,
            long from,
            long to,
            Reading reading,
            List<InputEvent> events)
            implements PipelineEntry {}

    /** The result of looking at offsets of the input. */
    enum Reading {
        READ,
        /** The records belong to an open transaction. They are read when it has ended. */
        UNDECIDED,
        /** Retention has deleted the records. */
        LOST
    }

    /** The delays that end at this time or earlier are over. */
    record Woken(ObjectId pipeline, long dueMs, long atMs) implements PipelineEntry {}

    /** An attempt begins. */
    record Taken(Ref ref, long atMs, String worker) implements PipelineEntry {}

    /**
     * An attempt has succeeded. This is the commit point of the stage, its outputs and the stages
     * that become ready.
     */
    record Completed(Ref ref, long atMs, long tookMs, List<Out> outputs) implements PipelineEntry {}

    /** An attempt has failed. The next one is due at {@code dueMs}; 0 = at once. */
    record Failed(Ref ref, long atMs, long tookMs, String reason, long dueMs)
            implements PipelineEntry {}

    /** The last attempt has failed. The stage is parked, or the event becomes a dead letter. */
    record GivenUp(Ref ref, long atMs, long tookMs, String reason) implements PipelineEntry {}

    /** The oldest batch for a partition is committed there. Its offset may be unknown. */
    record Placed(TargetPartition target, OptionalLong baseOffset) implements PipelineEntry {}

    /** An operator has changed an instance. An order without a stage concerns all stages. */
    record Ordered(
            Order order, ObjectId pipeline, long offset, OptionalInt stage, long atMs, String who)
            implements PipelineEntry {}

    enum Order {
        RETRY,
        CANCEL,
        RERUN,
        RETRY_LATEST,
        RERUN_LATEST,
        COMPENSATE,
        REDRIVE;

        public boolean takesEnded() {
            return isRerun() || this == REDRIVE;
        }

        public boolean isRerun() {
            return this == RERUN || this == RERUN_LATEST;
        }

        public boolean isLatest() {
            return this == RETRY_LATEST || this == RERUN_LATEST;
        }
    }

    record PauseChanged(ObjectId pipeline, boolean paused) implements PipelineEntry {}

    /** All payloads of an instance are in this record again, so that the log can be trimmed. */
    record Moved(ObjectId pipeline, long offset) implements PipelineEntry {}

    /**
     * From here on an event joins the line of its key when its delay ends. Instances with a delay
     * beyond {@code dueMs} leave their lines.
     */
    record Upgraded(long dueMs, long atMs) implements PipelineEntry {}

    /** Events that were read have matched no trigger. Only after {@link Upgraded}. */
    record Unmatched(ObjectId pipeline, long count) implements PipelineEntry {}

    /** The history keeps only this many of its newest instances. Only after {@link Upgraded}. */
    record Forgotten(ObjectId pipeline, int kept) implements PipelineEntry {}

    /**
     * A pipeline without instances takes its progress from a backup. From feature level 11 on.
     *
     * @param lost the number of open instances whose events are gone
     */
    record Restored(ObjectId pipeline, PipelineProgress progress, long lost)
            implements PipelineEntry {}

    /** The entries of feature level 12. */
    sealed interface OfWorkflow extends PipelineEntry {}

    /** The entries of feature level 13 about unknown outcomes and repeated events. */
    sealed interface OutcomeEntry extends PipelineEntry {}

    /**
     * The form of {@link Completed} in a workflow.
     *
     * @param absent one bit for each output that is left out
     */
    record Produced(Ref ref, long atMs, long tookMs, int absent, List<Piece> pieces)
            implements OfWorkflow {}

    /** An awaited event goes to the open instances of its key below an offset. */
    record Received(ObjectId pipeline, long atMs, InputEvent event, String type, long below)
            implements OfWorkflow {}

    /** No instance took an event of an awaited type. */
    record Unclaimed(ObjectId pipeline) implements OfWorkflow {}

    /** For the waits of an instance, the wall clock has reached {@code dueMs}. */
    record TimedOut(ObjectId pipeline, long offset, long dueMs, long atMs) implements OfWorkflow {}

    /** The wall clock is this far ahead of the times in the following entries. */
    record ClockSet(ObjectId pipeline, long wallAheadMs) implements OfWorkflow {}

    /** The instances that started below the head have received their events up to the head. */
    record Reread(ObjectId pipeline) implements OfWorkflow {}

    /** Further queued instances run, after an entry has reached its limit of them. */
    record Admitted(ObjectId pipeline, long atMs) implements OfWorkflow {}

    /**
     * An event beyond the head is a duplicate, even if the instance of its key ends before the head
     * is there.
     */
    record Doubled(ObjectId pipeline, long offset) implements OfWorkflow {}

    /** The rules of feature level 13 apply from here on, also to the open instances. */
    record Safeguarded() implements OutcomeEntry {}

    /** A fact about a task that a later leader needs. */
    record Marked(Ref ref, long atMs, Fact fact) implements OutcomeEntry {}

    enum Fact {
        /** The task goes to a worker that may begin before its take is logged. */
        LENT,
        /** The worker of a lent task has not begun it. */
        RETURNED,
        /** The worker of the running attempt holds no connection. */
        PULLED,
        /** The running attempt had no effect. A {@link GivenUp} follows. */
        REJECTED,
        /** The broker has lost the worker of the running attempt, which is not counted. */
        INTERRUPTED,
        /** The handler has asked for a delay of at least {@link PipelineLimits#SLEEP_MS}. */
        MAY_SLEEP,
        /** The handler of the running attempt has returned a result that cannot be stored. */
        UNUSABLE_RESULT,
        /** The handler of an attempt that is over has returned a result. */
        LATE_RESULT,
        /** See {@link StageRunFlag#HARMLESS}. */
        HARMLESS,

        /**
         * The leader has taken the running attempt for a worker that pulls, and may not have it.
         */
        AHEAD
    }

    /** The running attempt has this much time beyond the timeout of its stage. */
    record Extended(Ref ref, int seconds) implements OutcomeEntry {}

    /**
     * The last attempt of a parked task is open again, since its result follows.
     *
     * @param operator empty if the result is from the worker
     */
    record Reopened(Ref ref, long atMs, String operator) implements OutcomeEntry {}

    /**
     * The oldest segment of {@code TriggerIds} is forgotten.
     *
     * @param early its time is not over, but the heap is full
     */
    record IdsForgotten(ObjectId pipeline, boolean early) implements OutcomeEntry {}

    /**
     * An empty segment of {@code TriggerIds} begins, so that the one before may leave the heap.
     * Only after {@link RowsBegun}.
     */
    record IdsClosed(ObjectId pipeline) implements OfRows {}

    /** Fixes the form of a stage's keys below an offset. See {@code IdempotencyKeyForms}. */
    record KeysChosen(ObjectId pipeline, String stage, long end, boolean byWork)
            implements PipelineEntry {}

    /**
     * The ids of events that instances took before {@link Safeguarded}.
     *
     * @param last no further ids are missing
     */
    record Identified(ObjectId pipeline, List<EventId> ids, boolean last) implements OutcomeEntry {}

    /** See {@link InputEvent#id}. The offset is that of the instance. */
    record EventId(long offset, long id) {}

    /** The entries of feature level 16. */
    sealed interface OfRows extends PipelineEntry {}

    /**
     * Resting instances may be rows from here on. So one entry wakes and admits only {@link
     * PipelineLimits#FETCHED} of them.
     */
    record RowsBegun() implements OfRows {}

    /** The heap holds only this many running instances; 0 = {@code maxParallel} alone counts. */
    record Paced(ObjectId pipeline, int mostRunning) implements OfRows {}

    /** The entries of feature level 19. */
    sealed interface OfHandlers extends PipelineEntry {}

    /** The rules of feature level 19 apply from here on, also to the open instances. */
    record HandlerRulesBegun() implements OfHandlers {}

    /**
     * An attempt has had no effect, and is not counted. The next one is due at {@code dueMs}.
     *
     * @param sole no other worker may have begun an attempt that the log lacks
     */
    record Postponed(Ref ref, long atMs, long tookMs, String reason, long dueMs, boolean sole)
            implements OfHandlers {}

    /** The result that follows has had these outputs too, which only a newer revision declares. */
    record OutputsDropped(Ref ref, long atMs, String names) implements OfHandlers {}

    /** As {@link Forgotten}, after {@code historyTime}. The payloads should leave the log too. */
    record HistoryExpired(ObjectId pipeline, int kept) implements OfHandlers {}

    /** The entries of feature level 20. */
    sealed interface OfDefaults extends PipelineEntry {}

    /** The rules of feature level 20 apply from here on, also to the open instances. */
    record SafeDefaultsBegun(long atMs) implements OfDefaults {}

    /** The time of the {@link PauseChanged} before it. */
    record PauseTimed(ObjectId pipeline, long atMs) implements OfDefaults {}

    /**
     * A restore, a forced promotion or a forced recovery begins a hold, and the resume ends it. No
     * time limit that is over by then fails or cancels anything, since its event may have been
     * lost.
     *
     * @param lossId see {@code PipelineInfo.lossId}; 0 unless a forced recovery begins the hold
     */
    record HoldChanged(ObjectId pipeline, long atMs, boolean held, long lossId)
            implements OfDefaults {
        public HoldChanged(ObjectId pipeline, long atMs, boolean held) {
            this(pipeline, atMs, held, 0);
        }
    }

    /**
     * The history forgets the instances that have ended by a time, except those whose work may go
     * on. Their payloads should leave the log too.
     */
    record HistoryAged(ObjectId pipeline, long endedByMs) implements OfDefaults {}
}
