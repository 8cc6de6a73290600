package io.hadron.control.pipeline;

import io.hadron.control.session.Feed;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.core.pipeline.Blob;
import io.hadron.core.pipeline.PipelineInput;
import io.hadron.core.pipeline.Retry;
import io.hadron.core.pipeline.Task;
import io.hadron.core.pipeline.Worker;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.StageOpened;
import io.hadron.proto.wire.TaskPush;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The channel of one worker on one partition. Sends its tasks as fast as the socket takes them.
 * Shard thread only.
 */
public final class WorkerChannel {
    private static final long SOCKET_BYTES = 1 << 20;
    private static final long CONGESTED_BYTES = 8 << 20;
    private static final long PUSH_BYTES = 256 << 10;
    private static final long RETRY_MS = 100;

    final Worker worker;
    final boolean knowsLists;
    final Feed<StageOpened, TaskPush> feed;

    private final PipelineWriter writer;
    private final Deque<Task> outgoing = new ArrayDeque<>();
    private final Runnable wake;
    private boolean busy;
    private boolean closed;

    WorkerChannel(
            Worker worker,
            Feed<StageOpened, TaskPush> feed,
            PipelineWriter writer,
            boolean knowsLists) {
        this.knowsLists = knowsLists;
        this.worker = worker;
        this.feed = feed;
        this.writer = writer;
        this.wake = () -> writer.shard.execute(() -> writer.later(1, this::goOn));
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
        outgoing.clear();
    }

    /** Queues a task whose inputs are committed. */
    void add(Task task) {
        if (!closed) {
            outgoing.add(task);
        }
    }

    void send() {
        while (!busy && !outgoing.isEmpty()) {
            busy = true;
            if (feed.pendingBytes() >= SOCKET_BYTES) {
                feed.onWritable(wake);
                return;
            }
            // A task that waits here has cost no attempt, and an idle worker may take it over.
            long most = Math.min(PUSH_BYTES, feed.quotaBytes(wake));
            if (most == 0) {
                return;
            }
            List<Task> tasks = new ArrayList<>();
            List<Blob> blobs = new ArrayList<>();
            for (long bytes = 0; bytes < most && !outgoing.isEmpty(); ) {
                Task task = outgoing.remove();
                if (writer.view.held(worker, task.token()) == null) {
                    writer.step(new PipelineInput.GiveBack(worker, task.token()));
                    writer.queueFlush();
                    continue;
                }
                tasks.add(task);
                for (Blob input : task.inputs()) {
                    blobs.add(input);
                    bytes += input.size();
                }
            }
            writer.payloads.load(blobs, loaded -> push(tasks, loaded));
        }
    }

    private static boolean isLarge(PayloadCache.Loaded loaded) {
        return loaded.payloads().stream().mapToLong(ByteBuffer::remaining).sum()
                > PayloadCache.LARGE_BYTES;
    }

    private void goOn() {
        busy = false;
        send();
    }

    private void push(List<Task> tasks, PayloadCache.Loaded loaded) {
        Failure failure = loaded.failure();
        if (closed) {
            return;
        }
        if (failure != null) {
            writer.later(
                    RETRY_MS,
                    () -> {
                        tasks.forEach(task -> unreadable(task, failure));
                        goOn();
                    });
            return;
        }
        if (feed.pendingBytes() > CONGESTED_BYTES && (worker.pulls() || isLarge(loaded))) {
            // All partitions may have read from disk for the same connection.
            tasks.reversed().forEach(outgoing::addFirst);
            feed.onWritable(wake);
            return;
        }
        if (!tasks.isEmpty()) {
            feed.push(
                    new TaskPushes(worker, writer).header(tasks),
                    loaded.payloads().stream().<Payload>map(HeapPayload::new).toList());
        }
        busy = false;
        if (!outgoing.isEmpty()) {
            writer.queueFlush(); // after a read from disk, the loop of send() has ended
        }
    }

    /**
     * Damage counts as a failed attempt, so that the instance is parked with the reason and others
     * go on.
     */
    private void unreadable(Task task, Failure failure) {
        if (failure.getCode() == ErrorCode.STORAGE_DAMAGED.number()) {
            Retry retry = new Retry.AfterBackOff();
            writer.step(
                    new PipelineInput.Fail(worker, task.token(), 0, failure.getMessage(), retry));
        } else {
            writer.step(new PipelineInput.GiveBack(worker, task.token()));
        }
    }
}
