package io.hadron.control.pipeline;

import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.view.PayloadMove;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the payloads of old instances again, so that a few of them do not keep a long log from being
 * trimmed. Shard thread only.
 *
 * <p>An instance with more than 250 MiB, or a quarter of the heap, is not moved. It holds the log,
 * and the node warns of that.
 */
final class LogCompactor {
    private static final Logger LOG = LoggerFactory.getLogger(LogCompactor.class);

    /** The unused log that is tolerated, in multiples of the least log between two snapshots. */
    private static final int SLACK = 32;

    private static final int INSTANCES_PER_ROUND = 10_000;
    private static final long ROUND_MS = 1_000;
    private static final long CROWDED_MS = 20;

    private final PipelineWriter writer;
    private final Deque<PayloadMove> moves = new ArrayDeque<>();
    private boolean busy;
    private boolean warned;
    private boolean moved;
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

    /** Plans a round, also in an idle log. */
    void checkAgain() {
        checkedEnd = 0;
        logGrew();
    }

    private void begin() {
        moved = false;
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
        if (writer.view.isCrowded()) {
            writer.later(CROWDED_MS, this::next);
            return;
        }
        if (moves.isEmpty() && moved && writer.view.mayReadRows()) {
            // A round takes few rows, so the next one follows without a rest.
            writer.afterCommit(() -> writer.later(1, this::begin), () -> {});
            return;
        }
        PayloadMove move = moves.poll();
        busy = move != null;
        if (move == null) {
            return;
        }
        if (move.blobs().stream().noneMatch(PayloadRef::isLarge)) {
            writer.payloads.load(move.blobs(), loaded -> log(move, loaded, () -> {}));
            return;
        }
        long bytes = move.blobs().stream().mapToLong(PayloadRef::size).sum();
        // A move may have the size of two payloads, such as an event and an output.
        if (bytes <= PipelineLimits.TASK_BYTES && writer.large.lackOfHeap(bytes * 2 / 3) == null) {
            writer.large.toWrite(
                    bytes,
                    lease ->
                            writer.payloads.loadLeased(
                                    move.blobs(), loaded -> log(move, loaded, lease::close)));
            return;
        }
        if (!warned) {
            warned = true;
            LOG.warn(
                    "{}: the instance at offset {} keeps {} bytes, too many to move. The log of the pipelines grows until the instance has ended and has left the history",
                    writer.partition.place(),
                    move.offset(),
                    bytes);
        }
        goOn();
    }

    private void log(PayloadMove move, PayloadCache.Loaded loaded, Runnable written) {
        boolean _ =
                writer.change(() -> {
                    if (loaded.failure() == null) {
                        moved = true;
                        writer.step(new PipelineInput.MovePayloads(move, loaded.payloads()));
                    }
                    writer.afterWritten(written);
                    goOn();
                });
    }

    private void goOn() {
        writer.shard.execute(() -> writer.change(this::next));
    }
}
