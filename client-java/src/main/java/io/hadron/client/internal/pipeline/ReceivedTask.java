package io.hadron.client.internal.pipeline;

import io.hadron.client.HadronException;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.topic.TopicRules;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.TaskHead;
import io.hadron.proto.wire.TaskName;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TaskShape;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A task from its arrival to its last report. Used on a handler's thread. */
final class ReceivedTask extends DescribedTask {
    /** After this time in the buffer, the task may have moved, or its pipeline may be paused. */
    static final long SURE_MS = 500;

    private static final long SURE_NANOS = TimeUnit.MILLISECONDS.toNanos(SURE_MS);

    /** A silent leader holds a handler's extension up for this time. */
    private static final long EXTEND_SECONDS = 10;

    private static final long LONGEST_MS = TimeUnit.DAYS.toMillis(7);

    private static final int REASON_LENGTH = 200;

    private long sinceNanos = System.nanoTime();
    private volatile boolean taken;
    private volatile boolean ended;
    private volatile boolean ahead;
    private volatile boolean cancelling;
    private final AtomicLong deadlineMs = new AtomicLong();

    /** Null until the task begins, and with a leader that resumes no tasks. */
    private volatile @Nullable TaskLink link;

    ReceivedTask(StageSession session, TaskHead head, TaskShape shape, TaskContents contents) {
        super(session, head, shape, contents);
        this.cancelling = head.getCancelling();
        startTime(shape.getTimeoutMs());
    }

    @Override
    public boolean cancelling() {
        return cancelling;
    }

    void cancelling(boolean now) {
        cancelling = now;
    }

    @Override
    public Instant deadline() {
        return Instant.ofEpochMilli(deadlineMs.get());
    }

    /** Sets the deadline to this time from now. */
    void startTime(long leftMs) {
        deadlineMs.set(settings.lane().clock().millis() + leftMs);
    }

    /** Sets the start of an attempt that another process has begun, for its duration. */
    void begunAt(long timeMs) {
        long agoMs = Math.max(0, settings.lane().clock().millis() - timeMs);
        sinceNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(agoMs);
    }

    Duration timeLeft() {
        return Duration.ofMillis(Math.max(0, deadlineMs.get() - settings.lane().clock().millis()));
    }

    @Override
    public void extend(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time is negative: " + time);
        }
        settings.lane().refuseOnClientThread("extend(time)");
        CompletableFuture<Optional<HadronException>> answer = new CompletableFuture<>();
        askForTime(time, refusal -> answer.complete(Optional.ofNullable(refusal)));
        if (link != null) {
            answer.completeOnTimeout(Optional.empty(), EXTEND_SECONDS, TimeUnit.SECONDS);
        }
        HadronException refusal = Calls.await(answer).orElse(null);
        if (refusal != null) {
            throw Failures.of(ErrorCode.STALE_DELIVERY, refusal.fault().message());
        }
    }

    /** Returns this task without the records that its reports do not need. */
    ReceivedTask withoutContents() {
        return new ReceivedTask(
                session, head, shape, TaskContents.only(OutputRecords.traceOf(root())));
    }

    /** Returns this running task, with reports that stay on its session and fail with it. */
    ReceivedTask withoutLink() {
        ReceivedTask task = new ReceivedTask(session, head, shape, contents);
        task.deadlineMs.set(deadlineMs.get());
        return task;
    }

    TaskName.Builder name() {
        TaskName.Builder name =
                TaskName.newBuilder()
                        .setKeyHash(idempotencyKey().hashCode())
                        .setRound(head.getRound())
                        .setOffset(head.getOffset())
                        .setRun(head.getRun())
                        .setAttempt(attempt());
        return hasItem() ? name.setItem(index()) : name;
    }

    /** Implements {@link TaskClaim#handOver}, for a task {@link #withoutContents}. */
    @Nullable TaskTicket handOver() {
        TaskLink begun = link;
        if (begun != null) {
            onLoop(begun::handOver, refusal -> {});
        } else if (!ahead) {
            return null;
        }
        return new TaskTicket(
                new TaskTicket.Stage(pipeline(), stage(), settings.name()),
                new TaskTicket.Place(
                        session.cluster(), session.pipeline.getId(), session.partition),
                name().build(),
                settings.lane().clock().millis(),
                idempotencyKey(),
                root().headers());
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
        begin();
        send(
                report(TaskReportKind.TASK_TAKE_DURABLY),
                refusal -> {
                    taken = refusal == null;
                    answer.accept(refusal);
                });
    }

    /** Begins an attempt whose take the leader has committed by itself. */
    void takenAhead() {
        ahead = true;
        taken = true;
    }

    boolean isAhead() {
        return ahead;
    }

    /** Tells the leader that a task which it has taken ahead runs. */
    void confirm(Consumer<@Nullable HadronException> answer) {
        send(report(TaskReportKind.TASK_TAKE), answer);
    }

    /** From here on the leader may count the task as taken, so it must hear of its end. */
    private void begin() {
        startTime(shape.getTimeoutMs());
        if (session.resumes() && !session.isEnded()) {
            TaskLink begun = new TaskLink(this, session, head.getToken());
            link = begun;
            onLoop(begun::begin, refusal -> {});
        }
    }

    void askForTime(Duration time, Consumer<@Nullable HadronException> answer) {
        long moreMs = Math.min(TimeUnit.MILLISECONDS.convert(time), LONGEST_MS);
        long wanted = settings.lane().clock().millis() + moreMs;
        long before = deadlineMs.getAndAccumulate(wanted, Math::max);
        send(
                report(TaskReportKind.TASK_EXTEND).setDelayMs(moreMs),
                refusal -> {
                    if (refusal != null) {
                        deadlineMs.compareAndSet(wanted, before);
                    }
                    answer.accept(refusal);
                });
    }

    /** Returns whether a handler has the task, or is about to get it. */
    boolean isTaken() {
        return taken;
    }

    boolean hasEnded() {
        return ended;
    }

    /** Begins the attempt. Returns false if the task is no longer with this worker. */
    boolean take() {
        boolean sure = !head.getConfirm() && System.nanoTime() - sinceNanos < SURE_NANOS;
        begin();
        if (session.isEnded() || (!sure && ask(report(TaskReportKind.TASK_TAKE_DURABLY)) != null)) {
            return false;
        }
        taken = true;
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
            TaskReport.Builder report =
                    last(TaskReportKind.TASK_RETRY, retry.reason())
                            .setLater(retry.isLater())
                            .setUnusable(retry.isUnusable());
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
        Completion completion =
                new Completion(
                                this,
                                shape,
                                session.records.withKey(head.getKey()),
                                session.maxBytes())
                        .withLargeOutputs(session.maxResultBytes())
                        .leavingOthersToLeader(shape.getDropsOutputs());
        try {
            completion.write(done);
            done.notices()
                    .forEach(notice ->
                            TopicRules.check(settings.lane(), notice.topic(), notice.event()));
        } catch (RuntimeException | OutOfMemoryError e) {
            String reason =
                    e instanceof HadronException known
                            ? known.fault().message() + " [" + known.code() + "]"
                            : e.toString();
            // A stale task without a link may have moved, and its caller resumes it.
            boolean resumed = link == null && session.resumes();
            // The caller hears the cause once the stage is parked, since it may try again at once.
            send(
                    last(TaskReportKind.TASK_RETRY, reason).setUnusable(true),
                    refusal ->
                            answer.accept(
                                    refusal != null
                                                    && (resumed
                                                            || refusal.code()
                                                                    != ErrorCode.STALE_DELIVERY)
                                            ? refusal
                                            : Calls.errorOf(e)));
            return;
        }
        TaskReport report =
                last(TaskReportKind.TASK_COMPLETE, "")
                        .addAllOutputs(completion.heads())
                        .addAllLists(done.lists().keySet())
                        .build();
        route(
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
        route(new StageSession.Report(this, report.build(), List.of(), false, answer));
    }

    private void route(StageSession.Report report) {
        TaskLink begun = link;
        TaskReportKind kind = report.header().getKind();
        if (begun == null
                || kind == TaskReportKind.TASK_TAKE
                || kind == TaskReportKind.TASK_TAKE_DURABLY) {
            session.report(report);
        } else if (kind == TaskReportKind.TASK_EXTEND) {
            onLoop(() -> begun.extend(report), report.answer());
        } else {
            onLoop(() -> begun.end(report), report.answer());
        }
    }

    private void onLoop(Runnable action, Consumer<@Nullable HadronException> answer) {
        try {
            settings.lane().loop().execute(action);
        } catch (RejectedExecutionException e) {
            answer.accept(Failures.of(ErrorCode.CANCELLED, "the client is closed"));
        }
    }

    private @Nullable HadronException ask(TaskReport.Builder report) {
        CompletableFuture<Optional<HadronException>> answer = new CompletableFuture<>();
        send(report, refusal -> answer.complete(Optional.ofNullable(refusal)));
        return Calls.await(answer).orElse(null);
    }
}
