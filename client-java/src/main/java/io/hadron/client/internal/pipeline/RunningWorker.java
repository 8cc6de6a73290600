package io.hadron.client.internal.pipeline;

import io.hadron.client.HadronException;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageWorker;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.HandlerOwner;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.cluster.Wait;
import io.hadron.client.internal.cluster.Workers;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.PipelineHead;
import io.hadron.proto.wire.StreamInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a channel to each partition of a pipeline's input, and runs the handler for their tasks.
 * Fields without a note belong to the event loop.
 */
final class RunningWorker implements StageWorker, HandlerOwner {
    private static final long REFRESH_MS = 30_000;
    private static final long ABSENT_MS = 1_000;
    private static final long HANDLERS_SECONDS = 60;
    private static final long CLOSE_SECONDS = 10;
    private static final long WATCH_MS = 250;
    private static final long QUIET_SECONDS = 2;

    private final StageSettings settings;
    private final Lane lane;
    private final StageHandler handler;
    private final Consumer<RunningWorker> onClose;
    private final ThreadPoolExecutor handlers;
    private final ThreadLocal<Boolean> inHandler = ThreadLocal.withInitial(() -> false);
    private final Wait wait;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CompletableFuture<Void> result = ended.copy();
    private final AtomicBoolean closing = new AtomicBoolean();
    private final List<StageChannel> channels = new ArrayList<>();
    private final Set<TimedTask> running = ConcurrentHashMap.newKeySet();
    private final Runnable learn = this::learn;
    private @Nullable PipelineHead head;
    private @Nullable HadronException lastError;
    private boolean finding;
    private boolean findsSoon;
    private int withoutStage;

    RunningWorker(StageSettings settings, StageHandler handler, Consumer<RunningWorker> onClose) {
        this.settings = settings;
        this.lane = settings.lane();
        this.handler = handler;
        this.onClose = onClose;
        this.wait = new Wait(lane.notices(), "working on " + settings);
        this.handlers =
                new ThreadPoolExecutor(
                        settings.maxInFlight(),
                        settings.maxInFlight(),
                        1,
                        TimeUnit.MINUTES,
                        new LinkedBlockingQueue<>(),
                        Workers.threads("hadron-stage"));
        handlers.allowCoreThreadTimeOut(true);
    }

    StageSettings settings() {
        return settings;
    }

    /** Returns a future that completes when the first partition serves the worker. Any thread. */
    CompletableFuture<Void> start() {
        lane.loop().execute(this::refresh);
        lane.loop().execute(this::watch);
        if (!lane.options().lazy()) {
            lane.later(
                    lane.options().requestTimeout().toMillis(),
                    () ->
                            started.completeExceptionally(
                                    Objects.requireNonNullElseGet(
                                            lastError,
                                            () ->
                                                    Failures.of(
                                                            ErrorCode.TIMEOUT,
                                                            "no partition has accepted a worker for "
                                                                    + settings))));
        }
        return started;
    }

    /** Interrupts the handlers that have overrun their time, so that other tasks go on. */
    private void watch() {
        for (TimedTask task : running) {
            if (task.interruptIfLate()) {
                reportLate(
                        task,
                        "the handler has overrun its time limit and is interrupted; it counts against maxInFlight until it returns");
            } else if (task.needsReminder()) {
                reportLate(
                        task,
                        "the handler ignores its interrupt on the thread "
                                + task.threadName()
                                + "; such handlers block "
                                + running.stream().filter(TimedTask::isOver).count()
                                + " of the worker's "
                                + settings.maxInFlight()
                                + " threads; give its calls a time limit, or restart the process");
            }
        }
        if (!ended.isDone()) {
            lane.later(WATCH_MS, this::watch);
        }
    }

    private void reportLate(TimedTask task, String message) {
        settings.reports()
                .report(
                        "attempt " + task.attempt() + " at " + settings + " for " + task.instance(),
                        Failures.of(ErrorCode.STALE_DELIVERY, message));
    }

    private void refresh() {
        if (!closing.get()) {
            find();
            lane.later(REFRESH_MS, this::refresh);
        }
    }

    /** Looks the pipeline up. It may have been deleted, or created again. */
    void find() {
        if (finding || closing.get()) {
            return;
        }
        finding = true;
        PipelineCalls.find(lane, settings.pipeline())
                .whenComplete((found, failure) -> {
                    if (failure == null) {
                        finding = false;
                        follow(found);
                        return;
                    }
                    HadronException error = Calls.errorOf(failure);
                    notNow(error);
                    if (error.code() == ErrorCode.UNKNOWN_PIPELINE) {
                        closeChannels();
                        refuse(error);
                    }
                    lane.later(
                            ABSENT_MS,
                            () -> {
                                finding = false;
                                find();
                            });
                });
    }

    /**
     * Looks the pipeline up in a moment: a leader cannot tell a new pipeline from a deleted one.
     */
    void findSoon() {
        if (!findsSoon) {
            findsSoon = true;
            lane.later(
                    ABSENT_MS,
                    () -> {
                        findsSoon = false;
                        find();
                    });
        }
    }

    /**
     * Fails the start. Later, and for a lazy client, the worker waits until the pipeline or the
     * stage is there.
     */
    private void refuse(HadronException why) {
        started.completeExceptionally(why);
    }

    private void follow(PipelineHead found) {
        if (closing.get()) {
            return;
        }
        if (head != null && head.getId() != found.getId()) {
            closeChannels();
        }
        if (head == null) {
            lane.listen(StreamName.parse(found.getInput()), -1, learn);
        }
        head = found;
        grow(found, found.getPartitions());
    }

    private void learn() {
        PipelineHead known = head;
        StreamInfo input = known == null ? null : lane.known(StreamName.parse(known.getInput()));
        if (input != null && input.getPartitionsCount() > channels.size()) {
            find();
        }
    }

    private void grow(PipelineHead pipeline, int partitions) {
        while (channels.size() < partitions) {
            StageChannel channel = new StageChannel(this, pipeline, channels.size());
            channels.add(channel);
            channel.start();
        }
    }

    private void closeChannels() {
        channels.forEach(StageChannel::close);
        channels.clear();
        withoutStage = 0;
        if (head != null) {
            lane.unlisten(StreamName.parse(head.getInput()), learn);
            head = null;
        }
    }

    void opened() {
        wait.over(true);
        started.complete(null);
    }

    /** Reports an obstacle. A refusal ends the worker, since waiting does not help. */
    void notNow(HadronException error) {
        lastError = error;
        if (closing.get()) {
            return;
        }
        if (error instanceof HadronException.Unauthorized) {
            if (!started.completeExceptionally(error) || lane.options().lazy()) {
                settings.reports().report("working on " + settings, error);
            }
            result.completeExceptionally(error);
            close();
        } else {
            wait.meets(error, Wait.NO_LIMIT);
        }
    }

    /**
     * A partition has no such stage. A removed stage exists only on the partitions whose instances
     * still need it.
     */
    void lacksStage(boolean first) {
        PipelineHead known = head;
        withoutStage += first ? 1 : 0;
        if (known != null
                && withoutStage >= channels.size()
                && channels.stream().noneMatch(StageChannel::isOpen)) {
            HadronException why =
                    Failures.of(
                            ErrorCode.UNKNOWN_STAGE,
                            settings.pipeline()
                                    + " has no stage "
                                    + settings.stage()
                                    + "; it has "
                                    + String.join(", ", known.getStagesList()));
            refuse(why);
            notNow(why);
        }
    }

    /** Queues a task for a handler. */
    void run(ReceivedTask task) {
        try {
            handlers.execute(() -> handle(task));
        } catch (RejectedExecutionException e) {
            task.giveBack();
        }
    }

    private void handle(ReceivedTask task) {
        if (closing.get() || !task.take()) {
            task.giveBack();
            return;
        }
        StageOutcome outcome;
        TimedTask timed = new TimedTask(task);
        running.add(timed);
        inHandler.set(true);
        try {
            outcome = Objects.requireNonNull(handler.handle(timed), "the handler returned null");
        } catch (Throwable e) { // whatever a handler throws, its attempt must end
            settings.reports()
                    .report(
                            "attempt "
                                    + task.attempt()
                                    + " at "
                                    + settings
                                    + " for "
                                    + task.instance(),
                            e);
            outcome =
                    StageOutcome.retryLater(
                            e.getMessage() == null
                                    ? e.getClass().getName()
                                    : e.getClass().getSimpleName() + ": " + e.getMessage());
        } finally {
            timed.returned();
            running.remove(timed);
            inHandler.remove();
        }
        task.end(outcome);
    }

    @Override
    public void await() throws InterruptedException {
        await(Duration.ofNanos(Long.MAX_VALUE));
    }

    @Override
    public boolean await(Duration timeout) throws InterruptedException {
        lane.refuseOnClientThread("await()");
        return Calls.awaitEnd(result, timeout);
    }

    @Override
    public boolean isInHandler() {
        return inHandler.get();
    }

    @Override
    public void close() {
        boolean mayWait = !lane.onClientThread() && !inHandler.get();
        if (!closing.compareAndSet(false, true)) {
            if (mayWait) {
                Calls.await(ended);
            }
        } else if (mayWait) {
            Calls.despiteInterrupt(() -> shutDown(false));
        } else {
            boolean patient = inHandler.get();
            new Thread(() -> shutDown(patient), "hadron-stage-close").start();
        }
    }

    /**
     * @param patient whether running handlers keep their whole time limit, because a handler has
     *     asked for the close
     */
    private void shutDown(boolean patient) {
        try {
            lane.loop().execute(() -> channels.forEach(StageChannel::drain));
            handlers.shutdown();
            List<Runnable> waiting = new ArrayList<>();
            handlers.getQueue().drainTo(waiting);
            waiting.forEach(Runnable::run); // each gives its task back
            if (!handlers.awaitTermination(QUIET_SECONDS, TimeUnit.SECONDS)) {
                lane.notices()
                        .tell(
                                "closing the worker of "
                                        + settings
                                        + " waits for running handlers: "
                                        + running.size());
            }
            if (!handlers.awaitTermination(HANDLERS_SECONDS - QUIET_SECONDS, TimeUnit.SECONDS)) {
                while (patient && !running.stream().allMatch(TimedTask::isOver)) {
                    handlers.awaitTermination(WATCH_MS, TimeUnit.MILLISECONDS);
                }
                handlers.shutdownNow();
            }
            CompletableFuture.supplyAsync(
                            () ->
                                    CompletableFuture.allOf(
                                            channels.stream()
                                                    .map(StageChannel::finish)
                                                    .toArray(CompletableFuture<?>[]::new)),
                            lane.loop())
                    .thenCompose(all -> all)
                    .get(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            settings.reports().report("closing the worker of " + settings, e);
        } finally {
            lane.loop().execute(this::closeChannels);
            ended.complete(null);
            onClose.accept(this);
        }
    }
}
