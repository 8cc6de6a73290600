package io.hadron.control.pipeline;

import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.PipelinesView.Held;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys that the outputs of one request may inherit. The state has only their hashes, so
 * they come from the instances' events in the log, which are usually cached. Shard thread only.
 */
final class InstanceKeyReader {
    private final PipelineWriter writer;
    private final List<ReportedOutput> outputs;
    private final List<PayloadRef> events = new ArrayList<>();
    private final List<Wanted> wanted = new ArrayList<>();
    private int next;
    private boolean returned;

    /** The positions of an output, and of the event that has its key. */
    private record Wanted(int output, int event) {}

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
        if (task == null || task.keyHash() == InputEvent.NO_KEY) {
            return;
        }
        int before = wanted.size();
        for (int i = first; i < next; i++) {
            if (outputs.get(i).instanceKey() == null && outputs.get(i).lacksKey()) {
                wanted.add(new Wanted(i, events.size()));
            }
        }
        if (wanted.size() > before) {
            PipelineView view = Objects.requireNonNull(writer.view.pipeline(task.ref().pipeline()));
            events.add(Objects.requireNonNull(view.instance(task.ref().offset())).root());
        }
    }

    /**
     * Reads the keys. Both this method and the receiver run within a {@link PipelineWriter#change}.
     *
     * @param then gets all outputs, possibly before this method returns
     * @param lost runs if the term ends during the read, or in a receiver that runs after it
     */
    void read(Consumer<List<ReportedOutput>> then, Runnable lost) {
        if (events.isEmpty()) {
            then.accept(outputs);
            return;
        }
        Runnable load =
                () -> Outlines.load(writer.payloads, events, 0, found -> give(found, then, lost));
        long end = writer.log.committedEnd();
        if (events.stream().allMatch(event -> event.logOffset() >= 0 && event.logOffset() < end)) {
            load.run();
        } else {
            // An event has just moved within the log.
            writer.hurry();
            writer.afterCommit(() -> writer.shard.execute(load), lost);
        }
        returned = true;
    }

    private void give(
            List<Outlines.Outline> found, Consumer<List<ReportedOutput>> then, Runnable lost) {
        List<ByteBuffer> keys = found.stream().map(InstanceKeyReader::keyOf).toList();
        List<ReportedOutput> all = new ArrayList<>(outputs);
        for (Wanted each : wanted) {
            // An unread key is empty, and so does not have the instance's hash.
            ByteBuffer key = keys.isEmpty() ? ByteBuffer.allocate(0) : keys.get(each.event());
            all.set(each.output(), new ReportedOutput(all.get(each.output()).bytes(), null, key));
        }
        if (!returned) {
            then.accept(all);
            return;
        }
        writer.shard.execute(() -> {
            if (!writer.change(() -> then.accept(all))) {
                lost.run();
            }
        });
    }

    private static ByteBuffer keyOf(Outlines.Outline event) {
        byte[] key = Events.record(event.record()).copyKey();
        return key == null ? ByteBuffer.allocate(0) : ByteBuffer.wrap(key);
    }
}
