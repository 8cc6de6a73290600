package io.hadron.client.internal.admin;

import com.google.protobuf.InvalidProtocolBufferException;
import io.hadron.client.HadronException;
import io.hadron.client.StartAt;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Starts;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.net.Connection;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.OffsetRequest;
import io.hadron.proto.wire.OffsetResponse;
import io.hadron.proto.wire.PartitionInfo;
import io.hadron.proto.wire.StateExportRequest;
import io.hadron.proto.wire.StateExportResponse;
import io.hadron.proto.wire.StateQuestion;
import io.hadron.proto.wire.StreamInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** The questions of a link to its source. Each makes one attempt. Thread-safe; nothing blocks. */
public final class SourceCalls {
    /** A node runs a limited number of requests at a time. */
    private static final int STREAMS_AT_ONCE = 32;

    private static final int ENDS_AT_ONCE = 256;

    /**
     * Streams by name. A stream that is in neither map does not exist.
     *
     * @param wentBack whether the client already knew a later term or id of one of them
     */
    public record Streams(
            String clusterId,
            Map<String, StreamMetadata> found,
            Map<String, HadronException> forbidden,
            Set<String> dense,
            boolean wentBack) {}

    private final Lane lane;

    public SourceCalls(Lane lane) {
        this.lane = lane;
    }

    /**
     * Finds streams. A missing or forbidden one does not hide the others.
     *
     * @param fresh whether the node must ask its cluster controller first
     */
    public CompletableFuture<Streams> streams(List<String> names, boolean fresh) {
        return CompletableFuture.supplyAsync(lane::anyNode, lane.loop())
                .thenCompose(opening -> opening)
                .thenComposeAsync(node -> streamsAt(node, names, fresh), lane.loop());
    }

    private CompletableFuture<Streams> streamsAt(
            Connection node, List<String> names, boolean fresh) {
        Streams all =
                new Streams(
                        node.welcome().getClusterId(),
                        new HashMap<>(),
                        new HashMap<>(),
                        new HashSet<>(),
                        false);
        List<StreamInfo> known =
                names.stream()
                        .flatMap(name -> Stream.ofNullable(lane.known(StreamName.parse(name))))
                        .toList();
        return ask(node, names, fresh, all)
                .thenApply(done ->
                        new Streams(
                                all.clusterId(),
                                all.found(),
                                all.forbidden(),
                                all.dense(),
                                known.stream().anyMatch(before -> wentBack(before, all))));
    }

    private static boolean wentBack(StreamInfo before, Streams all) {
        StreamMetadata now = all.found().get(before.getNamespace() + "/" + before.getName());
        if (now == null || now.id() != before.getId()) {
            return now != null && now.id() < before.getId();
        }
        return now.partitions().stream()
                .limit(before.getPartitionsCount())
                .anyMatch(at -> wentBack(before.getPartitions(at.index()), at));
    }

    /** After a restore, a term may repeat with another leader, and an id with another group. */
    private static boolean wentBack(PartitionInfo before, StreamMetadata.PartitionMetadata now) {
        boolean otherLeader =
                !now.leader().isEmpty()
                        && !before.getLeader().isEmpty()
                        && !now.leader().equals(before.getLeader());
        return now.group() != before.getGroup()
                || now.term() < before.getTerm()
                || (now.term() == before.getTerm() && otherLeader);
    }

    private CompletableFuture<Void> ask(
            Connection node, List<String> names, boolean fresh, Streams all) {
        MetadataRequest request =
                MetadataRequest.newBuilder().addAllStreams(names).setFresh(fresh).build();
        return Calls.send(
                        node,
                        Method.METADATA,
                        request,
                        MetadataResponse.parser(),
                        lane.requestTimeout())
                .thenAccept(answer -> {
                    lane.learn(answer);
                    answer.getStreamsList().stream()
                            .filter(StreamInfo::getDense)
                            .forEach(one ->
                                    all.dense().add(one.getNamespace() + "/" + one.getName()));
                    for (StreamMetadata one : FromWire.metadata(answer)) {
                        all.found().put(one.namespace() + "/" + one.name(), one);
                    }
                })
                .exceptionallyCompose(failure -> {
                    HadronException error = Calls.errorOf(failure);
                    if (error.code() != ErrorCode.FORBIDDEN) {
                        lane.shun(node);
                        throw error;
                    }
                    if (names.size() == 1) {
                        all.forbidden().put(names.get(0), error);
                        return CompletableFuture.completedFuture(null);
                    }
                    return inWaves(
                            names, STREAMS_AT_ONCE, name -> ask(node, List.of(name), fresh, all));
                });
    }

    /** Returns the committed ends by control group. A partition whose leader fails has none. */
    public CompletableFuture<Map<Long, Long>> ends(
            List<StreamMetadata.PartitionMetadata> partitions) {
        Map<Long, Long> ends = new HashMap<>();
        return inWaves(
                        partitions,
                        ENDS_AT_ONCE,
                        at ->
                                end(at).thenAccept(answer ->
                                                ends.put(at.group(), answer.getCommittedEnd()))
                                        .exceptionally(failure -> null))
                .thenApply(done -> ends);
    }

    /**
     * Sends a {@code StateQuestion} to a node, and returns its {@code StatePage}. Both are bytes,
     * since the client relocates their classes.
     */
    public CompletableFuture<byte[]> state(String leader, byte[] question) {
        StateExportRequest.Builder request = StateExportRequest.newBuilder();
        try {
            request.addQuestions(StateQuestion.parseFrom(question));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the question is malformed", e);
        }
        return CompletableFuture.supplyAsync(() -> lane.node(leader), lane.loop())
                .thenCompose(opening -> opening)
                .thenComposeAsync(
                        node ->
                                Calls.send(
                                        node,
                                        Method.STATE_EXPORT,
                                        request.build(),
                                        StateExportResponse.parser(),
                                        lane.requestTimeout()),
                        lane.loop())
                .thenApply(answer -> answer.getPages(0).toByteArray());
    }

    private CompletableFuture<OffsetResponse> end(StreamMetadata.PartitionMetadata at) {
        OffsetRequest request =
                OffsetRequest.newBuilder()
                        .setGroup(at.group())
                        .setStart(Starts.wire(StartAt.latest()))
                        .build();
        return lane.node(at.leader())
                .thenCompose(node ->
                        Calls.send(
                                node,
                                Method.OFFSET,
                                request,
                                OffsetResponse.parser(),
                                lane.requestTimeout()));
    }

    private <T> CompletableFuture<Void> inWaves(
            List<T> items, int size, Function<T, CompletableFuture<Void>> call) {
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (int from = 0; from < items.size(); from += size) {
            List<T> wave = items.subList(from, Math.min(items.size(), from + size));
            done =
                    done.thenComposeAsync(
                            before ->
                                    CompletableFuture.allOf(
                                            wave.stream()
                                                    .map(call)
                                                    .toArray(CompletableFuture<?>[]::new)),
                            lane.loop());
        }
        return done;
    }
}
