package io.hadron.control.pipeline;

import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.view.PipelinesView.Held;
import io.hadron.proto.wire.TaskReport;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys that the outputs of one request inherit. The state has only their hashes, so they
 * come from the starts of the instances' events in the log, which are usually cached. Shard thread
 * only.
 */
final class InstanceKeyReader {
    /** Holds the start of a stored event with a usual key. A longer key takes a second read. */
    private static final int START_BYTES = 512;

    private final PipelineWriter writer;
    private final List<ReportedOutput> outputs;
    private final Consumer<List<ReportedOutput>> then;
    private boolean returned;

    /**
     * The part of all outputs that belongs to one task.
     *
     * @param bytes how much of the task's event is read
     */
    private record Heirs(List<ReportedOutput> outputs, PayloadRef event, int bytes) {
        PayloadRef start() {
            return event.range(0, Math.min(bytes, event.size()));
        }
    }

    /**
     * @param outputs those of all reports, in order
     * @param then gets them once, before {@link #read} returns or as a task of its own. They lack
     *     their keys if the read has failed, or if the term has ended
     */
    InstanceKeyReader(
            PipelineWriter writer,
            List<ReportedOutput> outputs,
            Consumer<List<ReportedOutput>> then) {
        this.writer = writer;
        this.outputs = new ArrayList<>(outputs);
        this.then = then;
    }

    /**
     * @param tasks gives the task of a report; null = it is stale
     */
    void read(List<TaskReport> reports, Function<TaskReport, @Nullable Held> tasks) {
        List<Heirs> heirs = new ArrayList<>();
        int first = 0;
        for (TaskReport report : reports) {
            int end = Math.min(outputs.size(), first + report.getOutputsCount());
            Held task = end > first && writer.view.hasSafeDefaults() ? tasks.apply(report) : null;
            if (task != null && inherits(task, report, outputs.subList(first, end))) {
                heirs.add(new Heirs(outputs.subList(first, end), task.event(), START_BYTES));
            }
            first = end;
        }
        if (heirs.isEmpty() || writer.isEnded()) {
            give();
        } else if (heirs.stream().allMatch(each -> isCommitted(each.event()))) {
            load(heirs);
        } else {
            // An event has just moved within the log.
            writer.hurry();
            writer.afterCommit(() -> load(heirs), this::give);
        }
        returned = true;
    }

    private static boolean inherits(Held task, TaskReport report, List<ReportedOutput> own) {
        for (int i = 0; i < own.size(); i++) {
            int position = task.spec().outputIndex(report.getOutputs(i).getName());
            if (KeyInheritance.concerns(task, position, own.get(i))) {
                return true;
            }
        }
        return false;
    }

    private boolean isCommitted(PayloadRef event) {
        return event.logOffset() >= 0 && event.logOffset() < writer.log.committedEnd();
    }

    private void load(List<Heirs> heirs) {
        writer.payloads.load(
                heirs.stream().map(Heirs::start).toList(),
                loaded -> arrived(heirs, loaded.payloads()));
    }

    /**
     * @param starts empty if the read has failed
     */
    private void arrived(List<Heirs> heirs, List<ByteBuffer> starts) {
        List<Heirs> longer = new ArrayList<>();
        for (int i = 0; i < starts.size(); i++) {
            Heirs each = heirs.get(i);
            ByteBuffer start = starts.get(i);
            // One byte beyond the limit is enough for the refusal.
            int size = Math.clamp(Outlines.seekKey(start), 0, KeyInheritance.MOST_BYTES + 1);
            if (size > start.remaining()) {
                longer.add(new Heirs(each.outputs(), each.event(), start.position() + size));
            } else {
                ByteBuffer key = start.slice(start.position(), size);
                each.outputs().replaceAll(output -> output.withInstanceKey(key));
            }
        }
        if (longer.isEmpty()) {
            give();
        } else {
            load(longer);
        }
    }

    private void give() {
        if (returned) {
            writer.shard.execute(() -> then.accept(outputs));
        } else {
            then.accept(outputs);
        }
    }
}
