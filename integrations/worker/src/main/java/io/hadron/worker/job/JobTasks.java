package io.hadron.worker.job;

import io.hadron.client.HadronException;
import io.hadron.core.model.Owned;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.job.JobStreams;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.JobEnd;
import io.hadron.operations.work.StoredResult;
import io.hadron.operations.work.Task;
import io.hadron.operations.work.TaskResult;
import io.hadron.plugin.Factory;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.FileStore;
import io.hadron.plugin.JobCode;
import io.hadron.plugin.JobFactory;
import io.hadron.plugin.Source;
import io.hadron.plugin.SourceFactory;
import io.hadron.plugin.Split;
import io.hadron.worker.context.Scope;
import io.hadron.worker.file.FileSource;
import io.hadron.worker.plan.FirstPlan;
import io.hadron.worker.turn.Lazy;
import io.hadron.worker.turn.TaskHandler;
import io.hadron.worker.turn.Turn;
import java.io.InputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** Runs the tasks of one job that has not ended. */
public final class JobTasks implements TaskHandler {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration OUTAGE_PAUSE = Duration.ofSeconds(1);

    private final Scope scope;
    private final Document job;
    private final JobStreams streams;
    private final Lazy<Source> source;
    private final Lazy<JobCode> code;
    private final JobPlanner planner;
    private final ResultStore store;
    private final EndWatch watch;

    private JobTasks(Scope scope, JobStreams streams, Callable<Source> opener, JobFactory factory) {
        this.scope = scope;
        this.streams = streams;
        job = streams.job();
        source = new Lazy<>(opener);
        code =
                new Lazy<>(() ->
                        factory.open(scope.context(job.spec().settings(), TaskCall::finishJob)));
        planner = new JobPlanner(scope, streams, source, code);
        store = new ResultStore(streams);
        watch = new EndWatch(streams);
    }

    /**
     * Looks up the factories only for a job that has not ended, since that may download a plugin.
     */
    public static TaskHandler open(Scope scope, Supplier<Factory> source, Supplier<Factory> code) {
        JobStreams streams = new JobStreams(scope.client(), scope.document(), READ_TIMEOUT);
        JobEnd end = streams.marks().end();
        if (end != null) {
            return EndedJob.keepOrDelete(streams, end);
        }
        FirstPlan.publish(scope.client(), scope.document());
        return new JobTasks(
                scope, streams, opener(scope, streams, source), (JobFactory) code.get());
    }

    private static Callable<Source> opener(
            Scope scope, JobStreams streams, Supplier<Factory> lookup) {
        Document job = scope.document();
        if (StreamSource.NAME.equals(job.spec().get("source"))) {
            return () -> new StreamSource(streams, scope.activity());
        }
        Factory factory = lookup.get();
        return () -> {
            if (factory instanceof SourceFactory source) {
                return source.open(scope.context());
            }
            throw new Fatal(
                    "A listener cannot feed a job. Read it into a stream with a Connector, and use source: stream.");
        };
    }

    @Override
    public void run(Turn turn) throws Exception {
        if (job.spec().lock() != null) {
            watch.refresh(); // the next job may already have the lock
        }
        watch.whileOpen(() -> {
            switch (turn.task().kind()) {
                case JobPlanner.PLAN -> planner.run(turn);
                case Inputs.RELEASE -> Inputs.of(turn.task()).release(turn);
                case TaskResult.KIND -> map(turn, Inputs.of(turn.task()));
                case JobPlanner.COLLECT -> collect(turn);
                default ->
                        throw new IllegalStateException(
                                "This worker knows no task of the kind "
                                        + turn.task().kind()
                                        + ". Upgrade it.");
            }
        });
    }

    private void map(Turn turn, Inputs input) throws Exception {
        Split split = input.splits().getFirst();
        TaskCall call = new TaskCall(turn);
        byte[] result;
        try (InputStream in = source.get().open(split)) {
            result =
                    call.run(
                            code.get(),
                            source.get() instanceof FileSource
                                    ? FileSource.pathOf(split)
                                    : split.id(),
                            in);
        } catch (FileStore.Changed e) {
            throw new Fatal(e.getMessage() + ". Leave the input unchanged while a job runs.", e);
        }
        watch.requireOpen();
        turn.alive();
        turn.publish(
                job.owned(Owned.RESULTS),
                new TaskResult(input.first(), split.id(), scope.worker(), store.ofTask(result))
                        .event());
        byte[] jobResult = call.jobResult();
        if (jobResult != null) {
            finish(turn, jobResult);
        }
    }

    private void collect(Turn turn) throws Exception {
        try (CollectedResults results =
                new CollectedResults(streams, JobPlanner.Position.of(turn.task()).total())) {
            finish(turn, Objects.requireNonNullElse(code.get().collect(results), new byte[0]));
        }
    }

    private void finish(Turn turn, byte[] result) {
        turn.alive();
        StoredResult stored = store.inChunks(result);
        end(turn, JobEnd.done(streams.nowMs(), stored));
    }

    private void end(Turn turn, JobEnd end) {
        turn.publishOnce(job.owned(Owned.SEEN), end.event());
        turn.afterCommit(watch::end);
    }

    @Override
    public void failed(Turn turn, Throwable cause) {
        Task task = turn.task();
        int attempts = task.failures() + 1;
        if (watch.hasEnded() || cause instanceof Turn.Duplicate) {
            watch.end();
        } else if (isOutage(cause)) {
            turn.schedule(task, OUTAGE_PAUSE);
        } else if (cause instanceof Fatal || attempts >= job.spec().attempts()) {
            String step =
                    task.kind().equals(TaskResult.KIND)
                            ? "Task " + scope.scrub(task.id())
                            : "Step " + task.kind();
            String count = attempts == 1 ? "" : " " + attempts + " times";
            String advice =
                    cause instanceof OutOfMemoryError
                            ? ". Give the workers more memory with HADRON_HEAP, or lower parallel."
                            : "";
            end(
                    turn,
                    JobEnd.failed(
                            streams.nowMs(),
                            step + " failed" + count + ": " + scope.describe(cause) + advice));
        } else {
            turn.retry(task, cause);
        }
    }

    /** An outage of the cluster is no fault of the task, and costs no attempt. */
    private static boolean isOutage(Throwable cause) {
        return switch (cause) {
            case HadronException remote ->
                    remote.retryable() || FailureKind.of(remote) == FailureKind.UNAVAILABLE;
            case OperationFailure own -> own.kind() == FailureKind.UNAVAILABLE;
            default -> false;
        };
    }

    /** The next opening finds the end, and rests until the job expires. */
    @Override
    public Duration rest() {
        return watch.hasEndedAndIsIdle() ? Duration.ofMillis(1) : Duration.ZERO;
    }

    @Override
    public void close() {
        try (source;
                code) {
            watch.close();
        }
    }
}
