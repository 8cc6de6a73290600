package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.CallVerdict;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.KeyRenewals;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.TimelineNote;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A stage of an instance, or one of its items, from the moment when it is ready. */
public sealed class StageRun permits FanOutStageRun {
    public enum State {
        READY,
        TAKEN,
        PARKED,
        DONE,
        /** An item that begins when its instance runs. */
        PENDING,
        WAITING,
        /** Given up, and left to the stages with {@code onFailure}. */
        FAILED,
        STOPPED,
        /** Ready, while its instance has given up its place. See {@link InstanceSleep}. */
        SLEEPING,
        /** Only derived, by {@link DerivedStageStates}. */
        SKIPPED;

        public boolean isEnded() {
            return this == DONE || this == SKIPPED || isBroken();
        }

        public boolean isBroken() {
            return this == FAILED || this == STOPPED;
        }
    }

    private static final Result[] NO_RESULTS = {};

    public final PipelineInstance instance;
    int stage;
    short item = PipelineEntry.Ref.NO_ITEM;

    /** One bit for each output that was left out. */
    char absent;

    State state = State.READY;
    int attempts;

    /** The bits of {@link StageRunFlag}. */
    char marks;

    /** See {@link PipelineEntry.Extended}. */
    int extraSeconds;

    /** The run of the instance in which the stage became ready. */
    int number;

    /**
     * When the stage became ready. Workers name an attempt by this time and its number. An attempt
     * after a postponed one repeats the number, so each postponement adds a millisecond here. With
     * {@link StageRunFlag#POSTPONED} it is the time of the first postponement instead.
     */
    long sinceMs;

    /**
     * The earliest time of the next attempt; while an attempt is taken, its start. For a wait, the
     * wall time of its limit, or 0.
     */
    long dueMs;

    /** The worker of the last attempt. */
    String worker = "";

    /** The outputs of a stage that is done. */
    Result @Nullable [] results;

    /** Null unless the stage has {@code call}, and has begun. */
    @Nullable ChildCall child;

    /** The place among the due tasks of its stage; see {@link StageQueue}. Not stored. */
    int turn;

    /** The leader's open offer. Like the flag, it is not part of the stored state. */
    @Nullable Lease lease;

    boolean offeredBefore;

    /**
     * The attempts in a row whose worker this leader has lost; negative = it has seen none end. Not
     * stored either.
     */
    private byte losses = -1;

    /** Stands for the offer of a run to a worker. Each entry about the run ends it. */
    public interface Lease {}

    /**
     * One record of an output: its place in the stream, and its bytes if a later stage needs them.
     */
    public static final class Result {
        /** The offset of an output that is not in its stream yet. */
        static final long ON_ITS_WAY = -1;

        /**
         * The offset of an output that is in its stream, at an offset that no leader has logged.
         */
        public static final long UNKNOWN = -2;

        int output;
        int partition;
        long offset = ON_ITS_WAY;
        @Nullable PayloadRef kept;

        public int output() {
            return output;
        }

        public int partition() {
            return partition;
        }

        public long offset() {
            return offset;
        }

        public @Nullable PayloadRef kept() {
            return kept;
        }
    }

    StageRun(PipelineInstance instance, int stage, long sinceMs) {
        this.instance = instance;
        this.stage = stage;
        this.sinceMs = sinceMs;
        this.number = instance.run;
    }

    public int stage() {
        return stage;
    }

    public short item() {
        return item;
    }

    public State state() {
        return state;
    }

    public int attempts() {
        return attempts;
    }

    public int extraSeconds() {
        return extraSeconds;
    }

    public int number() {
        return number;
    }

    public long sinceMs() {
        return sinceMs;
    }

    public long dueMs() {
        return dueMs;
    }

    public String worker() {
        return worker;
    }

    public @Nullable ChildCall child() {
        return child;
    }

    /** Tells whether the task waits for the end of its child. */
    public boolean isCalling() {
        return state == State.WAITING && child != null;
    }

    public @Nullable Lease lease() {
        return lease;
    }

    public boolean wasOffered() {
        return offeredBefore;
    }

    /** Notes the leader's offer, or its end. */
    public void setLease(@Nullable Lease lease) {
        this.lease = lease;
    }

    public void noteOffered() {
        offeredBefore = true;
    }

    /** Notes whether an attempt has ended with the loss of its worker. */
    public void noteEnd(boolean lost) {
        losses = (byte) (lost ? Math.clamp(losses + 1, 1, 2) : 0);
    }

    /**
     * Tells whether the task may be the one that kills its workers. A single loss is an ordinary
     * crash, after which all tasks should return at once, unless the next attempt is the last.
     */
    public boolean isSuspect() {
        return losses > 1 || (losses != 0 && isAtLastAttempt());
    }

    /** Tells whether the task has failed before, and one more failure would be final. */
    public boolean isAtLastAttempt() {
        return attempts > 0 && attempts + (state == State.TAKEN ? 0 : 1) >= spec().maxAttempts();
    }

    public StageSpec spec() {
        return instance.graph.stage(stage);
    }

    public boolean hasAttemptsLeft() {
        return attempts < spec().maxAttempts() && (!instance.cancels(stage) || needsOutcome());
    }

    public boolean is(StageRunFlag mark) {
        return (marks & mark.bit) != 0;
    }

    void set(StageRunFlag mark, boolean on) {
        marks = (char) (on ? marks | mark.bit : marks & ~mark.bit);
    }

    /** Tells whether a handler or an operator has completed the run. */
    public boolean hasResult() {
        return state == State.DONE || is(StageRunFlag.AT_MAX);
    }

    /** Tells whether the run may have had its effect, although it has no result. */
    public boolean isUncertain() {
        return instance.graph.rules.tracksUnknownOutcomes()
                && !hasResult()
                && !is(StageRunFlag.REJECTED)
                && (attempts > 0 || is(StageRunFlag.TRIED) || mayBeAtWorker());
    }

    /** Tells whether a worker may run an attempt that is not counted. */
    public boolean mayBeAtWorker() {
        return is(StageRunFlag.LENT) || is(StageRunFlag.INTERRUPTED);
    }

    /** Tells whether a cancellation must learn if the run had its effect. */
    public boolean needsOutcome() {
        return (instance.owesOutcome(stage) || instance.parksByDefault(stage)) && isUncertain();
    }

    /** Tells whether only a definite result ends the run, even after its last attempt. */
    public boolean awaitsResult() {
        return awaitsResultAtAnyLevel() || (instance.parksByDefault(stage) && isUncertain());
    }

    /** As {@link #awaitsResult}, without the default of feature level 20. */
    boolean awaitsResultAtAnyLevel() {
        return isUncertain()
                && (spec().parksUnknown()
                        || is(StageRunFlag.HAD_EFFECT)
                        || (instance.cancels(stage) && instance.owesOutcome(stage)));
    }

    /** Tells whether a cancellation waits for the run, even if nothing can be undone. */
    boolean holdsCancellation() {
        return awaitsResult() || isCalling() || (isUncertain() && instance.owesOutputs(stage));
    }

    /** Returns the marks that outlast a retry. */
    char lastingMarks() {
        return (char)
                ((isUncertain()
                                ? StageRunFlag.TRIED.bit | (marks & StageRunFlag.HAD_EFFECT.bit)
                                : 0)
                        | (marks & StageRunFlag.WITHHELD.bit));
    }

    /** Tells whether the run is still part of a running instance. */
    public boolean isCurrent() {
        return instance.phase == InstancePhase.RUNNING
                && stage < instance.runs.length
                && equals(instance.task(stage, item));
    }

    public boolean isActive() {
        return state == State.READY || state == State.TAKEN;
    }

    public Result[] results() {
        return results == null ? NO_RESULTS : results;
    }

    /** Returns the runs that the stage's queue counts: this one, or its items. */
    public List<StageRun> tasks() {
        return List.of(this);
    }

    /** Tells whether one of the {@link #tasks} has a state. */
    public boolean has(State wanted) {
        return state == wanted;
    }

    /** Tells whether one of the {@link #tasks} has a flag. */
    boolean hasMarked(StageRunFlag mark) {
        return is(mark);
    }

    /** Tells whether later stages get the output. A list may be present and empty. */
    public boolean gives(int output) {
        return state == State.DONE && (absent & (1 << output)) == 0;
    }

    /** Returns the records of an output, in the order of the items. */
    public List<Result> records(int output) {
        List<Result> records = new ArrayList<>();
        for (StageRun task : tasks()) {
            for (Result result : task.results()) {
                if (result.output == output) {
                    records.add(result);
                }
            }
        }
        return records;
    }

    /** Returns the line for the end of the attempt. */
    TimelineNote ended(TimelineNote.Kind kind, long atMs, long tookMs, String text) {
        return new TimelineNote(atMs, kind, stage, attempts, tookMs, worker, text, item);
    }

    TimelineNote note(TimelineNote.Kind kind, long atMs, String text) {
        return new TimelineNote(atMs, kind, stage, attempts, 0, "", text, item);
    }

    void replaceBlobs(UnaryOperator<PayloadRef> replacement) {
        for (Result result : results()) {
            if (result.kept != null) {
                result.kept = replacement.apply(result.kept);
            }
        }
    }

    /** Returns the id of a record that this task makes, or null. Part of the stored format. */
    @Nullable UUID recordId(PartitionPipeline pipeline, String record) {
        return instance.hasIdentity(pipeline) ? workId(pipeline, record) : null;
    }

    UUID workId(PartitionPipeline pipeline, String record) {
        String name = spec().name();
        return instance.workId(
                pipeline,
                number,
                name
                        + instance.renewals().suffix(name, instance.round(stage))
                        + "/"
                        + item
                        + "/"
                        + record);
    }

    /** Returns the place of this task's child among the {@link KeyRenewals} of its instance. */
    String childPrefix() {
        return KeyRenewals.prefix(spec().name(), instance.round(stage), item);
    }

    /** Returns the renewals for the next child of this task. */
    public KeyRenewals childRenewals() {
        return child == null ? KeyRenewals.NONE : child.renewals();
    }

    /** Returns the id of one of the {@link #results}, or null. */
    @Nullable UUID outputId(PartitionPipeline pipeline, int index) {
        Result[] all = results();
        int position = 0;
        while (position < index && all[index - position - 1].output == all[index].output) {
            position++;
        }
        return recordId(pipeline, spec().outputs().get(all[index].output).name() + "/" + position);
    }

    /**
     * The latest call of a task. Part of the stored format.
     *
     * @param id see {@code CallAddress.id}
     * @param renewals the work that the children of this task have undone
     * @param verdict the last answer
     * @param partition of the child's input; -1 = the call is not sent yet
     * @param offset of the child; -1 = unknown
     */
    public record ChildCall(
            long id, KeyRenewals renewals, CallVerdict verdict, int partition, long offset) {
        ChildCall at(int newPartition, long newOffset) {
            return new ChildCall(id, renewals, verdict, newPartition, newOffset);
        }

        static void write(ByteWriter out, @Nullable ChildCall call) {
            out.writeFlag(call != null);
            if (call != null) {
                out.writeSigned(call.id);
                call.renewals.write(out);
                PipelineLogCodec.numbers(
                        out,
                        CallVerdict.ALL.indexOf(call.verdict),
                        call.partition + 1L,
                        call.offset + 1);
            }
        }

        static @Nullable ChildCall read(ByteReader in) {
            return in.readFlag()
                    ? new ChildCall(
                            in.readSigned(),
                            KeyRenewals.read(in),
                            CallVerdict.ALL.get(in.readInt()),
                            in.readInt() - 1,
                            in.readNumber() - 1)
                    : null;
        }
    }
}
