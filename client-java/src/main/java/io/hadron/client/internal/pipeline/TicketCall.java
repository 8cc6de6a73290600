package io.hadron.client.internal.pipeline;

import io.hadron.client.HadronException;
import io.hadron.client.StageOutcome;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.TaskResumed;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Brings one verdict on a ticket to the task's leader: it resumes the task, and reports. It begins
 * again if the session ends, or another call takes the task in between. Runs on the event loop.
 */
final class TicketCall {
    private static final long LOOK_MS = 50;

    /** Sends the verdict. The answer is null, or its refusal. */
    interface Verdict {
        void send(ReceivedTask task, Consumer<@Nullable HadronException> answer);
    }

    /**
     * A committed verdict.
     *
     * @param task null if the verdict was already applied
     */
    record Answer(@Nullable ReceivedTask task, boolean noticesDropped) {}

    private final Lane lane;
    private final TaskTicket ticket;
    private final Supplier<@Nullable StageSession> sessions;
    private final @Nullable StageOutcome outcome;
    private final Verdict verdict;
    private final CompletableFuture<Answer> result = new CompletableFuture<>();
    private @Nullable StageSession asked;
    private boolean sent;
    private boolean mayBeStored;

    /**
     * @param sessions returns the open session of the ticket's partition, or throws if none will
     *     come
     * @param outcome null for an extension
     */
    TicketCall(
            Lane lane,
            TaskTicket ticket,
            Supplier<@Nullable StageSession> sessions,
            @Nullable StageOutcome outcome,
            Verdict verdict) {
        this.lane = lane;
        this.ticket = ticket;
        this.sessions = sessions;
        this.outcome = outcome;
        this.verdict = verdict;
    }

    /**
     * Any thread.
     *
     * @param kept the task as this process has last seen it; null = it must be resumed first
     */
    CompletableFuture<Answer> start(@Nullable ReceivedTask kept, Duration patience) {
        long endNanos = System.nanoTime() + patience.toNanos();
        if (kept == null) {
            lane.loop().execute(() -> look(endNanos));
        } else {
            verdict.send(kept, refusal -> answeredKept(kept, refusal, endNanos));
        }
        return result;
    }

    private void answeredKept(ReceivedTask task, @Nullable HadronException refusal, long endNanos) {
        if (refusal == null || StageSession.dropsOnlyNotices(refusal)) {
            result.complete(new Answer(task, refusal != null));
            return;
        }
        mayBeStored = task.session.cutOff(refusal);
        if (mayBeStored || refusal.code() == ErrorCode.STALE_DELIVERY) {
            look(endNanos);
        } else {
            fail(refusal);
        }
    }

    private void look(long endNanos) {
        if (result.isDone()) {
            return;
        }
        try {
            if (System.nanoTime() - endNanos > 0) {
                throw Failures.of(
                        ErrorCode.UNAVAILABLE,
                        HadronException.Outcome.DEFINITE,
                        "the leader of the task's partition has not answered in time");
            }
            StageSession session = sessions.get();
            if (session != null && session != asked) {
                resume(session);
            }
            lane.later(LOOK_MS, () -> look(endNanos));
        } catch (HadronException e) {
            fail(e);
        }
    }

    private void resume(StageSession session) {
        asked = session;
        mayBeStored |= sent;
        if (!session.resumes()
                || !session.cluster().equals(ticket.place().cluster())
                || session.pipeline.getId() != ticket.place().pipeline()) {
            throw stale();
        }
        boolean returned =
                outcome instanceof StageOutcome.Done
                        || (outcome instanceof StageOutcome.RetryLater retry && retry.isUnusable());
        session.resumptions
                .resume(
                        ticket.name().toBuilder()
                                .setKeyHash(ticket.idempotencyKey().hashCode())
                                .setHasResult(returned || outcome instanceof StageOutcome.Reject)
                                .setCompletes(returned)
                                .build())
                .thenAccept(answer -> resumed(session, answer));
    }

    private void resumed(StageSession session, TaskResumed answer) {
        if (result.isDone() || session != asked) {
            return;
        }
        if (answer.getToken() != 0) {
            ReceivedTask task = ticket.resumed(session, answer);
            sent = true;
            verdict.send(task, refusal -> answered(session, task, refusal));
        } else if (!answer.getApplied()) {
            fail(stale());
        } else if (outcome instanceof StageOutcome.Done done && !answer.getRejected()) {
            result.complete(new Answer(null, mayBeStored && !done.notices().isEmpty()));
        } else if (outcome instanceof StageOutcome.Reject && answer.getRejected()) {
            result.complete(new Answer(null, false));
        } else {
            result.completeExceptionally(stale());
        }
    }

    private void answered(
            StageSession session, ReceivedTask task, @Nullable HadronException refusal) {
        if (refusal == null || StageSession.dropsOnlyNotices(refusal)) {
            result.complete(new Answer(task, refusal != null));
        } else if (session == asked && !session.cutOff(refusal)) {
            sent = false;
            asked = null;
            if (refusal.code() != ErrorCode.STALE_DELIVERY) {
                fail(refusal);
            }
        }
    }

    private static HadronException stale() {
        return Failures.of(
                ErrorCode.STALE_DELIVERY, "the task is over: " + StageSession.ATTEMPT_OVER);
    }

    private void fail(HadronException why) {
        result.completeExceptionally(
                sent || mayBeStored
                        ? Failures.of(
                                ErrorCode.UNAVAILABLE,
                                HadronException.Outcome.UNKNOWN,
                                "the verdict was sent, but not confirmed: " + why.fault().message())
                        : why);
    }
}
