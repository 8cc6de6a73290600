package io.hadron.raft.transport;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the log to one follower, with these differences to Ratis:
 *
 * <ul>
 *   <li>It sends a commit at once. Ratis sends it with the next entry or heartbeat, up to half an
 *       election timeout later.
 *   <li>It sends the heartbeat that a read waits for at once. Ratis may send it before the read has
 *       noted the next call id, and the read then waits for the following one.
 *   <li>It keeps a signal that arrives just before the wait for it.
 *   <li>It sends entries to a follower that lacks exactly the first entry in the log. Ratis sends
 *       neither entries nor a snapshot, because the entry before is gone (RATIS-2500).
 *   <li>It tries an unreachable follower that lacks nothing only once in each heartbeat. Ratis
 *       polls without a pause, which takes half a processor.
 *   <li>It sends the log to a new member if the log is complete. In Ratis, every new member first
 *       fetches the state, and refuses entries meanwhile.
 *   <li>It accepts a new member that has the log from an earlier attempt without sending a further
 *       entry.
 *   <li>It counts every member as caught up, see {@link LeaderParts}.
 *   <li>It makes a follower fetch the whole state if the follower answers but makes no progress for
 *       10 s.
 * </ul>
 */
final class PromptAppender extends GrpcLogAppender {
    private static final Logger LOG = LoggerFactory.getLogger(PromptAppender.class);
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long ALIVE_MS = 5_000;
    private static final int MOST_LISTED = 16;

    /** Interval for asking a follower whether it has installed the state. */
    private static final long INSTALL_POLL_MS = 20;

    /** The highest commit index that was sent to the follower. */
    private volatile long told = -1;

    /** A read waits for the reply to this call, or to a later one. */
    private volatile long awaitedCall = -1;

    private volatile long lastCall = -1;

    private final KeptSignal signal = new KeptSignal(this);
    private volatile boolean installing;
    private long seenMatch = -1;
    private long seenNanos = System.nanoTime();

    PromptAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        super(server, state, follower);
    }

    @Override
    public AwaitForSignal getEventAwaitForSignal() {
        return signal;
    }

    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(
            long callId, boolean heartbeat) throws RaftLogIOException {
        AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
        if (request != null) {
            lastCall = callId;
            // A follower accepts a commit index only up to the last entry that this message covers.
            long shown =
                    (request.hasPreviousLog() ? request.getPreviousLog().getIndex() : 0)
                            + request.getEntriesCount();
            told = Math.max(told, Math.min(request.getLeaderCommit(), shown));
        }
        return request == null ? null : withoutLongList(request);
    }

    /**
     * Ratis lists the commit index of every member in every message, so the leader's traffic grows
     * with the square of the nodes. Only the leader acts on that list.
     */
    static AppendEntriesRequestProto withoutLongList(AppendEntriesRequestProto request) {
        return request.getCommitInfosCount() <= MOST_LISTED
                ? request
                : request.toBuilder().clearCommitInfos().build();
    }

    /** Ratis asks for the next call id only for a read. */
    @Override
    public long getCallId() {
        long next = super.getCallId();
        awaitedCall = next;
        notifyLogAppender();
        return next;
    }

    @Override
    public long getHeartbeatWaitTimeMs() {
        return lastCall < awaitedCall || owesCommit() ? 0 : super.getHeartbeatWaitTimeMs();
    }

    private boolean owesCommit() {
        FollowerInfo follower = getFollower();
        long tellable = Math.min(getRaftLog().getLastCommittedIndex(), follower.getNextIndex() - 1);
        return tellable > told
                && tellable > follower.getCommitIndex()
                // Entries carry the commit index; and a heartbeat is useless while a reply is due.
                && !hasAppendEntries()
                && !hasPendingDataRequests()
                && follower.getMatchIndex() >= tellable;
    }

    @Override
    public boolean shouldInstallSnapshot(boolean hasSnapshot) {
        if (getRaftLog().getStartIndex() == RaftLog.LEAST_VALID_LOG_INDEX
                && !getFollower().hasAttemptedToInstallSnapshot()) {
            getFollower().setAttemptedToInstallSnapshot();
        }
        if (!super.shouldInstallSnapshot(hasSnapshot)) {
            return false;
        }
        FollowerInfo follower = getFollower();
        long next = follower.getNextIndex();
        boolean border =
                next > 1
                        && next == getRaftLog().getStartIndex()
                        && follower.getSnapshotIndex() == next - 1
                        && !getLeaderState().isFollowerBootstrapping(follower);
        return !border;
    }

    @Override
    public TermIndex shouldNotifyToInstallSnapshot() {
        TermIndex first = super.shouldNotifyToInstallSnapshot();
        installing = first != null;
        return first;
    }

    @Override
    public long getWaitTimeMs() {
        boolean _ = LeaderParts.admit(getServer(), getLeaderState(), getFollower());
        believeCommit();
        unstick();
        long wait = super.getWaitTimeMs();
        if (!hasAppendEntries()) {
            wait = Math.max(wait, getHeartbeatWaitTimeMs());
        }
        return installing ? Math.max(INSTALL_POLL_MS, wait) : wait;
    }

    /**
     * Uses the follower's commit index as its match index: committed entries are the same on all
     * nodes.
     */
    private void believeCommit() {
        FollowerInfo follower = getFollower();
        long commit = Math.min(follower.getCommitIndex(), getRaftLog().getFlushIndex());
        if (commit > follower.getMatchIndex() && follower.updateMatchIndex(commit)) {
            getLeaderState().onFollowerSuccessAppendEntries(follower);
        }
    }

    private void unstick() {
        FollowerInfo follower = getFollower();
        long match = follower.getMatchIndex();
        long now = System.nanoTime();
        boolean moves = match != seenMatch || match >= getRaftLog().getLastCommittedIndex();
        boolean alive = follower.getLastRpcResponseTime().elapsedTimeMs() < ALIVE_MS;
        if (moves || installing || !alive) {
            seenMatch = match;
            seenNanos = now;
        } else if (now - seenNanos > STUCK_NANOS) {
            LOG.warn("{} answers but makes no progress: it must fetch the whole state", follower);
            seenNanos = now;
            follower.setNextIndex(0);
        }
    }
}
