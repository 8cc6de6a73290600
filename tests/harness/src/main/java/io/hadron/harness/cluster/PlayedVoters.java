package io.hadron.harness.cluster;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/**
 * Plays two voters of the cluster controller, whose nodes are down, towards the third. No fault of
 * the network could make their messages arrive within microseconds of each other.
 */
public final class PlayedVoters implements AutoCloseable {
    private static final long ANSWER_SECONDS = 30;

    /** The order in which the two messages of a race are sent. */
    public enum Order {
        ENTRY_FIRST,
        VOTE_FIRST,
        AT_ONCE
    }

    /** The ids of the cluster and of its three nodes. */
    public record Cast(String cluster, String follower, String leader, String candidate) {}

    /** The follower's answers to a leader's entry, and to a candidate that lacks this entry. */
    public record Answers(boolean confirmed, boolean voted) {}

    private final Cast cast;
    private final ManagedChannel leader;
    private final ManagedChannel candidate;

    public PlayedVoters(Node follower, Cast cast) {
        this.cast = cast;
        int port = Integer.parseInt(follower.setting("HADRON_CONTROLLER_PORT"));
        leader = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        candidate = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    }

    /** Sends the first entry of a new leader, and a request for the vote in the term after it. */
    public Answers race(Order order) {
        var now = ask(vote(0, TermIndexProto.getDefaultInstance()).setPreVote(true)).join();
        long term = now.getTerm() + 1;
        TermIndexProto last = now.getLastEntry();
        var request = vote(term + 1, last);
        CompletableFuture<RequestVoteReplyProto> voted;
        CompletableFuture<AppendEntriesReplyProto> confirmed;
        if (order == Order.VOTE_FIRST) {
            voted = ask(request);
            var _ = voted.join();
            confirmed = append(term, last);
        } else {
            confirmed = append(term, last);
            if (order == Order.ENTRY_FIRST) {
                var _ = confirmed.join();
            }
            voted = ask(request);
        }
        return new Answers(
                confirmed.join().getResult() == AppendResult.SUCCESS,
                voted.join().getServerReply().getSuccess());
    }

    private CompletableFuture<AppendEntriesReplyProto> append(long term, TermIndexProto last) {
        // An entry of this kind changes no metadata.
        var entry =
                LogEntryProto.newBuilder()
                        .setTerm(term)
                        .setIndex(last.getIndex() + 1)
                        .setMetadataEntry(MetadataProto.getDefaultInstance());
        var reply = new CompletableFuture<AppendEntriesReplyProto>();
        var stream = RaftServerProtocolServiceGrpc.newStub(leader).appendEntries(into(reply));
        stream.onNext(
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(from(cast.leader()))
                        .setLeaderTerm(term)
                        .setPreviousLog(last)
                        .addEntries(entry)
                        .build());
        // Ratis drops the answers of a stream that has been completed.
        return reply.orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .whenComplete((_, _) -> stream.onCompleted());
    }

    private CompletableFuture<RequestVoteReplyProto> ask(RequestVoteRequestProto.Builder request) {
        var reply = new CompletableFuture<RequestVoteReplyProto>();
        RaftServerProtocolServiceGrpc.newStub(candidate).requestVote(request.build(), into(reply));
        return reply.orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS);
    }

    private RequestVoteRequestProto.Builder vote(long term, TermIndexProto last) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(from(cast.candidate()))
                .setCandidateTerm(term)
                .setCandidateLastEntry(last);
    }

    private RaftRpcRequestProto from(String sender) {
        ByteString group = RaftGroupId.valueOf(UUID.fromString(cast.cluster())).toByteString();
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8("n" + sender))
                .setReplyId(ByteString.copyFromUtf8("n" + cast.follower()))
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group))
                .build();
    }

    private static <T> StreamObserver<T> into(CompletableFuture<T> reply) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T value) {
                reply.complete(value);
            }

            @Override
            public void onError(Throwable failure) {
                reply.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        };
    }

    @Override
    public void close() {
        leader.shutdownNow();
        candidate.shutdownNow();
    }
}
