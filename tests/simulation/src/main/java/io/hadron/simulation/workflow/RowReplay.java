package io.hadron.simulation.workflow;

import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.Invariant;
import io.hadron.core.pipeline.PipelineMachine;
import io.hadron.core.rows.MemoryRows;
import io.hadron.core.rows.RowBudget;
import io.hadron.core.rows.RowCheckpoint;
import io.hadron.core.rows.RowWriter;
import io.hadron.core.rows.Rows;
import io.hadron.simulation.sabotage.PlantedBug;
import java.nio.ByteBuffer;

/**
 * A machine that turns all resting instances into rows, and writes each checkpoint some records
 * later.
 */
final class RowReplay implements RowWriter {
    private static final int RECORDS_PER_CHECKPOINT = 3;

    private final MemoryRows disk = new MemoryRows(new RowBudget(0, 0, Integer.MAX_VALUE));
    private final boolean deletes;
    private Rows rows = new Rows(disk);
    private PipelineMachine machine = PipelineMachine.create(rows);
    private RowCheckpoint taken = rows.checkpoint();
    private int records;

    RowReplay(PlantedBug bug) {
        this.deletes = bug != PlantedBug.LEDGER_ROWS_NOT_DELETED;
    }

    void replay(ByteBuffer record, long offset) {
        machine.replay(record, offset);
        if (++records % RECORDS_PER_CHECKPOINT == 0) {
            ByteBuffer _ = checkpoint();
        }
    }

    private ByteBuffer checkpoint() {
        taken.writeTo(this);
        taken.written();
        ByteBuffer snapshot = ByteBuffer.wrap(ByteWriter.join(machine.snapshot()));
        taken = rows.checkpoint();
        return snapshot;
    }

    /** Restarts from the disk, and returns the snapshot that a machine without rows would have. */
    ByteBuffer restart() {
        ByteBuffer snapshot = checkpoint();
        taken.writeTo(this);
        rows = new Rows(disk);
        machine = PipelineMachine.restore(snapshot, rows, _ -> {});
        Invariant.check(
                disk.keys().size() == rows.restoredCount(),
                "the disk has %d rows, and the snapshot counts %d",
                disk.keys().size(),
                rows.restoredCount());
        taken = rows.checkpoint();
        return ByteBuffer.wrap(ByteWriter.join(PipelineMachine.flatten(snapshot, disk)));
    }

    @Override
    public void put(byte[] key, byte[] value) {
        disk.put(key, value);
    }

    @Override
    public void delete(byte[] key) {
        if (deletes) {
            disk.delete(key);
        }
    }

    @Override
    public void deleteRange(byte[] from, byte[] to) {
        disk.deleteRange(from, to);
    }
}
