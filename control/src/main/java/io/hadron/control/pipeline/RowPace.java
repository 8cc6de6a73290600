package io.hadron.control.pipeline;

import java.util.function.BooleanSupplier;

/**
 * Bounds the rows that a leader changes in a turn, and between two checkpoints. Shard thread only.
 */
final class RowPace {
    private static final long RETRY_MS = 50;

    private final PipelineWriter writer;
    private boolean waits;

    RowPace(PipelineWriter writer) {
        this.writer = writer;
    }

    /**
     * Decides for a whole turn, or the first pipeline would use up the room of all. Returns the
     * time for the next turn.
     */
    long beginTurn() {
        waits = writer.view.isCrowded();
        return waits ? writer.nowMs() + RETRY_MS : Long.MAX_VALUE;
    }

    /** Tells whether events and time limits wait for a checkpoint. */
    boolean waits() {
        return waits;
    }

    /** Begins a loop over events. The result tells when the remaining ones need another turn. */
    BooleanSupplier slice() {
        long limit = writer.view.grownBytes() + writer.log.sizes().snapshotBytes() / 2;
        return () -> writer.view.grownBytes() > limit;
    }
}
