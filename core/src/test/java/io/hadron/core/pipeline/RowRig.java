package io.hadron.core.pipeline;

import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.rows.MemoryRows;
import io.hadron.core.rows.RowBudget;
import io.hadron.core.rows.RowCheckpoint;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;

/** A rig whose resting instances become rows. Each new leader comes from its disk. */
final class RowRig extends FlowRig {
    static final RowBudget NO_HEAP = new RowBudget(0, Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);

    final MemoryRows disk;
    Rows rows;

    /** The stored snapshot, and the one that waits for its commit. */
    byte[] stored;

    private int storedEnd;
    private byte[] taken;
    private int takenEnd;
    private RowCheckpoint changes;

    RowRig(RowBudget budget, String... stages) {
        super(stages);
        disk = new MemoryRows(budget);
        failOver();
    }

    static RowRig begun(String... stages) {
        RowRig rig = new RowRig(NO_HEAP, stages);
        rig.step(new PipelineInput.RaiseRules(PipelineRules.ROWS));
        return rig;
    }

    @Override
    void takeOver(PipelineMachine unused) {
        rows = new Rows(disk);
        changes = null;
        taken = null;
        super.takeOver(
                replay(
                        stored == null
                                ? PipelineMachine.create(rows)
                                : PipelineMachine.restore(ByteBuffer.wrap(stored), rows, _ -> {}),
                        storedEnd));
    }

    /** Takes a checkpoint, writes it, or reports the write: whichever is next. */
    void advance() {
        seal();
        if (changes == null) {
            taken = snapshot(machine);
            takenEnd = log.size();
            changes = rows.checkpoint();
        } else if (taken != null) {
            changes.writeTo(disk);
            stored = taken;
            storedEnd = takenEnd;
            taken = null;
        } else {
            changes.written();
            changes = null;
        }
    }

    /** Stores the present state. */
    void checkpoint() {
        while (changes != null) {
            advance();
        }
        do {
            advance();
        } while (changes != null);
    }

    /** Returns the snapshot that a machine without rows would have. */
    byte[] flat() {
        checkpoint();
        return ByteWriter.join(PipelineMachine.flatten(ByteBuffer.wrap(stored), disk));
    }
}
