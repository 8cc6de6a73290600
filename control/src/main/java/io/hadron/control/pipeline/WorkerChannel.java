package io.hadron.control.pipeline;

import io.hadron.control.session.Feed;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.StageOpened;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TaskReportRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The channel of one worker on one partition. Sends its tasks as fast as the socket takes them.
 * Shard thread only.
 */
public final class WorkerChannel {
    private static final long SOCKET_BYTES = 1 << 20;
    private static final long CONGESTED_BYTES = 8 << 20;
    private static final long PUSH_BYTES = 256 << 10;
    private static final long RETRY_MS = 100;

    /** A huge task fails after a minute without direct memory. */
    private static final int MEMORY_TRIES = 600;

    private static final long SOCKET_CHECK_MS = 100;

    /** After this time, a worker that does not read stops only its own large tasks. */
    private static final long LONGEST_LEASE_MS = 5_000;

    final ConnectedWorker worker;
    final boolean knowsLists;
    final Feed<StageOpened, TaskPush> feed;
    final ReportQueue reports;

    private final PipelineWriter writer;
    private final Deque<AssignedTask> outgoing = new ArrayDeque<>();

    /** Huge tasks wait for memory here, one after another, so that small ones pass them. */
    private final Deque<AssignedTask> huge = new ArrayDeque<>();

    private final Runnable wake;
    private int starved;
    private boolean busy;
    private boolean closed;

    /** The lease of the large task that waits in the socket. */
    private LargePayloads.@Nullable Lease onSocket;

    WorkerChannel(
            ConnectedWorker worker,
            Feed<StageOpened, TaskPush> feed,
            PipelineWriter writer,
            boolean knowsLists) {
        this.knowsLists = knowsLists;
        this.worker = worker;
        this.feed = feed;
        this.writer = writer;
        this.reports = new ReportQueue(writer, worker);
        this.wake = () -> writer.shard.execute(() -> writer.later(1, this::goOn));
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
        outgoing.clear();
    }

    /**
     * Reads the keys that large outputs inherit. Their report cannot wait for that, because it must
     * be logged within its lease.
     *
     * @param then runs once, also if the term ends first
     */
    public void readKeys(
            TaskReportRequest request,
            List<ReportedOutput> outputs,
            Consumer<List<ReportedOutput>> then) {
        reports.readKeys(request, outputs, then);
    }

    /**
     * Takes reports with large outputs when the node has memory to log them.
     *
     * @param report runs once, also if the term ends first
     * @param done runs afterwards, when the bytes of the outputs are no longer needed
     */
    public void reportLarge(long bytes, Runnable report, Runnable done) {
        Runnable late =
                () -> {
                    report.run();
                    done.run();
                };
        if (closed || writer.isEnded()) {
            late.run();
            return;
        }
        writer.large
                .toWrite(
                        bytes,
                        lease -> {
                            report.run();
                            boolean _ =
                                    writer.change(() -> {
                                        writer.appendAll();
                                        writer.afterWritten(lease::close);
                                    });
                            done.run();
                        })
                .onLoss(late);
    }

    /** Queues a task whose inputs are committed. */
    void add(AssignedTask task) {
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
            List<AssignedTask> tasks = new ArrayList<>();
            List<PayloadRef> blobs = new ArrayList<>();
            for (long bytes = 0; bytes < most && !outgoing.isEmpty(); ) {
                AssignedTask task = outgoing.remove();
                if (worker.task(task.token()) == null) {
                    writer.step(new PipelineInput.GiveBack(worker, task.token()));
                    writer.queueFlush();
                    continue;
                }
                if (size(task) > PipelineLimits.USUAL_TASK_BYTES) {
                    addHuge(task);
                    continue;
                }
                tasks.add(task);
                for (PayloadRef input : task.inputs()) {
                    blobs.add(input);
                    bytes += input.size();
                }
            }
            writer.payloads.load(blobs, loaded -> push(tasks, loaded));
        }
    }

    private static long size(AssignedTask task) {
        long bytes = 0;
        for (PayloadRef input : task.inputs()) {
            bytes += input.size();
        }
        return bytes;
    }

    private void addHuge(AssignedTask task) {
        if (size(task) > PipelineLimits.TASK_BYTES) {
            fail(
                    task,
                    "the event and the inputs have "
                            + size(task)
                            + " bytes, but a task has at most 250 MiB. Give the stage fewer dependencies and retry with --latest, or resolve it");
            writer.queueFlush();
            return;
        }
        huge.add(task);
        if (huge.size() == 1) {
            nextHuge();
        }
    }

    private void nextHuge() {
        AssignedTask task = huge.peek();
        if (task == null || closed) {
            return;
        }
        Runnable again = () -> writer.shard.execute(() -> writer.change(this::nextHuge));
        if (feed.quotaBytes(again) > 0) {
            writer.large.toSend(size(task), lease -> loadHuge(task, lease));
        }
    }

    private boolean isDue(AssignedTask task) {
        return !closed && worker.task(task.token()) != null;
    }

    /** Large inputs go to direct memory, from which the socket takes them without a copy. */
    private void loadHuge(AssignedTask task, LargePayloads.Lease lease) {
        List<PayloadRef> inputs = task.inputs();
        int[] at = new int[inputs.size() + 1];
        for (int i = 0; i < inputs.size(); i++) {
            at[i + 1] = at[i] + (inputs.get(i).isLarge() ? inputs.get(i).size() : 0);
        }
        Payload room = isDue(task) ? writer.large.allocate(at[inputs.size()]) : null;
        if (room == null) {
            lease.close();
            lackMemory(task);
            return;
        }
        starved = 0;
        writer.payloads.loadLeased(
                inputs,
                i -> room.bytes().slice(at[i], inputs.get(i).size()),
                loaded -> {
                    List<Payload> records = new ArrayList<>();
                    for (int i = 0; i < loaded.payloads().size(); i++) {
                        records.add(
                                inputs.get(i).isLarge()
                                        ? room.slice(at[i], inputs.get(i).size())
                                        : new HeapPayload(loaded.payloads().get(i)));
                    }
                    boolean _ =
                            writer.change(() -> {
                                onSocket = lease;
                                pushHuge(task, records, loaded.failure());
                                feed.onWritable(() ->
                                        writer.shard.execute(() ->
                                                writer.change(() -> checkSocket(task, lease))));
                                awaitSocket(task, lease, 0);
                            });
                    room.release();
                });
    }

    private void lackMemory(AssignedTask task) {
        if (isDue(task) && ++starved < MEMORY_TRIES) {
            writer.later(RETRY_MS, this::nextHuge);
            return;
        }
        if (isDue(task)) {
            fail(
                    task,
                    "node "
                            + writer.log.node()
                            + " has no memory to send a task of "
                            + size(task)
                            + " bytes. Raise limits.directMemory");
        } else {
            giveBack(task);
        }
        starved = 0;
        huge.remove();
        nextHuge();
    }

    private void pushHuge(AssignedTask task, List<Payload> inputs, @Nullable Failure failure) {
        if (!isDue(task)) {
            giveBack(task);
        } else if (failure != null) {
            unreadable(task, failure);
        } else {
            // Another worker may get the task while it travels, so this one must ask before it
            // begins.
            TaskPush.Builder header =
                    new TaskPushes(worker, writer).header(List.of(task)).toBuilder();
            header.getTasksBuilder(0).setConfirm(true);
            feed.push(header.build(), inputs.stream().map(Payload::retain).toList());
        }
    }

    /** A busy socket may never become writable, so it is also looked at regularly. */
    private void awaitSocket(AssignedTask task, LargePayloads.Lease lease, long waitedMs) {
        if (waitedMs >= LONGEST_LEASE_MS && lease.delaysOtherNamespaces()) {
            lease.close();
        }
        if (lease.equals(onSocket)) {
            writer.later(
                    SOCKET_CHECK_MS,
                    () -> {
                        checkSocket(task, lease);
                        awaitSocket(task, lease, waitedMs + SOCKET_CHECK_MS);
                    });
        }
    }

    private void checkSocket(AssignedTask task, LargePayloads.Lease lease) {
        if (lease.equals(onSocket) && feed.pendingBytes() <= CONGESTED_BYTES) {
            onSocket = null;
            lease.close();
            huge.remove(task);
            nextHuge();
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

    private void push(List<AssignedTask> tasks, PayloadCache.Loaded loaded) {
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
    private void unreadable(AssignedTask task, Failure failure) {
        if (failure.getCode() == ErrorCode.STORAGE_DAMAGED.number()) {
            fail(task, failure.getMessage());
        } else {
            giveBack(task);
        }
    }

    private void fail(AssignedTask task, String reason) {
        writer.step(
                new PipelineInput.Fail(
                        worker, task.token(), 0, reason, new RetryChoice.AfterBackOff()));
    }

    private void giveBack(AssignedTask task) {
        if (!closed) {
            writer.step(new PipelineInput.GiveBack(worker, task.token()));
        }
    }
}
