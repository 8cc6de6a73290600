package io.hadron.server.api.kafkagroup;

import io.hadron.control.consumer.OffsetLags;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.KafkaGroupPage;
import io.hadron.proto.wire.KafkaGroupState;
import io.hadron.proto.wire.KafkaLag;
import io.hadron.proto.wire.KafkaLagQuestion;
import io.hadron.proto.wire.KafkaNodeRequest;
import io.hadron.proto.wire.KafkaNodeResponse;
import io.hadron.proto.wire.Position;
import io.hadron.proto.wire.Start;
import io.hadron.server.api.Api;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The questions that nodes ask each other about Kafka's groups, and their answers. Blocks. */
public final class KafkaGroupNodes {
    /** An answer between nodes holds at most 1 MB. */
    private static final int PAGE_BYTES = 256 << 10;

    private static final int PAGE_GROUPS = 500;

    private final Api.Node node;
    private final PartitionLookup lookup;
    private final OffsetLags lags = new OffsetLags(InstantSource.system());
    volatile @Nullable KafkaGroupDesk desk;

    KafkaGroupNodes(Api.Node node, PartitionLookup lookup) {
        this.node = node;
        this.lookup = lookup;
    }

    /** The order of a list. An id as the cursor would show a group that its caller may not see. */
    static long rank(String id) {
        return Integer.toUnsignedLong(id.hashCode());
    }

    /** Asks any node. The result always comes in time, if need be with a failure inside. */
    public CompletableFuture<KafkaNodeResponse> ask(
            NodeId id, KafkaNodeRequest request, long patienceMs) {
        CompletableFuture<KafkaNodeResponse> answer = new CompletableFuture<>();
        NodeInfo other = lookup.metadata().get().node(id);
        Thread.ofVirtual()
                .name("kafka-groups")
                .start(() -> {
                    try {
                        if (id.equals(node.self())) {
                            answer.complete(answer(request));
                        } else if (other == null || !other.isUp()) {
                            answer.complete(
                                    failed(ErrorCode.UNAVAILABLE, "node " + id + " is down"));
                        } else {
                            answer.complete(node.cluster().kafkaGroups(other, request));
                        }
                    } catch (IOException | InterruptedException e) {
                        answer.complete(
                                failed(ErrorCode.TIMEOUT, "node " + id + ": " + e.getMessage()));
                    } catch (RuntimeException e) {
                        answer.completeExceptionally(e);
                    }
                });
        return answer.completeOnTimeout(
                failed(ErrorCode.TIMEOUT, "node " + id + " has not answered in time"),
                patienceMs,
                TimeUnit.MILLISECONDS);
    }

    private static KafkaNodeResponse failed(ErrorCode code, String message) {
        return KafkaNodeResponse.newBuilder().setFailure(Failures.of(code, message)).build();
    }

    /** A failure is part of the answer, since a call between nodes would lose its code. */
    KafkaNodeResponse answer(KafkaNodeRequest request) throws InterruptedException {
        KafkaNodeResponse.Builder response = KafkaNodeResponse.newBuilder();
        try {
            switch (request.getOrderCase()) {
                case LIST_FROM -> response.setPage(page(request.getListFrom()));
                case DESCRIBE -> addTo(response.getPageBuilder(), request.getDescribe());
                case COMMIT -> desk().commit(request.getCommit());
                case DELETE -> desk().delete(request.getDelete());
                case COPIES -> response.addAllCopied(desk().install(request.getCopies()));
                case ORDER_NOT_SET ->
                        response.addAllLags(
                                ShardCalls.await(
                                        request.getLagsList().stream()
                                                .map(each -> lag(each, request.getTierPatienceMs()))
                                                .toList()));
            }
        } catch (RequestFailure e) {
            response.setFailure(e.failure());
        }
        return response.build();
    }

    private KafkaGroupPage page(long from) throws RequestFailure, InterruptedException {
        KafkaGroupPage.Builder page = KafkaGroupPage.newBuilder();
        List<String> ids =
                desk().ids().stream()
                        .filter(id -> rank(id) >= from)
                        .sorted(Comparator.comparingLong(KafkaGroupNodes::rank))
                        .toList();
        // After the list, which waits for the load.
        if (desk().isFull()) {
            page.addFullNodes(node.self().toString());
        }
        long bytes = 0;
        for (int i = 0; i < ids.size(); i++) {
            if ((bytes > PAGE_BYTES || i >= PAGE_GROUPS)
                    && rank(ids.get(i)) > rank(ids.get(i - 1))) {
                return page.setNext(rank(ids.get(i))).build();
            }
            bytes += addTo(page, ids.get(i));
        }
        return page.build();
    }

    /** Adds the group if it exists, and returns its size. */
    private int addTo(KafkaGroupPage.Builder page, String id)
            throws RequestFailure, InterruptedException {
        KafkaGroupState group = desk().describe(id);
        if (group == null) {
            return 0;
        }
        page.addGroups(group);
        return group.getSerializedSize();
    }

    private CompletableFuture<KafkaLag> lag(KafkaLagQuestion question, long patienceMs) {
        StreamController partition = lookup.partitions().peek(question.getGroup());
        if (partition == null || !partition.dormancy().isStandIn()) {
            var _ = lookup.partitions().consult(question.getGroup());
        }
        if (partition == null || !(partition.isServing() || partition.dormancy().isStandIn())) {
            return CompletableFuture.completedFuture(
                    unknownLag("node " + node.self() + " does not serve the partition"));
        }
        return ShardCalls.<KafkaLag>ask(
                        partition.shard(),
                        reply -> {
                            if (question.getBeforeTerm() == 0) {
                                measure(partition, question.getStart(), patienceMs, reply);
                            } else {
                                reply.answer(endBefore(partition, question.getBeforeTerm()));
                            }
                        })
                .exceptionally(failure -> unknownLag(String.valueOf(failure.getMessage())));
    }

    private void measure(
            StreamController partition, Start start, long patienceMs, Reply<KafkaLag> reply) {
        new ReadRules(partition)
                .resolve(
                        start,
                        new ReadRules(partition).ownTeam(),
                        Reply.of(
                                offset -> {
                                    // Kafka's tools would show a negative lag for a position after
                                    // a term's
                                    // start.
                                    long highest =
                                            start.getPosition() == Position.OFFSET
                                                    ? offset
                                                    : new KafkaOffsets(partition).highWatermark();
                                    lags.measure(
                                            partition,
                                            Math.min(offset, highest),
                                            patienceMs,
                                            reply);
                                },
                                reply::fail));
    }

    private static KafkaLag endBefore(StreamController partition, long term) {
        if (!partition.dormancy().hasFigures() || partition.log().term() < term) {
            return unknownLag(partition.place() + " is starting");
        }
        long end = partition.log().terms().endOf(term - 1, partition.log().committedEnd());
        return KafkaLag.newBuilder()
                .setOffset(Math.max(end, new KafkaOffsets(partition).start()))
                .build();
    }

    static KafkaLag unknownLag(String problem) {
        return KafkaLag.newBuilder().setProblem(problem).build();
    }

    public static boolean anyListens(MetadataView view) {
        return view.nodes().stream()
                .anyMatch(each -> each.properties().containsKey("kafkaAddress"));
    }

    public KafkaGroupDesk desk() throws RequestFailure {
        KafkaGroupDesk known = desk;
        if (known == null) {
            throw new RequestFailure(
                    ErrorCode.UNAVAILABLE,
                    "node "
                            + node.self()
                            + " runs no Kafka listener; every node needs kafka.enabled");
        }
        return known;
    }
}
