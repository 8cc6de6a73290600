package io.hadron.control.pipeline;

import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.view.PipelinesView.Held;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys that the outputs of one request may inherit. The state has only their hashes, so
 * they come from the starts of the instances' events in the log, which are usually cached. Shard
 * thread only.
 */
final class InstanceKeyReader {
    /** Holds the start of a stored event with a usual key. A longer key takes a second read. */
    private static final int START_BYTES = 512;

    private final PipelineWriter writer;
    private final List<ReportedOutput> outputs;
    private final List<Heirs> heirs = new ArrayList<>();

    /** For each of the heirs, the range of their event that is read. */
    private final List<PayloadRef> starts = new ArrayList<>();

    private int next;
    private boolean returned;

    /** The positions of the outputs of one task, and its event. */
    private record Heirs(int first, int end, PayloadRef event) {}

    InstanceKeyReader(PipelineWriter writer, List<ReportedOutput> outputs) {
        this.writer = writer;
        this.outputs = outputs;
    }

    /** Names the tasks of all outputs. */
    void addAll(ConnectedWorker worker, TaskReportRequest request) {
        for (TaskReport report : request.getReportsList()) {
            if (report.getOutputsCount() > 0) {
                add(worker.task(report.getToken()), report.getOutputsCount());
            }
        }
    }

    /** Names the task of the next outputs; null = it is stale. */
    void add(@Nullable Held task, int count) {
        int first = next;
        next += count;
        if (task == null || !KeyInheritance.concerns(task)) {
            return;
        }
        for (int i = first; i < next; i++) {
            if (outputs.get(i).lacksKey()) {
                PayloadRef event = task.event();
                heirs.add(new Heirs(i, next, event));
                starts.add(event.range(0, Math.min(START_BYTES, event.size())));
                return;
            }
        }
    }

    /**
     * Reads the keys.
     *
     * @param then gets all outputs once, before this method returns or as a task of its own. They
     *     have no keys if the read has failed, or if the term has ended
     */
    void read(Consumer<List<ReportedOutput>> then) {
        if (heirs.isEmpty() || writer.isEnded()) {
            then.accept(outputs);
        } else if (areCommitted()) {
            load(then);
        } else {
            // An event has just moved within the log.
            writer.hurry();
            writer.afterCommit(() -> load(then), () -> give(outputs, then));
        }
        returned = true;
    }

    private boolean areCommitted() {
        long end = writer.log.committedEnd();
        for (PayloadRef start : starts) {
            if (start.logOffset() < 0 || start.logOffset() >= end) {
                return false;
            }
        }
        return true;
    }

    private void load(Consumer<List<ReportedOutput>> then) {
        writer.payloads.load(starts, loaded -> arrived(loaded.payloads(), then));
    }

    /**
     * @param found empty if the read has failed
     */
    private void arrived(List<ByteBuffer> found, Consumer<List<ReportedOutput>> then) {
        List<ReportedOutput> all = new ArrayList<>(outputs);
        boolean whole = true;
        for (int i = 0; i < found.size(); i++) {
            Heirs each = heirs.get(i);
            ByteBuffer start = found.get(i);
            // One byte beyond the limit is enough for the refusal.
            int size = Math.clamp(Outlines.seekKey(start), 0, KeyInheritance.MOST_BYTES + 1);
            if (size > start.remaining()) {
                starts.set(i, each.event().range(0, start.position() + size));
                whole = false;
                continue;
            }
            ByteBuffer key = start.slice(start.position(), size);
            for (int output = each.first(); output < each.end(); output++) {
                all.set(output, all.get(output).withInstanceKey(key));
            }
        }
        if (whole) {
            give(all, then);
        } else {
            load(then);
        }
    }

    private void give(List<ReportedOutput> all, Consumer<List<ReportedOutput>> then) {
        if (returned) {
            writer.shard.execute(() -> then.accept(all));
        } else {
            then.accept(all);
        }
    }
}
