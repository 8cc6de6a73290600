package io.hadron.client.internal.pipeline;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.topic.TopicRules;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.TaskHead;
import io.hadron.proto.wire.TaskOutput;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TaskShape;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A task from its arrival to its last report. Used on a handler's thread. */
final class ReceivedTask implements StageTask {
    /** After this time in the buffer, the task may have moved, or its pipeline may be paused. */
    static final long SURE_MS = 500;

    private static final long SURE_NANOS = TimeUnit.MILLISECONDS.toNanos(SURE_MS);

    private static final int REASON_LENGTH = 200;

    private final StageSession session;
    private final StageSettings settings;
    private final TaskHead head;
    private final TaskShape shape;
    private final List<String> outputs;
    private final long timeoutMs;
    private final Message root;
    private final Map<String, Message> inputs;
    private long sinceNanos = System.nanoTime();
    private volatile boolean ended;

    ReceivedTask(
            StageSession session,
            TaskHead head,
            TaskShape shape,
            Message root,
            Map<String, Message> inputs) {
        this.session = session;
        this.settings = session.worker.settings();
        this.head = head;
        this.shape = shape;
        this.outputs = shape.getOutputsList();
        this.timeoutMs = shape.getTimeoutMs();
        this.root = root;
        this.inputs = inputs;
    }

    @Override
    public String pipeline() {
        return session.pipeline.getName();
    }

    @Override
    public String stage() {
        return settings.stage();
    }

    @Override
    public String instance() {
        return session.partition
                + "/"
                + head.getOffset()
                + (head.getRun() > 1 ? "#" + head.getRun() : "");
    }

    @Override
    public int attempt() {
        return head.getAttempt();
    }

    /** Holds the pipeline's id, because a stream that is created again has the same offsets. */
    @Override
    public String idempotencyKey() {
        long id = head.getKeyId() != 0 ? head.getKeyId() : session.pipeline.getId();
        return pipeline() + "@" + id + "/" + instance() + "/" + stage();
    }

    @Override
    public Message root() {
        return root;
    }

    @Override
    public Map<String, Message> inputs() {
        return inputs;
    }

    @Override
    public List<String> outputs() {
        return outputs;
    }

    @Override
    public Duration timeout() {
        return Duration.ofMillis(timeoutMs);
    }

    @Override
    public void extend(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time is negative: " + time);
        }
        settings.lane().refuseOnClientThread("extend(time)");
        HadronException refusal =
                ask(
                        report(TaskReportKind.TASK_EXTEND)
                                .setDelayMs(TimeUnit.MILLISECONDS.convert(time)));
        if (refusal != null) {
            throw Failures.of(ErrorCode.STALE_DELIVERY, refusal.fault().message());
        }
    }

    /** Returns this task without the records that its reports do not need. */
    ReceivedTask withoutContents() {
        return new ReceivedTask(session, head, shape, OutputRecords.traceOf(root), Map.of());
    }

    /** Begins the attempt without waiting. The answer is null, or the refusal. */
    void takeDurably(Consumer<@Nullable HadronException> answer) {
        sinceNanos = System.nanoTime();
        send(report(TaskReportKind.TASK_TAKE_DURABLY), answer);
    }

    void askForTime(Duration time, Consumer<@Nullable HadronException> answer) {
        send(
                report(TaskReportKind.TASK_EXTEND).setDelayMs(TimeUnit.MILLISECONDS.convert(time)),
                answer);
    }

    boolean hasEnded() {
        return ended;
    }

    /** Begins the attempt. Returns false if the task is no longer with this worker. */
    boolean take() {
        boolean sure = !head.getConfirm() && System.nanoTime() - sinceNanos < SURE_NANOS;
        if (session.isEnded() || (!sure && ask(report(TaskReportKind.TASK_TAKE_DURABLY)) != null)) {
            return false;
        }
        if (sure) {
            send(report(TaskReportKind.TASK_TAKE), refusal -> {});
        }
        sinceNanos = System.nanoTime();
        return true;
    }

    void giveBack() {
        send(report(TaskReportKind.TASK_RETURN), refusal -> {});
    }

    void end(StageOutcome outcome) {
        end(outcome, this::answered);
    }

    /**
     * @param answer receives null when the outcome is committed, or its refusal
     */
    void end(StageOutcome outcome, Consumer<@Nullable HadronException> answer) {
        if (outcome instanceof StageOutcome.Done done) {
            complete(done, answer);
        } else if (outcome instanceof StageOutcome.RetryLater retry) {
            TaskReport.Builder report = last(TaskReportKind.TASK_RETRY, retry.reason());
            if (retry.delay() != null) {
                report.setDelayMs(TimeUnit.MILLISECONDS.convert(retry.delay()));
            }
            send(report, answer);
        } else {
            send(
                    last(TaskReportKind.TASK_REJECT, ((StageOutcome.Reject) outcome).reason()),
                    answer);
        }
    }

    private void complete(StageOutcome.Done done, Consumer<@Nullable HadronException> answer) {
        List<ByteBuffer> payload = new ArrayList<>(outputs.size());
        List<TaskOutput> heads = new ArrayList<>(outputs.size());
        long bytes = 0;
        try {
            if (done.outputs().size() != outputs.size()
                    || !done.outputs().keySet().containsAll(outputs)) {
                throw Failures.of(
                        ErrorCode.OUTPUTS_MISMATCH,
                        "the stage declares the outputs "
                                + outputs
                                + ", but got "
                                + done.outputs().keySet());
            }
            for (Map.Entry<String, Event> output : done.outputs().entrySet()) {
                TaskOutput.Builder name = TaskOutput.newBuilder().setName(output.getKey());
                if (output.getValue().partition() != Event.ANY_PARTITION) {
                    name.setPartition(output.getValue().partition());
                }
                heads.add(name.build());
                payload.add(session.records.write(this, shape, output.getKey(), output.getValue()));
                bytes += payload.get(payload.size() - 1).remaining();
            }
            done.notices()
                    .forEach(notice ->
                            TopicRules.check(settings.lane(), notice.topic(), notice.event()));
            if (bytes > session.maxBytes()) {
                throw Failures.of(
                        ErrorCode.RECORD_TOO_LARGE,
                        "the outputs have "
                                + bytes
                                + " bytes together, the node's limits.maxBatch is "
                                + session.maxBytes());
            }
        } catch (RuntimeException e) {
            answer.accept(Calls.errorOf(e));
            String reason =
                    e instanceof HadronException known
                            ? known.fault().message() + " [" + known.code() + "]"
                            : e.toString();
            send(last(TaskReportKind.TASK_RETRY, reason), this::answered);
            return;
        }
        TaskReport report = last(TaskReportKind.TASK_COMPLETE, "").addAllOutputs(heads).build();
        session.report(
                new StageSession.Report(
                        this,
                        report,
                        payload,
                        !done.notices().isEmpty(),
                        refusal -> {
                            answer.accept(refusal);
                            if (refusal == null) {
                                done.notices().forEach(this::publish);
                            }
                        }));
    }

    private void publish(StageOutcome.Notice notice) {
        try {
            settings.topics().get().publish(notice.topic(), notice.event());
        } catch (HadronException e) {
            settings.reports().report("a notice of " + settings + " for " + instance(), e);
        }
    }

    private void answered(@Nullable HadronException refusal) {
        if (refusal != null) {
            settings.reports().report("the result of " + settings + " for " + instance(), refusal);
        }
    }

    private TaskReport.Builder report(TaskReportKind kind) {
        return TaskReport.newBuilder().setToken(head.getToken()).setKind(kind);
    }

    private TaskReport.Builder last(TaskReportKind kind, String reason) {
        ended = true;
        return report(kind)
                .setTookMs(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos))
                .setReason(reason.substring(0, Math.min(reason.length(), REASON_LENGTH + 1)));
    }

    private void send(TaskReport.Builder report, Consumer<@Nullable HadronException> answer) {
        session.report(new StageSession.Report(this, report.build(), List.of(), false, answer));
    }

    private @Nullable HadronException ask(TaskReport.Builder report) {
        CompletableFuture<Optional<HadronException>> answer = new CompletableFuture<>();
        send(report, refusal -> answer.complete(Optional.ofNullable(refusal)));
        return Calls.await(answer).orElse(null);
    }
}
