package io.hadron.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.NodeId;
import io.hadron.launch.LocalPorts;
import io.hadron.raft.ControllerConfig.Mode;
import io.hadron.raft.ControllerConfig.Timing;
import io.hadron.raft.controller.ControllerCluster;
import io.hadron.raft.peer.Peers;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/** Node 1 is real, and leads alone at first. The test plays the nodes 2 and 3. */
public final class PlayedVoters implements AutoCloseable {
    /** An election timeout that no test reaches. */
    public static final Duration NEVER = Duration.ofMinutes(5);

    public final ControllerCluster cluster;
    public final RaftServer.Division division;
    private final RaftServer answers;

    public PlayedVoters(Path dir, Duration electionTimeout) throws Exception {
        cluster = new ControllerCluster(dir, new Timing(electionTimeout, Duration.ofSeconds(30)));
        cluster.start(1, Mode.BOOTSTRAP);
        assertThat(cluster.leader()).isEqualTo(1);
        division = cluster.raft(1).view().division();
        answers = MemberAnswers.of(cluster.raft(1).server());
    }

    /** Afterwards all three nodes vote, and node 2 leads. */
    public void join() throws Exception {
        var members = RaftConfigurationProto.newBuilder();
        for (int node = 1; node <= 3; node++) {
            String address =
                    node == 1 ? cluster.raft(1).address() : "127.0.0.1:" + LocalPorts.free();
            members.addPeers(Peers.voter(new NodeId(node), address).getRaftPeerProto());
        }
        long term = term() + 1;
        var entry = entry(term, last()).setConfigurationEntry(members);
        var reply = answers.appendEntriesAsync(message(2, term, last()).addEntries(entry).build());
        assertThat(reply.get().getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    public long term() {
        return division.getInfo().getCurrentTerm();
    }

    public TermIndex last() {
        return division.getRaftLog().getLastEntryTermIndex();
    }

    public CompletableFuture<AppendEntriesReplyProto> heartbeat(int leader, long term)
            throws IOException {
        return answers.appendEntriesAsync(message(leader, term, last()).build());
    }

    /** Sends one entry. The entry is in the log when this returns, but may not be synced. */
    CompletableFuture<AppendEntriesReplyProto> append(int leader, long term, TermIndex previous)
            throws IOException {
        var entry = entry(term, previous).setMetadataEntry(MetadataProto.getDefaultInstance());
        return answers.appendEntriesAsync(
                message(leader, term, previous).addEntries(entry).build());
    }

    /** Asks for the vote, for a log that ends with this entry. */
    public boolean getsVote(int candidate, long term, TermIndex last) throws IOException {
        var request =
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(from(candidate))
                        .setCandidateTerm(term)
                        .setCandidateLastEntry(last.toProto());
        return answers.requestVote(request.build()).getServerReply().getSuccess();
    }

    /** Tells whether any thread of this process matches the predicate. */
    public static boolean anyThread(Predicate<ThreadInfo> state) {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .anyMatch(state);
    }

    private static LogEntryProto.Builder entry(long term, TermIndex previous) {
        return LogEntryProto.newBuilder().setTerm(term).setIndex(previous.getIndex() + 1);
    }

    private AppendEntriesRequestProto.Builder message(int leader, long term, TermIndex previous) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(from(leader))
                .setLeaderTerm(term)
                .setPreviousLog(previous.toProto());
    }

    private RaftRpcRequestProto from(int node) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(Peers.id(new NodeId(node)).toByteString())
                .setReplyId(division.getId().toByteString())
                .setRaftGroupId(
                        RaftGroupIdProto.newBuilder()
                                .setId(division.getMemberId().getGroupId().toByteString()))
                .build();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
