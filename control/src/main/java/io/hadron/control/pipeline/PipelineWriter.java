package io.hadron.control.pipeline;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.PendingEffects;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.pipeline.PipelineMachine;
import io.hadron.core.pipeline.decide.PipelineEffect;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.decide.PipelineStep;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.view.PipelinesView;
import io.hadron.core.rows.DamagedRowException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * The pipeline machine of one term, and the writing of its records. All decisions of a turn become
 * one record; only large ones become several. The other parts of the driver call this class. Shard
 * thread only.
 */
final class PipelineWriter {
    private static final int RECORD_BYTES = 256 << 10;
    private static final int BATCH_BYTES = 256 << 10;

    /**
     * Entries that nothing waits for stay in memory for this long, so that they share a later
     * record.
     */
    private static final long HOLD_MS = 5;

    final PipelinesView view;
    final ReadablePartition partition;
    final PipelineServices services;
    final PayloadCache payloads;
    final LargePayloads large;
    final ReplicaLog log;
    final Shard shard;
    final RowPace pace = new RowPace(this);
    final OutputHold hold = new OutputHold(this);

    private final ConsumerJournal journal;
    private final StoredPipelines stored;
    private final Consumer<RuntimeException> onDefect;
    private final PipelineMachine machine;
    private final OpenLogRecord open;
    private final Performer performer;
    private final PendingEffects pending = new PendingEffects();
    private final PartAppender parts;
    private boolean flushQueued;
    private boolean holding;
    private boolean ended;

    /** The end of the last record of this machine. */
    private long writtenEnd;

    /** Carries out the decisions of the machine. */
    interface Performer {
        /** Gets an effect as soon as it is decided. */
        void perform(PipelineEffect effect);

        /** Runs at the end of each turn in which {@link #queueFlush} was called. */
        void flush();
    }

    /** Lets the machine lead. */
    PipelineWriter(
            ConsumerJournal journal,
            StoredPipelines stored,
            ReadablePartition partition,
            PipelineServices services,
            Consumer<RuntimeException> onDefect,
            Performer performer) {
        this.journal = journal;
        this.stored = stored;
        this.machine = stored.machine();
        this.partition = partition;
        this.services = services;
        this.log = journal.log();
        this.shard = partition.shard();
        this.payloads = new PayloadCache(log, services.reader(), services.memory());
        this.large = new LargePayloads(this, services.reader().heap());
        this.parts = new PartAppender(log, large);
        this.onDefect = onDefect;
        this.performer = performer;
        this.writtenEnd = log.endOffset();
        this.view = machine.view();
        int batchBytes = Math.min(BATCH_BYTES, partition.maxBatchBytes() / 2);
        this.open = machine.lead(log.term(), batchBytes, nowMs(), services.clock().wallAheadMs());
    }

    /** Gives the machine an input, and passes its effects on. */
    PipelineOutcome step(PipelineInput input) {
        PipelineStep step = machine.step(input, nowMs());
        for (PipelineEffect effect : step.effects()) {
            performer.perform(effect);
        }
        return step.outcome();
    }

    /** Makes {@link #afterCommit} wait for all entries so far. */
    void hurry() {
        open.hurry();
    }

    void countHeap() {
        journal.countHeap();
    }

    long nowMs() {
        return services.clock().millis();
    }

    MetadataView metadata() {
        return partition.metadata();
    }

    boolean isEnded() {
        return ended || journal.badRow() != null;
    }

    /** Tells whether work must move to the shard's own thread, since it may read rows. */
    boolean needsOwnThread() {
        return shard.isBorrowed() && view.mayReadRows();
    }

    /**
     * Runs an action that may change the machine, and queues a flush. An exception stops the
     * controller, but not the shard.
     *
     * @return false if the term is over, or has ended by the action
     */
    boolean change(Runnable action) {
        boolean done = guard(action);
        queueFlush();
        return done;
    }

    private boolean guard(Runnable action) {
        if (!ended) {
            try {
                DamagedRowException damage = journal.badRow();
                if (damage != null) {
                    throw damage;
                }
                action.run();
            } catch (RuntimeException e) {
                ended = true;
                onDefect.accept(e);
            }
        }
        return !ended;
    }

    void queueFlush() {
        if (!flushQueued && !ended) {
            flushQueued = true;
            shard.atTurnEnd(this::flush);
        }
    }

    private void flush() {
        if (needsOwnThread()) {
            shard.execute(() -> shard.atTurnEnd(this::flush));
        } else {
            flushQueued = false;
            boolean _ = guard(performer::flush);
        }
    }

    /** Runs {@link #change} after a delay. */
    void later(long delayMs, Runnable action) {
        shard.schedule(delayMs, () -> change(action));
    }

    /**
     * Runs an action when the urgent entries so far are committed.
     *
     * @param drop runs instead if the term ends first
     */
    void afterCommit(Runnable action, Runnable drop) {
        pending.add(
                () -> {
                    if (ended || !guard(action)) {
                        drop.run();
                    }
                },
                drop);
        queueFlush();
    }

    /** Appends the open record if it is large. */
    void limit() {
        if (open.bytes() >= RECORD_BYTES) {
            appendAll();
        }
    }

    void appendAll() {
        if (open.bytes() > 0 && journal.badRow() == null) {
            stored.appended(parts.append(open, nowMs()));
            long offset = log.endOffset();
            byte[] record = open.seal(offset);
            payloads.put(offset, ByteBuffer.wrap(record));
            journal.append(stored, record, nowMs());
            writtenEnd = log.endOffset();
        }
    }

    /**
     * Runs an action when the large payloads so far are on this node's disk, and need no memory.
     */
    void afterWritten(Runnable action) {
        limit();
        parts.afterWritten(action);
    }

    /** Ends a turn: appends the open record unless it can wait. */
    void write() {
        if (open.isUrgent()) {
            appendAll();
        } else if (open.bytes() > 0 && !holding) {
            holding = true;
            later(
                    HOLD_MS,
                    () -> {
                        holding = false;
                        open.hurry();
                    });
        }
        pending.gate(writtenEnd);
        journal.takeSnapshotIfDue();
        committed(log.committedEnd());
    }

    void committed(long end) {
        boolean _ = pending.committed(end);
    }

    void end() {
        ended = true;
        pending.clear();
        payloads.close();
        large.close();
    }
}
