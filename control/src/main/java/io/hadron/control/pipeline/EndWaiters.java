package io.hadron.control.pipeline;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.InstancesResponse;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The requests that wait for the end of an instance. Their time is short, so a caller that has left
 * or lost its right holds no place for long. Shard thread only.
 */
final class EndWaiters {
    static final int MOST_WAITERS = 256;
    private static final long LONGEST_WAIT_MS = 1_000;

    private final PipelineWriter writer;
    private final Set<Waiter> waiters = new LinkedHashSet<>();
    private boolean placedAny;

    private static final class Waiter {
        final InstancesRequest request;
        final Reply<InstancesResponse> reply;
        final ObjectId pipeline;
        final boolean wasParked;

        /** The instance has ended, and only its outputs are awaited. */
        boolean placing;

        Waiter(InstancesRequest request, Reply<InstancesResponse> reply, boolean wasParked) {
            this.request = request;
            this.reply = reply;
            this.pipeline = new ObjectId(request.getAt().getPipeline());
            this.wasParked = wasParked;
        }
    }

    EndWaiters(PipelineWriter writer) {
        this.writer = writer;
    }

    /** Returns false if the request must be answered without a wait. */
    boolean add(PipelineView view, InstancesRequest request, Reply<InstancesResponse> reply) {
        if (!request.getExact() || request.getWaitMs() == 0 || waiters.size() == MOST_WAITERS) {
            return false;
        }
        InstanceView instance = view.instance(request.getFrom());
        if (instance == null && !InstanceAnswer.isUnread(view, request.getFrom())) {
            return false;
        }
        Waiter waiter =
                new Waiter(
                        request,
                        reply,
                        instance != null && instance.phase() == InstancePhase.PARKED);
        if (instance != null && isOver(waiter, instance)) {
            answer(waiter);
            return true;
        }
        waiters.add(waiter);
        writer.later(
                Math.min(Integer.toUnsignedLong(request.getWaitMs()), LONGEST_WAIT_MS),
                () -> {
                    if (waiters.contains(waiter)) {
                        writer.hurry();
                        answer(waiter);
                        waiters.remove(waiter);
                    }
                });
        return true;
    }

    void outputsPlaced() {
        placedAny = true;
    }

    /** Runs before the record of a turn is written, so that the answers follow its commit. */
    void endTurn() {
        for (Iterator<Waiter> all = waiters.iterator(); all.hasNext(); ) {
            Waiter waiter = all.next();
            PipelineView view =
                    waiter.placing && !placedAny ? null : writer.view.pipeline(waiter.pipeline);
            // An instance that rests on disk is not read in each turn.
            InstanceView instance = view == null ? null : view.resident(waiter.request.getFrom());
            if (instance != null && isOver(waiter, instance)) {
                answer(waiter);
                all.remove();
            }
        }
        placedAny = false;
    }

    private boolean isOver(Waiter waiter, InstanceView instance) {
        boolean ended = instance.phase().isEnded();
        if (!ended && (instance.phase() != InstancePhase.PARKED || waiter.wasParked)) {
            return false;
        }
        // The place of an output is true before it is logged, so only the end needs a commit.
        if (!waiter.placing || !ended) {
            writer.hurry();
        }
        waiter.placing = ended;
        return !ended || !waiter.request.getOutputs() || InstanceAnswer.isPlaced(instance);
    }

    private void answer(Waiter waiter) {
        PipelineView view = writer.view.pipeline(waiter.pipeline);
        if (view == null) {
            waiter.reply.fail(Failures.of(ErrorCode.UNKNOWN_PIPELINE, "the pipeline was deleted"));
            return;
        }
        InstanceAnswer answer =
                new InstanceAnswer(writer, InstancesResponse.newBuilder().setWaited(true));
        answer.addWhole(view, waiter.request);
        writer.afterCommit(
                () -> answer.send(waiter.reply),
                () -> waiter.reply.fail(PipelineTerm.lost(writer)));
    }

    /** Sends the callers to the next leader. */
    void end() {
        waiters.forEach(waiter -> waiter.reply.fail(PipelineTerm.lost(writer)));
        waiters.clear();
    }
}
