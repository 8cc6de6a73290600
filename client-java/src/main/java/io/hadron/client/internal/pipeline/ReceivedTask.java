package io.hadron.client.internal.pipeline;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.topic.TopicRules;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.OutputTarget;
import io.hadron.proto.wire.TaskHead;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TaskShape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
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
    private final TaskContents contents;
    private long sinceNanos = System.nanoTime();
    private volatile boolean ended;

    ReceivedTask(StageSession session, TaskHead head, TaskShape shape, TaskContents contents) {
        this.session = session;
        this.settings = session.worker.settings();
        this.head = head;
        this.shape = shape;
        this.outputs = shape.getOutputsList();
        this.timeoutMs = shape.getTimeoutMs();
        this.contents = contents;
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
        return pipeline()
                + "@"
                + id
                + "/"
                + instance()
                + "/"
                + stage()
                + (hasItem() ? "/" + index() : "");
    }

    @Override
    public Message root() {
        return contents.root();
    }

    @Override
    public Map<String, Message> inputs() {
        return contents.inputs();
    }

    @Override
    public Map<String, List<Message>> inputLists() {
        return contents.lists();
    }

    @Override
    public List<String> dependencies() {
        return shape.getInputsList();
    }

    @Override
    public Message item() {
        Message item = contents.item();
        return item == null ? StageTask.super.item() : item;
    }

    @Override
    public int index() {
        return shape.getEach().isEmpty() ? -1 : head.getIndex();
    }

    @Override
    public Optional<Cause> cause() {
        return head.hasCause()
                ? Optional.of(new Cause(head.getCause().getStage(), head.getCause().getReason()))
                : Optional.empty();
    }

    @Override
    public List<Output> declaredOutputs() {
        List<Output> declared = new ArrayList<>(outputs.size());
        for (int i = 0; i < outputs.size(); i++) {
            OutputTarget target = OutputRecords.target(shape, i);
            declared.add(new Output(outputs.get(i), target.getOptional(), target.getMany()));
        }
        return Collections.unmodifiableList(declared);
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
        return new ReceivedTask(
                session, head, shape, TaskContents.only(OutputRecords.traceOf(root())));
    }

    long bytes() {
        return contents.bytes();
    }

    /** Names the instance and the item of a task, for messages. */
    static String subject(StageTask task) {
        return task.instance() + (task.hasItem() ? ", item " + task.index() : "");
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
        giveBack(() -> {});
    }

    void giveBack(Runnable onAnswer) {
        send(report(TaskReportKind.TASK_RETURN), refusal -> onAnswer.run());
    }

    /** Reports the outcome. A refusal goes to the worker's listener. */
    void finish(StageOutcome outcome, Runnable onAnswer) {
        end(
                outcome,
                refusal -> {
                    onAnswer.run();
                    answered(refusal);
                });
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
        Completion completion = new Completion(this, shape, session.records, session.maxBytes());
        try {
            completion.write(done);
            done.notices()
                    .forEach(notice ->
                            TopicRules.check(settings.lane(), notice.topic(), notice.event()));
        } catch (RuntimeException | OutOfMemoryError e) {
            answer.accept(Calls.errorOf(e));
            String reason =
                    e instanceof HadronException known
                            ? known.fault().message() + " [" + known.code() + "]"
                            : e.toString();
            send(last(TaskReportKind.TASK_RETRY, reason), this::answered);
            return;
        }
        TaskReport report =
                last(TaskReportKind.TASK_COMPLETE, "")
                        .addAllOutputs(completion.heads())
                        .addAllLists(done.lists().keySet())
                        .build();
        session.report(
                new StageSession.Report(
                        this,
                        report,
                        completion.payload(),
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
            settings.reports().report("a notice of " + settings + " for " + subject(this), e);
        }
    }

    private void answered(@Nullable HadronException refusal) {
        if (refusal != null) {
            settings.reports()
                    .report("the result of " + settings + " for " + subject(this), refusal);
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
