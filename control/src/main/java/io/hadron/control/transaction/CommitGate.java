package io.hadron.control.transaction;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.ShardTimer;
import io.hadron.core.backup.CommitHold;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Drives the {@link CommitHold} of one term, for native transactions and for Kafka's. Shard thread
 * only.
 */
public final class CommitGate {
    private static final long TICK_MS = 5;

    private final TransactionTerm term;
    private final long termNumber;
    private final CommitHold hold = new CommitHold();
    private final List<Reply<Long>> waiting = new ArrayList<>();
    private @Nullable ShardTimer timer;

    CommitGate(TransactionTerm term, long termNumber) {
        this.term = term;
        this.termNumber = termNumber;
    }

    /**
     * Stops new commits. Answers with the term when all earlier commits are applied.
     *
     * @param holder must be new for each call
     */
    public void hold(long holder, Reply<Long> reply) {
        if (!hold.take(holder, nowMs())) {
            reply.fail(
                    Failures.of(ErrorCode.OVERLOADED, "another hold has just paused the commits"));
            return;
        }
        term.kafka().holdCommits(true);
        waiting.add(reply);
        tick();
    }

    /** Answers with the term, or fails if the hold has not lasted until this call. */
    public void release(long holder, Reply<Long> reply) {
        if (hold.release(holder, nowMs())) {
            tick();
            reply.answer(termNumber);
        } else {
            reply.fail(Failures.of(ErrorCode.TIMEOUT, "the hold on commits has expired"));
        }
    }

    boolean isHeld() {
        return hold.isHeld();
    }

    private void tick() {
        cancelTimer();
        hold.tick(nowMs());
        if (!hold.isHeld()) {
            stop(
                    Failures.of(
                            ErrorCode.TIMEOUT,
                            "the hold on commits ended before an earlier commit was applied"));
            List.copyOf(term.running().values()).forEach(RunningTransaction::holdEnded);
            term.kafka().holdCommits(false);
            return;
        }
        boolean applied = term.machine().isApplied() && term.kafka().machine().isApplied();
        timer =
                term.shard()
                        .schedule(
                                applied ? Math.max(1, hold.expiryMs() - nowMs()) : TICK_MS,
                                this::tick);
        if (applied) {
            takeWaiting().forEach(reply -> reply.answer(termNumber));
        }
    }

    void stop(Failure failure) {
        cancelTimer();
        takeWaiting().forEach(reply -> reply.fail(failure));
    }

    private List<Reply<Long>> takeWaiting() {
        List<Reply<Long>> taken = List.copyOf(waiting);
        waiting.clear();
        return taken;
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private long nowMs() {
        return term.ageMs();
    }
}
