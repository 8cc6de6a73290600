package io.hadron.client.internal.pipeline;

import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.LeaderChannel;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.client.internal.net.SingleRecords;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.PipelineHead;
import io.hadron.proto.wire.TaskHead;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TaskRefusal;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TaskReportResponse;
import io.hadron.proto.wire.TaskShape;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One open channel of a worker. Its tasks end with it, unless they have begun and the leader
 * resumes them. Reports that are ready at the same time share a request. Runs on the event loop,
 * unless noted.
 */
final class StageSession implements LeaderChannel.Session {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int REQUEST_BYTES = 512 << 10;
    private static final int REQUEST_REPORTS = 1_024;

    /** Requests without an answer. Further reports wait, and then share a request. */
    private static final int WINDOW = 4;

    /**
     * A request that waits for outputs leaves the window after this time, so that a blocked stream
     * does not hold up later results.
     */
    private static final long OUTPUTS_MS = 100;

    private static final String NOTICES_DROPPED =
            "the stage is done, but its notices are dropped, because its outputs are not in their streams yet";

    static final String ATTEMPT_OVER =
            "its time was over, it was cancelled, or another worker has it";

    final BegunTasks begun;
    final Resumptions resumptions = new Resumptions(this);
    final StageChannels worker;
    final PipelineHead pipeline;
    final int partition;
    final OutputRecords records;

    private final Connection connection;
    private final BiConsumer<StageSession, HadronException> onEnd;
    private final Queue<Report> reports = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean flushQueued = new AtomicBoolean();
    private final CompletableFuture<Void> finished = new CompletableFuture<>();

    /** The demand that leaves with the next reports, or alone if there are none. */
    private @Nullable TaskReportRequest demand;

    private long channel;
    private int unanswered;
    private int inWindow;

    private boolean finishing;
    private volatile boolean resumes;
    private volatile @Nullable HadronException endedWith;

    /**
     * A report about a task.
     *
     * @param afterOutputs the answer must wait until the outputs are in their streams
     * @param answer receives null when the report is committed, or its refusal
     */
    record Report(
            ReceivedTask task,
            TaskReport header,
            List<ByteBuffer> outputs,
            boolean afterOutputs,
            Consumer<@Nullable HadronException> answer) {
        /** Returns this report for another token and another receiver of the answer. */
        Report with(long token, Consumer<@Nullable HadronException> receiver) {
            TaskReport named =
                    token == header.getToken()
                            ? header
                            : header.toBuilder().setToken(token).build();
            return new Report(task, named, outputs, afterOutputs, receiver);
        }

        int bytes() {
            int bytes = header.getSerializedSize();
            for (ByteBuffer output : outputs) {
                bytes += output.remaining();
            }
            return bytes;
        }
    }

    StageSession(
            StageChannels worker,
            PipelineHead pipeline,
            int partition,
            Connection connection,
            BegunTasks begun,
            BiConsumer<StageSession, HadronException> onEnd) {
        this.worker = worker;
        this.pipeline = pipeline;
        this.partition = partition;
        this.records =
                new OutputRecords(
                        worker.settings().lane(),
                        pipeline.getId(),
                        connection.welcome().getClusterId());
        this.connection = connection;
        this.begun = begun;
        this.onEnd = onEnd;
    }

    @Override
    public void channel(long id) {
        channel = id;
    }

    void resumes(boolean leaderResumes) {
        resumes = leaderResumes;
    }

    /** Returns whether begun tasks outlive this session. Any thread. */
    boolean resumes() {
        return resumes;
    }

    String cluster() {
        return connection.welcome().getClusterId();
    }

    /** Returns whether a report has failed by the end of this session, and not by its content. */
    boolean cutOff(@Nullable HadronException refusal) {
        if (refusal == null || !isEnded() || dropsOnlyNotices(refusal)) {
            return false;
        }
        return refusal.retryable()
                || refusal.outcome() == HadronException.Outcome.UNKNOWN
                || refusal.code() == ErrorCode.STALE_DELIVERY
                || refusal.code() == ErrorCode.UNKNOWN_CHANNEL
                || refusal.code() == ErrorCode.UNAUTHORIZED;
    }

    /** Returns the largest payload that the node takes. Any thread. */
    int maxBytes() {
        return connection.welcome().getMaxBatchBytes();
    }

    /** Returns the limit for a result with large outputs; 0 = the node takes none. Any thread. */
    int maxResultBytes() {
        return connection.welcome().getMaxResultBytes();
    }

    /** Any thread. */
    boolean isEnded() {
        return endedWith != null;
    }

    @Override
    public boolean admits(int frameBytes) {
        return worker.owner.admits(this, frameBytes);
    }

    @Override
    public boolean admitsLarge(int frameBytes) {
        return worker.owner.pulls() || admits(frameBytes);
    }

    @Override
    public void pushed(Frame frame) throws FrameException {
        TaskPush push = frame.header(TaskPush.parser());
        ByteBuffer payload = SingleRecords.payload(frame);
        List<ReceivedTask> tasks = new ArrayList<>(push.getTasksCount());
        for (TaskHead head : push.getTasksList()) {
            TaskShape shape = push.getShapes(head.getShape());
            if (frame.payloadBytes() == 0) {
                tasks.add(new ReceivedTask(this, head, shape, TaskContents.only(emptyRoot(head))));
                continue;
            }
            Message root =
                    SingleRecords.read(
                            SingleRecords.next(payload),
                            pipeline.getInput(),
                            partition,
                            head.getOffset(),
                            head.getKey().isEmpty() ? 0 : head.getKeyId());
            tasks.add(
                    new ReceivedTask(
                            this, head, shape, TaskContents.read(root, head, shape, payload)));
        }
        worker.owner.waiting(push.getWaiting());
        worker.owner.run(this, tasks);
    }

    /** Stands for an event that was not admitted. Reports need only its place. */
    private Message emptyRoot(TaskHead head) {
        ByteBuffer empty = SingleRecords.write(0, Event.record(null, ""), List.of());
        return SingleRecords.read(empty, pipeline.getInput(), partition, head.getOffset());
    }

    /** Queues a report. Any thread. */
    void report(Report report) {
        reports.add(report);
        if (!queueFlush()) {
            report.answer.accept(Failures.of(ErrorCode.CANCELLED, "the client is closed"));
        }
    }

    private boolean queueFlush() {
        try {
            if (flushQueued.compareAndSet(false, true)) {
                connection.loop().execute(this::flush);
            }
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private void flush() {
        flushQueued.set(false);
        while (!reports.isEmpty() && (inWindow < WINDOW || isEnded())) {
            send(nextReports());
        }
        if (demand != null) {
            tell(demand.toBuilder());
            demand = null;
        }
        if (finishing && unanswered == 0 && reports.isEmpty()) {
            finished.complete(null);
        }
    }

    private List<Report> nextReports() {
        List<Report> next = new ArrayList<>();
        long bytes = 0;
        Report report;
        while (next.size() < REQUEST_REPORTS && (report = reports.peek()) != null) {
            // The result of a quick handler implies its take.
            if (report.header.getKind() == TaskReportKind.TASK_TAKE && report.task.hasEnded()) {
                reports.remove();
                continue;
            }
            bytes += report.bytes();
            if (!next.isEmpty()
                    && (bytes > Math.min(REQUEST_BYTES, maxBytes())
                            || report.afterOutputs != next.get(0).afterOutputs)) {
                break;
            }
            next.add(reports.remove());
        }
        return next;
    }

    private void send(List<Report> batch) {
        HadronException ended = endedWith;
        if (ended != null) {
            HadronException stale =
                    Failures.of(
                            ErrorCode.STALE_DELIVERY,
                            "the task has gone back to its stage: " + ended.fault().message());
            batch.forEach(report -> report.answer.accept(stale));
            return;
        }
        if (batch.isEmpty()) {
            return;
        }
        boolean afterOutputs = batch.get(0).afterOutputs;
        TaskReportRequest.Builder request =
                TaskReportRequest.newBuilder().setChannel(channel).setAfterOutputs(afterOutputs);
        // A large request may wait for memory at the node, and a later demand would pass it.
        if (demand != null && batch.get(0).bytes() <= REQUEST_BYTES) {
            request.mergeFrom(demand);
            demand = null;
        }
        List<ByteBuffer> payload = new ArrayList<>();
        for (Report report : batch) {
            request.addReports(report.header);
            report.outputs.forEach(output -> payload.add(output.duplicate()));
        }
        unanswered++;
        inWindow++;
        AtomicBoolean counted = new AtomicBoolean(true);
        Runnable leaveWindow =
                () -> {
                    inWindow -= counted.getAndSet(false) ? 1 : 0;
                    flush();
                };
        if (afterOutputs) {
            worker.settings().lane().later(OUTPUTS_MS, leaveWindow);
        }
        connection.request(
                Method.STAGE_REPORT,
                request.build(),
                payload,
                TIMEOUT,
                new ReplyHandler() {
                    @Override
                    public void replied(Frame frame) throws FrameException {
                        HadronException[] refusals = new HadronException[batch.size()];
                        TaskReportResponse response = frame.header(TaskReportResponse.parser());
                        if (response.getOutputsLate()) {
                            Arrays.fill(refusals, noticesDropped());
                        }
                        for (TaskRefusal refusal : response.getRefusalsList()) {
                            refusals[refusal.getReport()] = Failures.of(refusal.getFailure());
                        }
                        response.getCancellingList()
                                .forEach(i -> batch.get(i).task.cancelling(true));
                        for (int i = 0; i < refusals.length; i++) {
                            batch.get(i).answer.accept(refusals[i]);
                        }
                        unanswered--;
                        leaveWindow.run();
                    }

                    @Override
                    public void failed(HadronException error) {
                        // The leader may still count these tasks as held. A new channel has none.
                        abandon(error);
                        batch.forEach(report -> report.answer.accept(error));
                        unanswered--;
                        leaveWindow.run();
                    }
                });
    }

    static HadronException noticesDropped() {
        return HadronException.of(
                Fault.of(ErrorCode.UNAVAILABLE, NOTICES_DROPPED),
                FailureCause.NOTICES_DROPPED,
                null);
    }

    /** Returns the error for a report whose answer was lost, and that cannot be sent again. */
    static HadronException unconfirmed(String why) {
        return HadronException.of(
                Fault.of(
                                ErrorCode.CONNECTION_LOST,
                                HadronException.Outcome.UNKNOWN,
                                "the answer to the report was lost, and the task is over: " + why)
                        .withAdvice("Look at the instance with: hadron pipeline show"));
    }

    /** Returns true for the only refusal that leaves a completion committed. */
    static boolean dropsOnlyNotices(HadronException refusal) {
        return refusal.why() == FailureCause.NOTICES_DROPPED;
    }

    void drain() {
        demand = null;
        tell(TaskReportRequest.newBuilder().setDrain(true));
    }

    void demand(int tasks, int takeId, boolean takeDue) {
        demand =
                TaskReportRequest.newBuilder()
                        .setDemand(tasks)
                        .setTakeId(takeId)
                        .setTakeDue(takeDue)
                        .build();
        queueFlush();
    }

    /** Sends a request without reports. */
    CompletableFuture<TaskReportResponse> tell(TaskReportRequest.Builder request) {
        HadronException ended = endedWith;
        return ended != null
                ? CompletableFuture.failedFuture(ended)
                : Calls.send(
                        connection,
                        Method.STAGE_REPORT,
                        request.setChannel(channel).build(),
                        TaskReportResponse.parser(),
                        TIMEOUT);
    }

    CompletableFuture<Void> finish() {
        finishing = true;
        flush();
        return finished;
    }

    /** Ends the session from this side. */
    @Override
    public void abandon(HadronException why) {
        if (!isEnded()) {
            connection.closeChannel(channel, TIMEOUT, () -> {});
            ended(why);
        }
    }

    @Override
    public void ended(HadronException why) {
        if (!isEnded()) {
            endedWith = why;
            flush();
            worker.owner.ended(this);
            onEnd.accept(this, why);
        }
    }
}
