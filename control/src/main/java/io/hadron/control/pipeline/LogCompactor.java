package io.hadron.control.pipeline;

import io.hadron.core.pipeline.PayloadMove;
import io.hadron.core.pipeline.PipelineInput;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Logs the payloads of old instances again, so that a few of them do not keep a long log from being
 * trimmed. Shard thread only.
 */
final class LogCompactor {
    /** The unused log that is tolerated, in multiples of the least log between two snapshots. */
    private static final int SLACK = 32;

    private static final int INSTANCES_PER_ROUND = 10_000;
    private static final long ROUND_MS = 1_000;

    private final PipelineWriter writer;
    private final Deque<PayloadMove> moves = new ArrayDeque<>();
    private boolean busy;
    private long checkedEnd;

    LogCompactor(PipelineWriter writer) {
        this.writer = writer;
    }

    /** Plans a round if the log has grown since the last one. */
    void logGrew() {
        if (!busy && writer.log.committedEnd() > checkedEnd) {
            busy = true;
            writer.later(ROUND_MS, this::begin);
        }
    }

    private void begin() {
        checkedEnd = writer.log.committedEnd();
        writer.view.toMove(SLACK * writer.log.sizes().snapshotBytes(), INSTANCES_PER_ROUND).stream()
                .filter(move ->
                        move.blobs().stream()
                                .allMatch(blob ->
                                        blob.logOffset() >= 0 && blob.logOffset() < checkedEnd))
                .forEach(moves::add);
        next();
    }

    private void next() {
        PayloadMove move = moves.poll();
        busy = move != null;
        if (move != null) {
            writer.payloads.load(
                    move.blobs(),
                    loaded ->
                            writer.change(() -> {
                                if (loaded.failure() == null) {
                                    writer.step(
                                            new PipelineInput.MovePayloads(
                                                    move, loaded.payloads()));
                                    writer.limit();
                                }
                                writer.shard.execute(() -> writer.change(this::next));
                            }));
        }
    }
}
