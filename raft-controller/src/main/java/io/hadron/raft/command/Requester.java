package io.hadron.raft.command;

import io.hadron.raft.host.RaftSettings;
import io.hadron.raft.peer.LeaderLink;
import io.hadron.raft.peer.RaftView;
import io.hadron.raft.peer.VoterLinks;
import java.io.IOException;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a request to Raft until there is an answer or the timeout ends. It follows the leader,
 * and waits during elections.
 *
 * <p>A command may be applied more than once this way; all commands are safe to repeat. One thread
 * makes the first attempts in the order of the calls, because Ratis takes locks that callers must
 * not wait for. Thread-safe.
 */
public final class Requester implements AutoCloseable {
    private static final long FIRST_PAUSE_MS = 5;
    private static final long LONGEST_PAUSE_MS = 200;

    /** After this time without a leader, the requester asks other nodes for it. */
    private static final long ASK_AROUND_NANOS = TimeUnit.SECONDS.toNanos(2);

    /**
     * An attempt with a larger command waits for the whole timeout. The usual limit of a call may
     * end while the leader applies the command, and each repetition would add to its work.
     */
    private static final int LARGE_BYTES = 64 << 10;

    private final LeaderLink link;
    private final VoterLinks voterLinks;
    private final RaftView view;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final AtomicInteger pending = new AtomicInteger();
    private final Queue<Attempt> open = new ConcurrentLinkedQueue<>();

    /** Reads that wait for the requester's thread, by their timeout. */
    private final Map<Long, CompletableFuture<RaftClientReply>> plannedReads =
            new ConcurrentHashMap<>();

    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().daemon().name("crc-submit").factory());

    public Requester(LeaderLink link, VoterLinks voterLinks, RaftView view) {
        this.link = link;
        this.voterLinks = voterLinks;
        this.view = view;
        thread.setRemoveOnCancelPolicy(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** The node that must answer. */
    public enum Where {
        LEADER,
        HERE
    }

    /** All attempts failed. */
    static final class NoAnswerException extends Exception {
        private final boolean uncertain;

        NoAnswerException(String message, boolean uncertain, @Nullable Throwable cause) {
            super(message, cause);
            this.uncertain = uncertain;
        }

        /** Whether an attempt may have reached the log. */
        boolean isUncertain() {
            return uncertain;
        }
    }

    /**
     * Waits until this node has all that was committed before the call. Calls share a read that has
     * not begun yet, because gRPC may start a thread for each answer of a burst.
     */
    public CompletableFuture<RaftClientReply> read(long timeoutMs) {
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        CompletableFuture<RaftClientReply> own =
                turn.thenCompose(_ -> {
                    plannedReads.remove(timeoutMs);
                    return readTwice(timeoutMs);
                });
        CompletableFuture<RaftClientReply> shared = plannedReads.putIfAbsent(timeoutMs, own);
        if (shared != null) {
            return shared.copy();
        }
        try {
            thread.execute(() -> turn.complete(true));
        } catch (RejectedExecutionException stopped) {
            turn.complete(true); // the read fails at once
        }
        return own.copy();
    }

    /**
     * Ratis lets a read join a round of heartbeats that is under way, whose late replies may be
     * older than an election. A second read gets a round that began later.
     */
    private CompletableFuture<RaftClientReply> readTwice(long timeoutMs) {
        long startNanos = System.nanoTime();
        return readOnce(timeoutMs)
                .thenCompose(_ ->
                        readOnce(
                                Math.max(
                                        1,
                                        timeoutMs
                                                - TimeUnit.NANOSECONDS.toMillis(
                                                        System.nanoTime() - startNanos))));
    }

    private CompletableFuture<RaftClientReply> readOnce(long timeoutMs) {
        return ask(RaftClientRequest.readRequestType(), Message.EMPTY, Where.HERE, timeoutMs);
    }

    /** Starts a request. The result fails only with a {@link NoAnswerException}. */
    public CompletableFuture<RaftClientReply> ask(
            RaftClientRequest.Type type, Message message, Where where, long timeoutMs) {
        Attempt attempt = new Attempt(type, message, where, timeoutMs);
        if (pending.incrementAndGet() > RaftSettings.MAX_PENDING) {
            attempt.fail("too many commands are waiting", null);
        } else {
            open.add(attempt);
            attempt.start();
        }
        return attempt.result.whenComplete((reply, failure) -> {
            pending.decrementAndGet();
            open.remove(attempt);
        });
    }

    /**
     * Tells waiting requests that there is a new leader, or that the leader is ready. They try
     * again at once.
     */
    public void leaderChanged(@Nullable RaftPeerId leader) {
        open.forEach(attempt -> attempt.leaderChanged(leader));
    }

    @Override
    public void close() {
        thread.shutdown();
        open.forEach(attempt -> attempt.fail("the controller is closed", null));
    }

    /**
     * A request with all its attempts. Its private methods run on the requester's thread, except
     * {@link #answered}.
     */
    private final class Attempt {
        final CompletableFuture<RaftClientReply> result = new CompletableFuture<>();
        private final RaftClientRequest.Type type;
        private final Message message;
        private final Where where;
        private final long timeoutMs;
        private final long startNanos = System.nanoTime();

        /** Whether a finished attempt may have reached the log. */
        private volatile boolean uncertain;

        /** Attempts without an answer so far. Each of them may still reach the log. */
        private final AtomicInteger unanswered = new AtomicInteger();

        private volatile @Nullable RaftPeerId asked;
        private volatile @Nullable Throwable lastCause;
        private @Nullable RaftPeer hint;
        private long pauseMs = FIRST_PAUSE_MS;

        /** Number of the current attempt. Answers and retries of earlier attempts are ignored. */
        private int round;

        Attempt(RaftClientRequest.Type type, Message message, Where where, long timeoutMs) {
            this.type = type;
            this.message = message;
            this.where = where;
            this.timeoutMs = timeoutMs;
        }

        void start() {
            try {
                thread.execute(() -> run(0));
                Future<?> timeout =
                        thread.schedule(this::timeOut, timeoutMs, TimeUnit.MILLISECONDS);
                CompletableFuture<?> _ =
                        result.whenComplete((reply, failure) -> timeout.cancel(false));
            } catch (RejectedExecutionException stopped) {
                fail("the controller is closed", null);
            }
        }

        private void timeOut() {
            fail("no answer within " + timeoutMs + " ms", lastCause);
        }

        void fail(String what, @Nullable Throwable cause) {
            String why = cause == null ? what : what + ": " + cause;
            result.completeExceptionally(
                    new NoAnswerException(why, unanswered.get() > 0 || uncertain, cause));
        }

        private void run(int planned) {
            if (planned != round || result.isDone()) {
                return;
            }
            int mine = ++round;
            RaftPeer target;
            try {
                target = target();
            } catch (RuntimeException e) {
                fail("the controller is closed", e);
                return;
            }
            if (target == null) {
                lastCause = new IOException("no leader is known");
                pause();
                return;
            }
            asked = target.getId();
            RaftClientRequest request =
                    RaftClientRequest.newBuilder()
                            .setClientId(client)
                            .setServerId(target.getId())
                            .setGroupId(view.groupId())
                            // A new id for each attempt: after a refusal by this node, Ratis fails
                            // to apply an entry with the same call id here.
                            .setCallId(callIds.incrementAndGet())
                            .setMessage(message)
                            .setType(type)
                            .setTimeoutMs(message.size() > LARGE_BYTES ? timeoutMs : 0)
                            .build();
            unanswered.incrementAndGet();
            CompletableFuture<?> _ =
                    link.send(target, request)
                            .whenComplete((reply, failure) -> answered(mine, reply, failure));
        }

        private @Nullable RaftPeer target() {
            if (where == Where.HERE) {
                return isTooEarly() ? null : link.self();
            }
            RaftPeer known = hint;
            hint = null;
            boolean anybody = System.nanoTime() - startNanos > ASK_AROUND_NANOS;
            return known != null ? known : link.target(anybody);
        }

        /** Ratis lets a sole member read before it has applied its whole log. */
        private boolean isTooEarly() {
            return where == Where.HERE && view.leads() && !view.leadsReady();
        }

        private void answered(
                int mine, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
            // This node may have been elected since the request was sent.
            if (reply != null && reply.isSuccess() && !isTooEarly()) {
                result.complete(reply);
                return;
            }
            Throwable cause = cause(reply != null ? reply.getException() : failure);
            if (!isRefusal(cause)) {
                uncertain = true;
            }
            unanswered.decrementAndGet(); // after uncertain is set, so that a timeout in between is
            // not reported as certain
            lastCause = cause;
            if (where == Where.HERE && cause != null) {
                voterLinks.callFailed(cause);
            }
            if (cause instanceof StateMachineException) {
                fail("the controller failed", cause);
                return;
            }
            try {
                thread.execute(() -> again(mine, cause));
            } catch (RejectedExecutionException stopped) {
                fail("the controller is closed", cause);
            }
        }

        private void again(int mine, @Nullable Throwable cause) {
            if (mine != round) {
                return;
            }
            if (cause instanceof NotLeaderException elsewhere) {
                RaftPeer suggested = elsewhere.getSuggestedLeader();
                // The link already knows the leader that this node's own Raft names.
                hint = view.self().equals(asked) ? null : suggested;
            }
            asked = null;
            pause();
        }

        private void pause() {
            int planned = round;
            try {
                Future<?> _ = thread.schedule(() -> run(planned), pauseMs, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException stopped) {
                fail("the controller is closed", null);
            }
            pauseMs = Math.min(LONGEST_PAUSE_MS, pauseMs * 2);
        }

        void leaderChanged(@Nullable RaftPeerId leader) {
            RaftPeerId now = asked;
            if (result.isDone()
                    || leader == null
                    || (where == Where.LEADER && leader.equals(now))) {
                return;
            }
            try {
                thread.execute(() -> {
                    if (where == Where.LEADER && leader.equals(asked)) {
                        // The new leader has been asked in the meantime.
                        return;
                    } else if (asked != null && where != Where.LEADER) {
                        return;
                    }
                    // A successful answer of the old leader still counts.
                    pauseMs = FIRST_PAUSE_MS;
                    run(round);
                });
            } catch (RejectedExecutionException stopped) {
                fail("the controller is closed", null);
            }
        }
    }

    private static @Nullable Throwable cause(@Nullable Throwable failure) {
        Throwable at = failure;
        while (at != null
                && at.getCause() != null
                && !isRefusal(at)
                && !(at instanceof NotLeaderException)
                && !(at instanceof StateMachineException)) {
            at = at.getCause();
        }
        return at;
    }

    /** Whether the command has certainly not reached the log. */
    private static boolean isRefusal(@Nullable Throwable cause) {
        // A NotLeaderException does not prove that: a deposed leader also sends it for commands in
        // its log.
        return cause instanceof LeaderNotReadyException
                || cause instanceof ServerNotReadyException
                || cause instanceof ResourceUnavailableException;
    }
}
