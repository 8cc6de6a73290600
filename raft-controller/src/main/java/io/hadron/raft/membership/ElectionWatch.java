package io.hadron.raft.membership;

import io.hadron.raft.host.RaftInside;
import io.hadron.raft.peer.RaftView;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election when the leader has been silent for an election timeout, or much sooner when
 * its process is known to be gone. Ratis checks only once in each timeout, and so takes up to two
 * timeouts.
 *
 * <p>All rules of Ratis still hold, including the pre-vote: a follower that hears the leader, and
 * does not know that its process is gone, refuses its vote. This class also makes a leader without
 * a majority step down, and lets a candidate stand again whose election has failed.
 */
public final class ElectionWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionWatch.class);
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long GONE_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** After a pause of this process, messages of the leader may still be unread. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A report of a leader's end expires after this time, because its process may be back. */
    private static final long GONE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /**
     * All followers learn of the leader's end at the same time, so they stand for election in turns
     * of this length.
     */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * Interval between elections without a result while the leader is gone, plus a random part of
     * up to half of it.
     */
    private static final int AGAIN_MS = 300;

    /** The leader whose process has ended, and the time of the report. */
    private record Gone(RaftPeerId leader, long nanos) {}

    private final RaftView view;
    private final Supplier<RaftInside> inside;
    private final int timeoutMs;
    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().daemon().name("crc-election").factory());
    private @Nullable Gone gone;
    private boolean seated;
    private TimeDuration patience;
    private long planned;
    private @Nullable Future<?> next;

    public ElectionWatch(RaftView view, Supplier<RaftInside> inside, Duration electionTimeout) {
        this.view = view;
        this.inside = inside;
        this.timeoutMs = Math.toIntExact(electionTimeout.toMillis());
        this.patience = upToHalfMore(timeoutMs);
    }

    private static TimeDuration upToHalfMore(int ms) {
        return ms(ms + ThreadLocalRandom.current().nextInt(Math.max(1, ms / 2)));
    }

    private static TimeDuration ms(long count) {
        return TimeDuration.valueOf(count, TimeUnit.MILLISECONDS);
    }

    /** Starts the checks. Only after the start of Raft. */
    public synchronized void start() {
        thread.setRemoveOnCancelPolicy(true);
        seated = isVoter() && !view.isBecomingVoter();
        thread.execute(() -> plan(TICK_NANOS));
    }

    private void plan(long nanos) {
        if (next != null) {
            next.cancel(false);
        }
        planned = System.nanoTime() + nanos;
        try {
            next = thread.schedule(this::look, nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            // The controller is closed.
        }
    }

    /**
     * Tells whether this node is a voter in the newest committed members. Ratis shuts a node down
     * that stands for election without being a voter.
     */
    public synchronized void seated(boolean voter) {
        seated = voter;
        // The log may already hold newer members, without this node as a voter.
        inside.get().pauseElections(!voter || !isVoter());
    }

    /**
     * Called after entries were appended. Ratis uses the newest members in the log, even if they
     * are not committed. This node may not be a voter among them, and must then not stand for
     * election.
     */
    public synchronized void logged() {
        if (seated) {
            inside.get().pauseElections(!isVoter());
        }
    }

    /** Reports that the process of a node has ended. Any thread. */
    public void gone(RaftPeerId node) {
        try {
            thread.execute(() -> {
                if (node.equals(view.leader()) && isVoter()) {
                    gone = new Gone(node, System.nanoTime());
                    inside.get().ageSilence(ms(2L * timeoutMs));
                    look();
                }
            });
        } catch (RejectedExecutionException closed) {
            // The controller is closed.
        }
    }

    private void look() {
        long now = System.nanoTime();
        boolean paused = now - planned > PAUSE_NANOS;
        long again = TICK_NANOS;
        try {
            forget(now);
            inside.get().leaveEndedElection();
            if (!paused) {
                inside.get().checkLeadership();
            }
            Gone known = gone;
            boolean turn = known == null || now - known.nanos() >= rank(known) * TURN_NANOS;
            if (!paused && turn && isVoter() && inside.get().standAfter(patience)) {
                patience = known == null ? upToHalfMore(timeoutMs) : upToHalfMore(AGAIN_MS);
            }
            again = paused ? TICK_NANOS : untilDue();
        } catch (RuntimeException e) {
            if (!thread.isShutdown()) {
                LOG.warn("cannot check for a silent leader: an election may start late", e);
            }
        }
        plan(again);
    }

    /** The time until the next election can be due, in nanoseconds. */
    private long untilDue() {
        if (gone != null) {
            // Longer ticks would round the random waits of two candidates to the same time.
            return GONE_TICK_NANOS;
        }
        long whole = patience.toLong(TimeUnit.NANOSECONDS);
        TimeDuration silence = inside.get().silence();
        long left = silence == null ? whole : whole - silence.toLong(TimeUnit.NANOSECONDS);
        return Math.max(TICK_NANOS, left);
    }

    private void forget(long now) {
        Gone known = gone;
        if (known != null) {
            RaftPeerId leader = view.leader();
            boolean replaced = leader != null && !leader.equals(known.leader());
            if (replaced || now - known.nanos() > GONE_NANOS) {
                gone = null;
                patience = upToHalfMore(timeoutMs);
            }
        }
    }

    private boolean isVoter() {
        return view.members().isVoter(view.self());
    }

    /** The number of remaining voters that stand for election before this node. */
    private long rank(Gone known) {
        List<RaftPeer> voters = view.members().voters();
        return voters.stream()
                .map(RaftPeer::getId)
                .filter(id -> !id.equals(known.leader()))
                .filter(id -> id.toString().compareTo(view.self().toString()) < 0)
                .count();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
