package io.hadron.raft.transport;

import io.hadron.raft.machine.ControllerStateMachine;
import io.hadron.raft.peer.Peers;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Refuses messages of other members that Ratis would accept.
 *
 * <ul>
 *   <li>Ratis does not check the addressee of a message. A new node at the address of a dead member
 *       would acknowledge entries and vote in that member's name. A leader could even follow
 *       itself. Here only the addressee answers.
 *   <li>A removed node that comes back must not lead, although other lost nodes may have elected
 *       it.
 *   <li>A Ratis leader orders every node that asks for a vote and is not a voter to shut down. That
 *       would include a voter that was cut off while it became a listener. Here a listener is only
 *       refused, and learns of the change from the log.
 *   <li>Two Ratis candidates with equal logs grant each other's pre-vote, and then split the votes.
 *       Here the candidate with the smaller name refuses, if it has only just stood.
 *   <li>Ratis accepts entries under its lock, but logs them after it. In between, the node could
 *       vote for a candidate without these entries, or confirm a newer leader's entries, which the
 *       older ones would then replace. Here only one message at a time changes the log or the term.
 * </ul>
 */
public final class MemberAnswers {
    /** Two candidacies are a tie within this fraction of the election timeout. */
    private static final int TIE_SHARE = 8;

    private MemberAnswers() {}

    /** Wraps a server for the transport. */
    static RaftServer of(RaftServer server) {
        var round = new ElectionRound();
        var appends = new ConfirmedAppends();
        InvocationHandler handler =
                (_, method, arguments) -> {
                    RaftRpcRequestProto request =
                            method.getParameterCount() == 0 ? null : request(arguments[0]);
                    if (request == null) {
                        return call(server, method, arguments);
                    }
                    requireAddressee(server, request);
                    requireMember(server, request, arguments[0]);
                    if (arguments[0] instanceof ReadIndexRequestProto) {
                        return call(server, method, arguments);
                    }
                    RaftServer.Division division = division(server, request);
                    synchronized (appends) {
                        round.releaseAnswers(division);
                        return switch (arguments[0]) {
                            case AppendEntriesRequestProto append ->
                                    appends.confirm(
                                            division, append, server.appendEntriesAsync(append));
                            case InstallSnapshotRequestProto install ->
                                    appends.afterInstall(server.installSnapshot(install));
                            case RequestVoteRequestProto vote -> vote(server, vote);
                            default -> call(server, method, arguments);
                        };
                    }
                };
        return (RaftServer)
                Proxy.newProxyInstance(
                        RaftServer.class.getClassLoader(),
                        new Class<?>[] {RaftServer.class},
                        handler);
    }

    private static Object call(RaftServer server, Method method, Object[] arguments)
            throws Throwable {
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static RequestVoteReplyProto vote(RaftServer server, RequestVoteRequestProto asked)
            throws IOException {
        return breakTie(server, asked, soften(server, asked, server.requestVote(asked)));
    }

    /** The sender and the addressee of a message between members, or null for other messages. */
    private static @Nullable RaftRpcRequestProto request(Object message) {
        return switch (message) {
            case AppendEntriesRequestProto append -> append.getServerRequest();
            case RequestVoteRequestProto vote -> vote.getServerRequest();
            case InstallSnapshotRequestProto install -> install.getServerRequest();
            case StartLeaderElectionRequestProto start -> start.getServerRequest();
            case ReadIndexRequestProto read -> read.getServerRequest();
            default -> null;
        };
    }

    private static RaftServer.Division division(RaftServer server, RaftRpcRequestProto request)
            throws IOException {
        return server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
    }

    private static void requireMember(
            RaftServer server, RaftRpcRequestProto request, Object message) throws IOException {
        RaftServer.Division division = division(server, request);
        if (message instanceof RequestVoteRequestProto
                || !(division.getStateMachine() instanceof ControllerStateMachine machine)) {
            return; // Ratis refuses the vote of a removed node, and orders it to shut down
        }
        RaftPeerId sender = RaftPeerId.valueOf(request.getRequestorId());
        if (machine.state().wasRemoved(Peers.node(sender))
                && division.getRaftConf()
                                .getPeer(sender, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                        == null) {
            throw new IOException(sender + " was removed from the cluster");
        }
        if (message instanceof AppendEntriesRequestProto append
                && append.hasPreviousLog()
                && !machine.isOfThisHistory(TermIndex.valueOf(append.getPreviousLog()))) {
            throw new IOException("this node was left behind when the cluster was taken over");
        }
    }

    private static void requireAddressee(RaftServer server, RaftRpcRequestProto request)
            throws IOException {
        if (!request.getReplyId().equals(server.getId().toByteString())) {
            throw new IOException(
                    "this is "
                            + server.getId()
                            + ", the message is for "
                            + RaftPeerId.valueOf(request.getReplyId()));
        }
    }

    private static RequestVoteReplyProto soften(
            RaftServer server, RequestVoteRequestProto asked, RequestVoteReplyProto answer)
            throws IOException {
        RaftRpcRequestProto request = asked.getServerRequest();
        boolean listens =
                division(server, request)
                                .getRaftConf()
                                .getPeer(
                                        RaftPeerId.valueOf(request.getRequestorId()),
                                        RaftPeerRole.LISTENER)
                        != null;
        return listens ? answer.toBuilder().setShouldShutdown(false).build() : answer;
    }

    private static RequestVoteReplyProto breakTie(
            RaftServer server, RequestVoteRequestProto asked, RequestVoteReplyProto answer)
            throws IOException {
        RaftRpcRequestProto request = asked.getServerRequest();
        if (!asked.getPreVote()
                || !asked.getCandidateLastEntry().equals(answer.getLastEntry())
                || server.getId().toString().compareTo(request.getRequestorId().toStringUtf8()) > 0
                || !hasJustStood(division(server, request))) {
            return answer;
        }
        return answer.toBuilder()
                .setServerReply(answer.getServerReply().toBuilder().setSuccess(false))
                .build();
    }

    /** An older candidacy may have failed already, and must not block the others. */
    private static boolean hasJustStood(RaftServer.Division division) {
        return division.getInfo().isCandidate()
                && division.getInfo().getRoleInfoProto().getRoleElapsedTimeMs()
                        < division.properties().minRpcTimeoutMs() / TIE_SHARE;
    }
}
