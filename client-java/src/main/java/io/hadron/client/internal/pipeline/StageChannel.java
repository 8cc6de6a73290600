package io.hadron.client.internal.pipeline;

import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.LeaderChannel;
import io.hadron.client.internal.cluster.Route;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.PipelineHead;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.proto.wire.StageOpened;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a worker's channel to one partition open: finds the leader, and opens a new session when
 * one ends. Runs on the event loop.
 */
final class StageChannel extends LeaderChannel<StageSession> {
    private static final long ABSENT_MS = 1_000;

    private final StageChannels worker;
    private final PipelineHead pipeline;
    private final int partition;
    private final BegunTasks begun = new BegunTasks();
    private boolean open;
    private boolean lackedStage;
    private @Nullable HadronException noStage;
    private boolean draining;

    StageChannel(StageChannels worker, PipelineHead pipeline, int partition) {
        super(worker.settings().lane(), StreamName.parse(pipeline.getInput()), partition);
        this.worker = worker;
        this.pipeline = pipeline;
        this.partition = partition;
    }

    void start() {
        leader.seek();
    }

    /** Returns null while the leader is not reached. Throws while the partition lacks the stage. */
    @Nullable StageSession openSession() {
        if (noStage != null) {
            throw noStage;
        }
        return begun.session();
    }

    boolean isOpen() {
        return open;
    }

    @Override
    public boolean needsLeader() {
        return !closed && session == null && !(draining && begun.isEmpty());
    }

    @Override
    public void found(Route route) {
        if (!needsLeader()) {
            return;
        }
        StageSettings settings = worker.settings();
        StageOpenRequest.Builder request =
                StageOpenRequest.newBuilder()
                        .setAt(PipelineCalls.at(pipeline, route.group()))
                        .setStage(settings.stage())
                        .setWorker(settings.name())
                        .setWindow(settings.maxInFlight())
                        .setLists(true)
                        .setKeys(true)
                        .setPulls(worker.owner.pulls());
        StageSession next =
                new StageSession(
                        worker, pipeline, partition, route.connection(), begun, this::lost);
        Consumer<StageOpened> resume = begun.resumeWith(next, request);
        session = next;
        request(
                route,
                Method.STAGE_OPEN,
                request.build(),
                next,
                frame -> {
                    StageOpened opened = frame.header(StageOpened.parser());
                    next.resumes(opened.getResumes());
                    if (draining) {
                        next.drain();
                    }
                    resume.accept(opened);
                    worker.owner.opened(next, opened.getPulls());
                    open = true;
                    noStage = null;
                    leader.worked();
                    worker.opened();
                },
                next::ended);
    }

    private void lost(StageSession ended, HadronException why) {
        if (session != ended || closed) {
            return;
        }
        boolean wasOpen = open;
        session = null;
        open = false;
        noStage = why.code() == ErrorCode.UNKNOWN_STAGE ? why : null;
        if (why.code() == ErrorCode.UNKNOWN_STAGE) {
            begun.drop(why);
            worker.lacksStage(!lackedStage);
            lackedStage = true;
            lane.later(ABSENT_MS, leader::seek);
        } else if (!why.retryable()) {
            failed(why);
        } else {
            if (!wasOpen) {
                delayed(why);
            }
            leader.again(why);
        }
    }

    @Override
    public void delayed(HadronException why) {
        worker.notNow(why);
        if (why.code() == ErrorCode.UNAVAILABLE) {
            worker.findSoon();
        }
    }

    @Override
    public void failed(HadronException why) {
        if (draining && why.code() != ErrorCode.UNKNOWN_CHANNEL) {
            begun.close(why);
        } else if (why.code() == ErrorCode.FORBIDDEN) {
            refused(why);
        } else {
            worker.notNow(why);
            findAgain();
        }
    }

    /**
     * The right on a stage shows the input only while the pipeline exists. A worker outlasts that.
     */
    private void refused(HadronException why) {
        PipelineCalls.find(lane, worker.settings().pipeline())
                .whenComplete((now, failure) -> {
                    boolean lacksRight =
                            failure == null
                                    ? now.getId() == pipeline.getId()
                                    : Calls.errorOf(failure).code() == ErrorCode.FORBIDDEN;
                    if (lacksRight) {
                        begun.close(why);
                        worker.notNow(why);
                    } else {
                        findAgain();
                    }
                });
    }

    private void findAgain() {
        worker.find();
        lane.later(ABSENT_MS, leader::seek);
    }

    /** Asks for no further tasks. The channel still follows its leader for the begun ones. */
    void drain() {
        draining = true;
        if (session != null) {
            session.drain();
        }
    }

    /** Returns a future that completes when all reports are answered. */
    CompletableFuture<Void> finish() {
        if (needsLeader()) {
            leader.seek();
        }
        return begun.finish()
                .thenCompose(done ->
                        session == null
                                ? CompletableFuture.completedFuture(null)
                                : session.finish());
    }

    void close() {
        closed = true;
        leader.close();
        HadronException why =
                Failures.of(
                        ErrorCode.CANCELLED,
                        draining ? "the worker is closed" : "the pipeline was deleted");
        begun.close(why);
        if (session != null) {
            session.abandon(why);
        }
    }
}
