package io.hadron.raft.membership;

import io.hadron.core.cluster.controller.MembershipResult;
import io.hadron.raft.ControllerConfig;
import io.hadron.raft.host.RaftInside;
import io.hadron.raft.machine.ControllerStateMachine;
import io.hadron.raft.peer.RaftView;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands leadership over when this node's disk delays commits, or when this node does not apply
 * committed entries. Raft keeps such a leader as long as it sends heartbeats. Also ends failed
 * hand-overs. Active only while this node leads.
 */
public final class LeaderWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);

    private static final int CHECKS = 4;

    /** Checks for an entry on which the applying thread still works. */
    private static final int BUSY_CHECKS = 60 * CHECKS;

    private final RaftView view;
    private final Supplier<RaftInside> inside;
    private final ControllerStateMachine machine;
    private final Membership membership;
    private final long limitNanos;
    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().daemon().name("crc-watch").factory());
    private @Nullable ScheduledFuture<?> checks;
    private boolean handingOver;

    /** The last applied entry at the previous check. Used only by the thread. */
    private long seenApplied = -1;

    private long seenWorkNanos = -1;
    private int stuckChecks;
    private int idleChecks;

    public LeaderWatch(
            RaftView view,
            Supplier<RaftInside> inside,
            ControllerStateMachine machine,
            Membership membership,
            ControllerConfig.Timing timing) {
        this.view = view;
        this.inside = inside;
        this.machine = machine;
        this.membership = membership;
        Duration limit = timing.electionTimeout().multipliedBy(2);
        this.limitNanos = limit.toNanos();
        thread.setRemoveOnCancelPolicy(true);
    }

    public synchronized void leading(boolean leads) {
        if (checks != null) {
            checks.cancel(false);
            checks = null;
        }
        if (leads) {
            long every = Math.max(TimeUnit.MILLISECONDS.toNanos(100), limitNanos / CHECKS);
            try {
                thread.execute(() -> seenApplied = -1);
                checks =
                        thread.scheduleWithFixedDelay(
                                this::check, every, every, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException closed) {
                // The controller is closed.
            }
        }
    }

    private void check() {
        if (inside.get().endFailedHandover()) {
            LOG.info("a hand-over has failed, so this node still leads the cluster controller");
        }
        String trouble = trouble();
        if (trouble == null) {
            return;
        }
        synchronized (this) {
            if (handingOver) {
                return;
            }
            handingOver = true;
        }
        LOG.warn("{}: handing the leadership of the cluster controller to another node", trouble);
        CompletableFuture<?> _ =
                membership.yieldLeadership().whenComplete((result, failure) -> handedOver(result));
    }

    /** The problem that makes this node a bad leader, or null. */
    private @Nullable String trouble() {
        RaftServer.Division division = view.division();
        long applied = division.getInfo().getLastAppliedIndex();
        long committed = division.getRaftLog().getLastCommittedIndex();
        // This counts checks instead of time, so that a pause of this process does not count.
        stuckChecks = applied != seenApplied || applied >= committed ? 0 : stuckChecks + 1;
        seenApplied = applied;
        // A large entry or a busy machine is no reason: the next leader has the same work, and gets
        // the command a second time.
        long work = stuckChecks == 0 ? -1 : machine.lock().workNanos();
        idleChecks = stuckChecks == 0 || work > seenWorkNanos ? 0 : idleChecks + 1;
        seenWorkNanos = work;
        if (idleChecks >= CHECKS || stuckChecks >= BUSY_CHECKS) {
            return "entry %d is committed, but the last applied entry is still %d"
                    .formatted(committed, applied);
        }
        long waited = machine.commits().oldestNanos();
        if (waited < limitNanos || applied < committed || !isFollowerAhead(division)) {
            // No command waits too long, or this disk is not the reason.
            return null;
        }
        return "a command has waited %d ms for this node's disk"
                .formatted(TimeUnit.NANOSECONDS.toMillis(waited));
    }

    /** Whether another node has synced an entry that this node has not. */
    private static boolean isFollowerAhead(RaftServer.Division division) {
        long[] synced = division.getInfo().getFollowerMatchIndices();
        long own = division.getRaftLog().getFlushIndex();
        return synced != null && Arrays.stream(synced).anyMatch(index -> index > own);
    }

    private synchronized void handedOver(@Nullable MembershipResult result) {
        LOG.info("handing over the leadership ended with {}", result);
        handingOver = false;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
