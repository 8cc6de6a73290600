package io.hadron.core.pipeline;

import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.MachineClock;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.PipelineEntry.Begun;
import io.hadron.core.pipeline.PipelineEntry.Defined;
import io.hadron.core.pipeline.PipelineEntry.Moved;
import io.hadron.core.pipeline.PipelineEntry.Order;
import io.hadron.core.pipeline.PipelineEntry.Ordered;
import io.hadron.core.pipeline.PipelineEntry.PauseChanged;
import io.hadron.core.pipeline.PipelineEntry.Placed;
import io.hadron.core.pipeline.PipelineEntry.Reading;
import io.hadron.core.pipeline.PipelineEntry.Ref;
import io.hadron.core.pipeline.PipelineEntry.Removed;
import io.hadron.core.pipeline.PipelineEntry.Started;
import io.hadron.core.pipeline.PipelineEntry.Woken;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The pipelines of one stream partition. They share the log of its consumer controller. Not
 * thread-safe.
 *
 * <p><b>Life cycle.</b> Call {@link #create} or {@link #restore}, then {@link #replay} for every
 * later record, then {@link #lead} once. A driver that loses its term discards the machine.
 *
 * <p><b>Persist, then send.</b> A leader's decisions change the state at once and collect in an
 * open record, which the driver appends with {@link #seal}. Tasks, outputs and answers must wait
 * until that record is committed.
 *
 * <p><b>Payloads.</b> Events and outputs stay in the log records that brought them. The log must be
 * kept from {@link #neededFrom} on.
 */
public final class PipelineMachine {
    /** Payloads are skipped by a replay, so they count less for the next snapshot. */
    private static final int PAYLOAD_WEIGHT = 8;

    private final PipelineState state;
    private @Nullable Leading leading;
    private long weightSinceSnapshot;
    private long snapshotBytes;

    private record Leading(
            long term, int batchBytes, MachineClock clock, OpenRecord record, TaskDesk desk) {}

    private PipelineMachine(PipelineState state, long snapshotBytes) {
        this.state = state;
        this.snapshotBytes = snapshotBytes;
    }

    public static PipelineMachine create() {
        return new PipelineMachine(new PipelineState(), 0);
    }

    /**
     * Creates a machine from a {@link #snapshot}, or throws {@link MalformedConsumerDataException}.
     *
     * @param onGrowth gets the heap that the state takes so far; it may throw to end the loading
     */
    public static PipelineMachine restore(ByteBuffer snapshot, LongConsumer onGrowth) {
        return new PipelineMachine(SnapshotReader.decode(snapshot, onGrowth), snapshot.remaining());
    }

    // ------------------------------------------------------------------ the log

    /** Applies a record that {@link #seal} has written. */
    public void replay(ByteBuffer record, long logOffset) {
        Invariant.check(leading == null, "replay() called after lead()");
        PipelineRecords.entries(record).forEach(state::apply);
        int payloadBytes = PipelineRecords.payloads(record).remaining();
        Invariant.check(
                state.payloads.openBytes() == payloadBytes,
                "entries name %d bytes of payloads, the record has %d",
                state.payloads.openBytes(),
                payloadBytes);
        state.seal(logOffset, record.remaining());
        weigh(record.remaining(), payloadBytes);
    }

    /** Counts a record of consumer groups in the same log. */
    public void passed(int bytes) {
        if (isUsed()) {
            state.payloads.passed(bytes);
        }
    }

    /**
     * Tells whether the partition has ever had a pipeline. If not, the machine has nothing to
     * store.
     */
    public boolean isUsed() {
        return state.term > 0;
    }

    /** Returns about the size of the open record; 0 if it is empty. */
    public int openBytes() {
        return leading == null ? 0 : leading.record.bytes();
    }

    /** Tells whether the open record must be appended now. If not, it may wait for more entries. */
    public boolean isUrgent() {
        return leading().record.isUrgent();
    }

    /** Makes the open record urgent, because an answer depends on it. */
    public void hurry() {
        leading().record.hurry();
    }

    /** Closes the open record, which the driver must append at this offset. */
    public byte[] seal(long logOffset) {
        int payloadBytes = state.payloads.openBytes();
        byte[] record = leading().record.seal(logOffset);
        weigh(record.length, payloadBytes);
        return record;
    }

    private void weigh(int recordBytes, int payloadBytes) {
        weightSinceSnapshot += recordBytes - payloadBytes + payloadBytes / PAYLOAD_WEIGHT;
    }

    /** Returns the stored state. The open record must be empty. */
    public byte[] snapshot() {
        return ByteWriter.join(snapshotChunks());
    }

    /** Returns the {@link #snapshot} in parts. */
    public List<byte[]> snapshotChunks() {
        Invariant.check(openBytes() == 0, "a snapshot before the open record is sealed");
        List<byte[]> chunks = SnapshotWriter.encode(state);
        weightSinceSnapshot = 0;
        snapshotBytes = chunks.stream().mapToLong(chunk -> chunk.length).sum();
        return chunks;
    }

    /** Returns the size of the last snapshot. */
    public long snapshotBytes() {
        return snapshotBytes;
    }

    /** Returns a measure, in bytes, of the work that a replay since the last snapshot takes. */
    public long weightSinceSnapshot() {
        return weightSinceSnapshot;
    }

    /**
     * Returns the offset of the oldest log record whose payloads are needed, or {@link
     * Long#MAX_VALUE}.
     */
    public long neededFrom() {
        return state.payloads.neededFrom();
    }

    // ------------------------------------------------------------------ leading

    /**
     * Starts to lead. The attempts that were running have failed, and are due again at once. The
     * input must reach the head of each pipeline that stays.
     *
     * @param batchBytes the size up to which outputs share a batch
     */
    public void lead(long term, int batchBytes, long driverMs) {
        Invariant.check(leading == null, "lead() called twice");

        MachineClock clock = new MachineClock(state.lastMs, driverMs);
        OpenRecord record = new OpenRecord(state);
        leading = new Leading(term, batchBytes, clock, record, new TaskDesk(state, record, clock));
        if (!isUsed()) {
            return;
        }
        long now = clock.nowMs();
        record.decide(new Begun(term, now, batchBytes));
        for (Pipeline pipeline : state.pipelines.values()) {
            for (StageRun run : taken(pipeline)) {
                // A dead letter of a parallel stage may have ended the instance.
                if (run.equals(run.instance.runs[run.stage])) {
                    Ref ref = new Ref(pipeline.id, run.instance.offset, run.stage);
                    record.decide(
                            TaskDesk.failure(
                                    ref,
                                    run,
                                    now - run.dueMs,
                                    "the partition got a new leader",
                                    0,
                                    now));
                }
            }
        }
    }

    private static List<StageRun> taken(Pipeline pipeline) {
        List<StageRun> taken = new ArrayList<>();
        for (Instance instance : pipeline.instances.all.values()) {
            for (StageRun run : instance.runs) {
                if (run != null && run.state == StageRun.State.TAKEN) {
                    taken.add(run);
                }
            }
        }
        return taken;
    }

    public TaskDesk desk() {
        return leading().desk;
    }

    /** Returns the ids of all pipelines, ascending. */
    public Set<ObjectId> pipelines() {
        return Collections.unmodifiableSet(state.pipelines.keySet());
    }

    /**
     * Returns a view of a pipeline, or null if it does not exist. It is valid until the next
     * change.
     */
    public @Nullable PipelineView view(ObjectId id) {
        Pipeline pipeline = state.pipelines.get(id);
        return pipeline == null
                ? null
                : new PipelineView(pipeline, state.outputs, leading == null ? null : leading.desk);
    }

    /** Adds a pipeline or a newer revision. Ignores a revision that is not newer. */
    public void define(
            PipelineInfo info, @Nullable TargetPartition deadLetter, long start, long driverMs) {
        Leading leader = leading();
        Pipeline known = state.pipelines.get(info.id());
        if (known != null && known.graph().revision() >= info.meta().revision()) {
            return;
        }
        long now = leader.clock.advance(driverMs);
        if (!isUsed()) {
            leader.record.decide(new Begun(leader.term, now, leader.batchBytes));
        }
        leader.record.decide(
                new Defined(
                        info.id(),
                        info.name().toString(),
                        info.meta().revision(),
                        info.spec(),
                        deadLetter,
                        start,
                        now));
    }

    /** Begins the rules of feature level 7, unless they apply already. */
    public void upgrade(long driverMs) {
        if (isUsed() && !state.upgraded) {
            leading()
                    .record
                    .decide(
                            new PipelineEntry.Upgraded(
                                    driverMs, leading().clock.advance(driverMs)));
        }
    }

    /**
     * Counts events that matched no trigger. They must be part of the open record's last {@link
     * #start}.
     */
    public void unmatched(ObjectId id, long count) {
        if (state.upgraded && count > 0) {
            leading().record.decideLazily(new PipelineEntry.Unmatched(id, count));
        }
    }

    /** Forgets the oldest ended instances beyond this number. Needs {@link #upgrade}. */
    public void forget(ObjectId id, int kept) {
        if (state.upgraded && state.require(id).instances.history.size() > kept) {
            leading().record.decideLazily(new PipelineEntry.Forgotten(id, kept));
        }
    }

    public void remove(ObjectId id) {
        leading().desk.dismiss(id);
        leading().record.decide(new Removed(id));
    }

    public void pause(ObjectId id, boolean paused) {
        if (state.require(id).paused != paused) {
            leading().record.decide(new PauseChanged(id, paused));
        }
    }

    /**
     * Passes offsets of the input, and starts an instance for each event. Both are one entry, so a
     * crash repeats or skips no event.
     *
     * @param bytes of the events, which must stay unchanged until the record is sealed
     */
    public void start(
            ObjectId id,
            long from,
            long to,
            Reading reading,
            List<InputEvent> events,
            List<ByteBuffer> bytes,
            long driverMs) {
        // An event whose delay is over keeps its place among the events of its key.
        List<InputEvent> timed =
                state.upgraded ? events.stream().map(event -> event.at(driverMs)).toList() : events;
        Started entry =
                new Started(id, leading().clock.advance(driverMs), from, to, reading, timed);
        if (events.isEmpty()) {
            leading().record.decideLazily(entry);
        } else {
            leading().record.decide(entry, bytes);
        }
    }

    /** Sets how far the wall clock is ahead of the driver's clock; negative if behind. */
    public void wallAhead(long aheadMs) {
        leading().clock.wallAhead(aheadMs);
    }

    /**
     * Ends the delays of events that are over. They follow the wall clock, not the machine's time.
     */
    public void wake(long driverMs) {
        long wallMs = leading().clock.driverToWall(driverMs);
        for (Pipeline pipeline : state.pipelines.values()) {
            if (wakeMs(pipeline) <= wallMs) {
                leading()
                        .record
                        .decide(new Woken(pipeline.id, wallMs, leading().clock.advance(driverMs)));
            }
        }
    }

    private static long wakeMs(Pipeline pipeline) {
        return pipeline.instances.delayed.isEmpty()
                ? Long.MAX_VALUE
                : pipeline.instances.delayed.first().timeMs;
    }

    /**
     * Returns when the driver must call {@link #wake}, {@link TaskDesk#expire} and {@link
     * TaskDesk#offer}, or {@link Long#MAX_VALUE}.
     */
    public long nextDeadlineMs() {
        long next = leading().clock.toDriver(leading().desk.nextDeadlineMs());
        for (Pipeline pipeline : state.pipelines.values()) {
            next = Math.min(next, leading().clock.wallToDriver(wakeMs(pipeline)));
        }
        return next;
    }

    // ------------------------------------------------------------------ outputs

    public boolean hasOutputs() {
        return !state.outputs.busy.isEmpty();
    }

    /** Returns the lanes that have batches to send. */
    public List<OutputLane> lanes() {
        return List.copyOf(state.outputs.busy.values());
    }

    /**
     * Notes that the oldest batch of a lane is committed in its partition, at this offset or at an
     * unknown one (-1).
     */
    public void placed(OutputLane lane, long baseOffset) {
        leading()
                .record
                .decideLazily(
                        new Placed(
                                lane.target,
                                baseOffset < 0
                                        ? OptionalLong.empty()
                                        : OptionalLong.of(baseOffset)));
    }

    /** Tells whether all outputs of a stage are in their streams. */
    public boolean isPlaced(Ref ref, List<TargetPartition> targets) {
        for (TargetPartition target : targets) {
            OutputLane lane = state.outputs.busy.get(target);
            if (lane != null
                    && lane.batches.stream()
                            .flatMap(batch -> batch.outputs.stream())
                            .anyMatch(output -> output.ref().equals(ref))) {
                return false;
            }
        }
        return true;
    }

    // ------------------------------------------------------------------ operators

    /**
     * Retries, cancels or reruns an instance.
     *
     * @param stage empty = all stages
     * @return null, or why the instance was left as it is
     */
    public @Nullable Refusal order(
            Order order, ObjectId id, long offset, String stage, String who, long driverMs) {
        Instance instance = state.require(id).instances.all.get(offset);
        if (instance == null) {
            return Refusal.UNKNOWN_INSTANCE;
        }
        int index = stage.isEmpty() ? -1 : instance.graph.spec().stageIndex(stage);
        Refusal refusal =
                !stage.isEmpty() && index < 0
                        ? Refusal.UNKNOWN_STAGE
                        : refusal(order, instance, index);
        if (refusal == null) {
            leading()
                    .record
                    .decide(
                            new Ordered(
                                    order,
                                    id,
                                    offset,
                                    index < 0 ? OptionalInt.empty() : OptionalInt.of(index),
                                    leading().clock.advance(driverMs),
                                    who));
        }
        return refusal;
    }

    /** The reasons for which an order changes nothing. */
    public enum Refusal {
        UNKNOWN_INSTANCE,
        UNKNOWN_STAGE,
        NOT_PARKED,
        ENDED,
        OPEN,
        TRUNCATED
    }

    private static @Nullable Refusal refusal(Order order, Instance instance, int stage) {
        if (instance.truncated && order != Order.CANCEL) {
            return Refusal.TRUNCATED;
        }
        return switch (order) {
            case RETRY ->
                    (stage < 0
                                    ? instance.count(StageRun.State.PARKED) > 0
                                    : instance.is(stage, StageRun.State.PARKED))
                            ? null
                            : Refusal.NOT_PARKED;
            case CANCEL -> instance.phase.isEnded() ? Refusal.ENDED : null;
            case RERUN -> instance.phase.isEnded() ? null : Refusal.OPEN;
        };
    }

    // ------------------------------------------------------------------ trimming the log

    /** An instance, and its payloads at the time of the call. */
    public record Move(ObjectId pipeline, long offset, List<Blob> blobs) {}

    /**
     * Returns instances whose payloads keep a large and mostly unused part of the log from being
     * trimmed; at most {@code most}.
     */
    public List<Move> toMove(long slackBytes, int most) {
        long below = state.payloads.moveBelow(slackBytes);
        List<Move> moves = new ArrayList<>();
        for (Pipeline pipeline : below == 0 ? List.<Pipeline>of() : state.pipelines.values()) {
            for (Instance instance : pipeline.instances.all.values()) {
                // The event is the oldest payload of an instance.
                if (instance.root.logOffset() >= 0
                        && instance.root.span.position < below
                        && moves.size() < most) {
                    moves.add(new Move(pipeline.id, instance.offset, instance.blobs()));
                }
            }
        }
        return moves;
    }

    /** Logs the payloads of an instance again, unless they have changed since {@link #toMove}. */
    public void move(Move move, List<ByteBuffer> bytes) {
        Pipeline pipeline = state.pipelines.get(move.pipeline);
        Instance instance = pipeline == null ? null : pipeline.instances.all.get(move.offset);
        if (instance != null && instance.blobs().equals(move.blobs)) {
            leading().record.decide(new Moved(move.pipeline, move.offset), bytes);
        }
    }

    private Leading leading() {
        if (leading == null) {
            throw new IllegalStateException("the machine does not lead");
        }
        return leading;
    }
}
