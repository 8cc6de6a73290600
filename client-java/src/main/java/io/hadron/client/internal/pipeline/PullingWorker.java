package io.hadron.client.internal.pipeline;

import io.hadron.client.HadronException;
import io.hadron.client.ReadMemory;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.pull.Offer;
import io.hadron.client.internal.pull.PullBuffer;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Connects the channels of a stage to a puller. */
final class PullingWorker implements StageChannels.Owner, TaskPuller {
    private static final long CLOSE_SECONDS = 10;
    private static final Duration CONFIRM_TIME = Duration.ofSeconds(20);

    private final Lane lane;
    private final StageChannels channels;
    private final PullBuffer<StageTask> buffer;
    private final KeptTasks kept;
    private final BiConsumer<AutoCloseable, Boolean> register;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** The latest session of each partition. Event loop only. */
    private final Map<Integer, PulledTasks> sessions = new HashMap<>();

    private @Nullable HadronException refusal;
    private volatile int waiting;

    PullingWorker(
            StageSettings settings,
            ReadMemory memory,
            BiConsumer<AutoCloseable, Boolean> register) {
        this.lane = settings.lane();
        this.buffer = new PullBuffer<>(lane, settings.toString(), memory, PullBuffer.KEEP);
        buffer.workerIs(settings.name());
        this.register = register;
        this.kept =
                new KeptTasks(
                        lane,
                        ticket ->
                                extend(ticket, Duration.ZERO, CONFIRM_TIME)
                                        .exceptionally(failure -> null));
        this.channels = new StageChannels(settings, this);
    }

    TaskPuller start() {
        register.accept(this, true);
        try {
            Calls.await(channels.start());
        } catch (RuntimeException e) {
            close();
            throw e;
        }
        buffer.started(this::close);
        return this;
    }

    @Override
    public CompletableFuture<List<Offer<StageTask>>> pull(int max, Duration wait) {
        return buffer.pull(max, wait);
    }

    @Override
    public CompletableFuture<List<Offer<StageTask>>> pullAfter(
            Runnable verdicts, int max, Duration wait) {
        if (!isOpen()) {
            return pull(max, wait);
        }
        CompletableFuture<List<Offer<StageTask>>> pull = new CompletableFuture<>();
        // Both reach their session before it sends, since it sends in a later step of the loop.
        lane.loop()
                .execute(() -> {
                    buffer.pullAhead(max, wait, pull);
                    verdicts.run();
                });
        return pull;
    }

    @Override
    public int waiting() {
        return waiting;
    }

    @Override
    public void waiting(int tasks) {
        waiting = tasks;
    }

    @Override
    public boolean isOpen() {
        return buffer.isOpen();
    }

    @Override
    public CompletableFuture<Settled> settle(
            TaskTicket ticket, StageOutcome outcome, Duration patience) {
        return new TicketCall(
                        lane,
                        ticket,
                        () -> sessionOf(ticket),
                        outcome,
                        (task, answer) -> task.end(outcome, answer))
                .start(kept.take(ticket), patience)
                .whenComplete((answer, failure) -> buffer.settled(ticket.idempotencyKey()))
                .thenApply(answer -> new Settled(answer.task() == null, answer.noticesDropped()));
    }

    @Override
    public CompletableFuture<Extended> extend(TaskTicket ticket, Duration time, Duration patience) {
        buffer.extended(ticket.idempotencyKey(), time);
        return new TicketCall(
                        lane,
                        ticket,
                        () -> sessionOf(ticket),
                        null,
                        (task, answer) -> task.askForTime(time, answer))
                .start(kept.take(ticket), patience)
                .thenApply(answer -> {
                    ReceivedTask task = Objects.requireNonNull(answer.task());
                    kept.keep(ticket, task, true);
                    return new Extended(task.deadline(), task.cancelling());
                });
    }

    private @Nullable StageSession sessionOf(TaskTicket ticket) {
        if (closed.isDone()) {
            throw Objects.requireNonNullElseGet(
                    refusal,
                    () ->
                            Failures.of(
                                    ErrorCode.UNAVAILABLE,
                                    HadronException.Outcome.DEFINITE,
                                    "the worker is closed"));
        }
        return channels.sessionOf(ticket.place());
    }

    @Override
    public boolean pulls() {
        return true;
    }

    @Override
    public void opened(StageSession session, boolean nodePulls) {
        if (!session.isEnded()) {
            PulledTasks tasks = new PulledTasks(session, buffer, kept, nodePulls);
            sessions.put(session.partition, tasks);
            buffer.opened(tasks);
        }
    }

    @Override
    public boolean admits(StageSession from, int frameBytes) {
        return Objects.requireNonNull(sessions.get(from.partition)).admits(frameBytes);
    }

    @Override
    public void run(StageSession from, List<ReceivedTask> tasks) {
        Objects.requireNonNull(sessions.get(from.partition)).pushed(tasks);
    }

    @Override
    public void forbidden(HadronException why) {
        refused(why);
    }

    @Override
    public void refused(HadronException why) {
        refusal = why;
        buffer.end(why);
        close();
    }

    @Override
    public void close() {
        if (closing.compareAndSet(false, true)) {
            buffer.end(null);
            kept.confirmAll();
            channels.drain();
            channels.finish()
                    .completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS)
                    .whenComplete((done, failure) -> {
                        channels.close();
                        register.accept(this, false);
                        closed.complete(null);
                    });
        }
        if (!lane.onClientThread()) {
            Calls.await(closed);
        }
    }
}
