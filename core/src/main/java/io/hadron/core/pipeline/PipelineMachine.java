package io.hadron.core.pipeline;

import io.hadron.core.limit.LimitKey;
import io.hadron.core.limit.LimitShare;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.copy.StateExport;
import io.hadron.core.pipeline.copy.StateImport;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineLeader;
import io.hadron.core.pipeline.decide.PipelineStep;
import io.hadron.core.pipeline.decide.PipelineWorkers;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PipelineSnapshotReader;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.PipelinesView;
import io.hadron.core.rows.RowStore;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The pipelines of one stream partition. They share the log of its consumer controller. Not
 * thread-safe.
 *
 * <p><b>Life cycle.</b> Call {@link #create} or {@link #restore}, then {@link #replay} for every
 * later record, then {@link #lead} once. After that, call {@link #step}. A driver that loses its
 * term discards the machine.
 *
 * <p><b>Persist, then send.</b> A step changes the state at once. Its entries collect in the {@link
 * OpenLogRecord}, which the driver seals and appends. Tasks, outputs and answers must wait until
 * that record is committed.
 *
 * <p><b>Payloads.</b> Events and outputs stay in the log records that brought them. The log must be
 * kept from {@link #neededFrom} on.
 *
 * <p><b>Rows.</b> A {@link #snapshot} may turn resting instances into rows. The driver must then
 * take a {@link Rows#checkpoint}, and store both in one write.
 *
 * <p><b>Time.</b> {@code driverMs} is in milliseconds since 1970, from a clock that does not jump.
 */
public final class PipelineMachine {
    private final PipelineState state;
    private final PipelineWorkers workerTable;
    private final PipelinesView view;
    private final List<StateExport> exports = new ArrayList<>(0);
    private @Nullable PipelineLeader leader;

    private PipelineMachine(PipelineState state) {
        this.state = state;
        this.workerTable = new PipelineWorkers(state);
        this.view = new PipelinesView(state, workerTable);
    }

    /** Creates a machine without any pipelines. */
    public static PipelineMachine create() {
        return create(Rows.none());
    }

    /** Creates an empty machine whose resting instances may become rows. */
    public static PipelineMachine create(Rows rows) {
        return new PipelineMachine(new PipelineState(rows));
    }

    /**
     * Creates a machine from the joined parts of a {@link #snapshot}.
     *
     * @param onGrowth gets the heap that the state takes so far; it may throw to end the loading
     * @throws io.hadron.core.machine.MalformedConsumerDataException if this version cannot read the
     *     snapshot
     */
    public static PipelineMachine restore(ByteBuffer snapshot, LongConsumer onGrowth) {
        return restore(snapshot, Rows.none(), onGrowth);
    }

    /** As above, on the rows that were written with the snapshot. */
    public static PipelineMachine restore(ByteBuffer snapshot, Rows rows, LongConsumer onGrowth) {
        return new PipelineMachine(PipelineSnapshotReader.decode(snapshot, rows, onGrowth));
    }

    /** Returns a snapshot that also holds all rows, so that checks can compare replicas. */
    public static List<byte[]> flatten(ByteBuffer snapshot, RowStore rows) {
        return PipelineState.flatten(snapshot, rows);
    }

    /** Applies a record that {@link OpenLogRecord#seal} has written. */
    public void replay(ByteBuffer record, long logOffset) {
        Invariant.check(leader == null, "replay() called after lead()");
        state.replay(record, logOffset);
    }

    /** Counts a record of another machine in the same log. */
    public void passed(int bytes) {
        state.passed(bytes);
    }

    /**
     * Starts to lead. The attempts that were running wait for their workers; below feature level 13
     * they have failed. The input must reach the head of each pipeline that stays.
     *
     * @param batchBytes the size up to which outputs share a batch
     * @return the record that collects the entries of this term
     */
    public OpenLogRecord lead(long term, int batchBytes, long driverMs) {
        return lead(term, batchBytes, driverMs, 0);
    }

    /** Starts to lead with a wall clock that differs. See {@link PipelineInput.TimePassed}. */
    public OpenLogRecord lead(long term, int batchBytes, long driverMs, long wallAheadMs) {
        Invariant.check(leader == null, "lead() called twice");
        OpenLogRecord record = new OpenLogRecord(state);
        leader = new PipelineLeader(state, workerTable, record, term, batchBytes, driverMs);
        leader.takeOver(wallAheadMs);
        return record;
    }

    /** Handles one input. */
    public PipelineStep step(PipelineInput input, long driverMs) {
        return leader().step(input, driverMs);
    }

    /**
     * Returns when {@link PipelineInput.TimePassed} or {@link PipelineInput.OfferTasks} has
     * something to do, or {@link Long#MAX_VALUE}.
     */
    public long nextDeadlineMs() {
        return leader().nextDeadlineMs();
    }

    /** Returns the leader's shares of the limits of stages. The driver asks for their permits. */
    public SortedMap<LimitKey, LimitShare> limitShares() {
        return leader().limitShares();
    }

    /** Returns the read-only face of the machine. It follows all changes. */
    public PipelinesView view() {
        return view;
    }

    /** Returns the stored state, in parts. The open record must be empty. */
    public List<byte[]> snapshot() {
        return snapshot(() -> {});
    }

    /** Takes a {@link #snapshot()}, and reports each full chunk of it. */
    public List<byte[]> snapshot(Runnable onChunk) {
        Invariant.check(
                leader == null || leader.isSealed(), "a snapshot before the open record is sealed");
        return state.snapshot(onChunk);
    }

    /** Tells whether resting instances, changed rows or expired values call for a snapshot. */
    public boolean wantsCheckpoint() {
        return state.spillPolicy.isDue() || state.payloads.canPurge();
    }

    /** Asks for the moves and the snapshot that free the log of all values that nothing needs. */
    public void purgeReleased() {
        state.payloads.purgeReleased();
    }

    /** Returns how many resting instances were decoded since the last call. */
    public long takeDecoded() {
        return state.takeDecoded();
    }

    /** Returns a measure, in bytes, of the work that a replay since the last snapshot takes. */
    public long weightSinceSnapshot() {
        return state.weightSinceSnapshot();
    }

    /**
     * Returns the offset of the oldest log record whose payloads are needed, or {@link
     * Long#MAX_VALUE}.
     */
    public long neededFrom() {
        long from = state.payloads.neededFrom();
        for (StateExport export : exports) {
            from = Math.min(from, export.neededFrom());
        }
        return from;
    }

    /** Begins to read a pipeline for a link or a backup. The caller must close the export. */
    public StateExport startExport(ObjectId id) {
        return new StateExport(
                state, new PipelineView(state.require(id), state.outputs, workerTable), exports);
    }

    /**
     * Begins to take an export. The pipeline must be following, or have no instances. An earlier
     * import must not be used again.
     */
    public StateImport startImport(ObjectId id) {
        return leader().startImport(id);
    }

    private PipelineLeader leader() {
        if (leader == null) {
            throw new IllegalStateException("the machine does not lead");
        }
        return leader;
    }
}
