package io.hadron.raft.transport;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Lets a follower confirm entries only when they are synced, and only in their leader's term.
 *
 * <p>Ratis confirms an entry before its sync if the entry replaces a truncated one (RATIS-2906), or
 * arrives a second time. It also confirms after the node has moved on to a newer term (RATIS-2644).
 * The caller must pass one message at a time.
 */
final class ConfirmedAppends {
    /** The log reports no sync, so a confirmation that came too early polls for it. */
    private static final Executor SOON =
            CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS);

    /**
     * Completes when the log has carried out all appends so far. Until then a truncation may be
     * queued, and the synced index may refer to the entries that it will remove.
     */
    private CompletableFuture<?> earlier = CompletableFuture.completedFuture(null);

    /** Returns the answer for the leader, given Ratis's answer. */
    CompletableFuture<AppendEntriesReplyProto> confirm(
            RaftServer.Division division,
            AppendEntriesRequestProto request,
            CompletableFuture<AppendEntriesReplyProto> answer) {
        if (request.getEntriesCount() > 0) {
            earlier = CompletableFuture.allOf(earlier, answer).exceptionally(_ -> null);
        }
        CompletableFuture<?> written = request.getEntriesCount() > 0 ? earlier : answer;
        long term = request.getLeaderTerm();
        return answer.thenCompose(reply ->
                reply.getResult() == AppendResult.SUCCESS
                        ? written.thenCompose(_ -> whenSynced(division, term, reply))
                        : answer);
    }

    /** Ratis drops its queued writes when it installs a state, and never answers their appends. */
    InstallSnapshotReplyProto afterInstall(InstallSnapshotReplyProto reply) {
        if (reply.getResult() == InstallSnapshotResult.SNAPSHOT_INSTALLED) {
            earlier = CompletableFuture.completedFuture(null);
        }
        return reply;
    }

    private static CompletableFuture<AppendEntriesReplyProto> whenSynced(
            RaftServer.Division division, long term, AppendEntriesReplyProto reply) {
        var result = new CompletableFuture<AppendEntriesReplyProto>();
        poll(division, term, reply, result);
        return result;
    }

    private static void poll(
            RaftServer.Division division,
            long term,
            AppendEntriesReplyProto reply,
            CompletableFuture<AppendEntriesReplyProto> result) {
        // The term is read last, because a newer leader's entries also raise the synced index.
        boolean synced = division.getRaftLog().getFlushIndex() >= reply.getMatchIndex();
        long now = division.getInfo().getCurrentTerm();
        if (now != term) {
            result.complete(refusal(reply, now));
        } else if (synced) {
            result.complete(reply);
        } else if (division.getInfo().isAlive()) {
            SOON.execute(() -> poll(division, term, reply, result));
        } else {
            result.completeExceptionally(new IOException("the log was closed before its sync"));
        }
    }

    private static AppendEntriesReplyProto refusal(AppendEntriesReplyProto reply, long term) {
        return reply.toBuilder()
                .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
                .setResult(AppendResult.NOT_LEADER)
                .setTerm(term)
                .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
                .build();
    }
}
