package io.hadron.raft.peer;

import io.hadron.core.cluster.controller.ControllerMember;
import io.hadron.core.cluster.controller.ControllerMember.MemberRole;
import io.hadron.core.model.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** The present state of the Raft group on this node. Thread-safe. */
public final class RaftView {
    private final RaftServer server;
    private final RaftGroupId groupId;

    public RaftView(RaftServer server, RaftGroupId groupId) {
        this.server = server;
        this.groupId = groupId;
    }

    /** The members of the Raft group. */
    public record Members(List<RaftPeer> voters, List<RaftPeer> listeners) {
        public Members {
            voters = List.copyOf(voters);
            listeners = List.copyOf(listeners);
        }

        public boolean isVoter(RaftPeerId id) {
            return find(voters, id) != null;
        }

        public @Nullable RaftPeer find(RaftPeerId id) {
            RaftPeer voter = find(voters, id);
            return voter != null ? voter : find(listeners, id);
        }

        private static @Nullable RaftPeer find(List<RaftPeer> peers, RaftPeerId id) {
            for (RaftPeer peer : peers) {
                if (peer.getId().equals(id)) {
                    return peer;
                }
            }
            return null;
        }
    }

    public RaftServer.Division division() {
        try {
            return server.getDivision(groupId);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public RaftPeerId self() {
        return server.getId();
    }

    public RaftGroupId groupId() {
        return groupId;
    }

    public @Nullable RaftPeerId leader() {
        return division().getInfo().getLeaderId();
    }

    public boolean leads() {
        return division().getInfo().isLeader();
    }

    /** Whether this node leads and has applied all entries that were committed before its term. */
    public boolean leadsReady() {
        return division().getInfo().isLeaderReady();
    }

    /** The members that have not answered within an election timeout. Only a leader has any. */
    List<RaftPeer> silentFollowers() {
        Members members = members();
        long timeoutMs = division().properties().maxRpcTimeoutMs();
        List<RaftPeer> silent = new ArrayList<>();
        var role = division().getInfo().getRoleInfoProto();
        for (ServerRpcProto follower : role.getLeaderInfo().getFollowerInfoList()) {
            RaftPeer member = members.find(RaftPeerId.valueOf(follower.getId().getId()));
            if (member != null
                    && !member.getId().equals(self())
                    && follower.getLastRpcElapsedTimeMs() > timeoutMs) {
                silent.add(member);
            }
        }
        return silent;
    }

    public Members members() {
        RaftConfiguration conf = division().getRaftConf();
        return new Members(
                List.copyOf(conf.getCurrentPeers(RaftPeerRole.FOLLOWER)),
                List.copyOf(conf.getCurrentPeers(RaftPeerRole.LISTENER)));
    }

    /**
     * Whether this node's log ends with an unfinished change of members. During the change,
     * majorities of both the old and the new voters are needed.
     */
    public boolean isChanging() {
        return !division().getRaftConf().getPreviousPeers().isEmpty();
    }

    /** Whether an unfinished change makes this node a voter. */
    public boolean isBecomingVoter() {
        return isChanging()
                && members().isVoter(self())
                && division().getRaftConf().getPreviousPeers().stream()
                        .noneMatch(peer -> peer.getId().equals(self()));
    }

    /** Whether the present members are committed, so that no new leader can undo them. */
    public boolean isSettled() {
        RaftServer.Division division = division();
        return !isChanging()
                && division.getRaftLog().getLastCommittedIndex()
                        >= division.getRaftConf().getLogEntryIndex();
    }

    public List<ControllerMember> describe() {
        RaftServer.Division division = division();
        RaftPeerId leader = division.getInfo().getLeaderId();
        Map<RaftPeerId, Long> commits = new HashMap<>();
        long newest = division.getRaftLog().getLastCommittedIndex();
        for (CommitInfoProto info : division.getCommitInfos()) {
            commits.put(RaftPeerId.valueOf(info.getServer().getId()), info.getCommitIndex());
            newest = Math.max(newest, info.getCommitIndex());
        }
        Members members = members();
        List<ControllerMember> all = new ArrayList<>();
        add(all, members.voters(), MemberRole.VOTER, leader, commits, newest);
        add(all, members.listeners(), MemberRole.LISTENER, leader, commits, newest);
        all.sort(Comparator.comparing(ControllerMember::node));
        return all;
    }

    private static void add(
            List<ControllerMember> all,
            Collection<RaftPeer> peers,
            MemberRole role,
            @Nullable RaftPeerId leader,
            Map<RaftPeerId, Long> commits,
            long newest) {
        for (RaftPeer peer : peers) {
            Long commit = commits.get(peer.getId());
            NodeId node = Peers.node(peer.getId());
            long lag = commit == null || commit < 0 ? -1 : Math.max(0, newest - commit);
            all.add(
                    new ControllerMember(
                            node, peer.getAddress(), role, peer.getId().equals(leader), lag));
        }
    }
}
