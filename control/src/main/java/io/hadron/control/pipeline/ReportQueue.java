package io.hadron.control.pipeline;

import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.proto.wire.TaskReportRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Passes on the requests of one worker in their order, although one may wait for the keys that its
 * outputs inherit. So a worker causes one read at a time. Shard thread only.
 */
final class ReportQueue {
    private final PipelineWriter writer;
    private final ConnectedWorker worker;

    /** The first request waits for its keys, and the others for the first. */
    private final Deque<Request> waiting = new ArrayDeque<>(0);

    private long waitingBytes;

    private record Request(
            TaskReportRequest header,
            List<ReportedOutput> outputs,
            long bytes,
            Consumer<List<ReportedOutput>> take) {}

    ReportQueue(PipelineWriter writer, ConnectedWorker worker) {
        this.writer = writer;
        this.worker = worker;
    }

    /**
     * Adds a request, unless too much waits already. One with a large output has its keys, and
     * passes the others, because its lease must not wait.
     *
     * @param take runs once if the request is added, also if the term ends first
     */
    boolean offer(
            TaskReportRequest header,
            List<ReportedOutput> outputs,
            Consumer<List<ReportedOutput>> take) {
        long bytes = 0;
        boolean large = false;
        for (ReportedOutput output : outputs) {
            bytes += output.bytes().remaining();
            large |= output.isLarge();
        }
        if (large || (waiting.isEmpty() && outputs.isEmpty())) {
            take.accept(outputs);
            return true;
        }
        if (waitingBytes > PipelineLimits.WORKER_BYTES) {
            return false;
        }
        bytes += waiting.isEmpty() ? 0 : header.getSerializedSize();
        waitingBytes += bytes;
        waiting.add(new Request(header, outputs, bytes, take));
        if (waiting.size() == 1) {
            readFirst();
        }
        return true;
    }

    private void readFirst() {
        Request first = waiting.element();
        readKeys(
                first.header(),
                first.outputs(),
                all -> {
                    first.take().accept(all);
                    waitingBytes -= waiting.remove().bytes();
                    if (!waiting.isEmpty()) {
                        writer.shard.execute(this::readFirst);
                    }
                });
    }

    /** See {@link InstanceKeyReader}. */
    void readKeys(
            TaskReportRequest header,
            List<ReportedOutput> outputs,
            Consumer<List<ReportedOutput>> then) {
        new InstanceKeyReader(writer, outputs, then)
                .read(header.getReportsList(), report -> worker.task(report.getToken()));
    }
}
