package io.hadron.server.api.tier;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.TierDamagedFile;
import io.hadron.proto.wire.TierNodeRequest;
import io.hadron.proto.wire.TierPartitionStatus;
import io.hadron.proto.wire.TierStatusRequest;
import io.hadron.proto.wire.TierStatusResponse;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.Target;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.cluster.ClusterSight;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the status of tiered partitions from their leaders, page by page. The methods block. */
record TierSurvey(LedTiers led, ClusterSight cluster, FreshMetadata fresh) {

    private static final int PAGE = 2_000;
    private static final long NODE_PATIENCE_MS = 3_000;
    private static final Executor THREADS =
            task -> Thread.ofVirtual().name("tier-status").start(task);

    TierStatusResponse page(TierStatusRequest request, Guard guard)
            throws RequestFailure, InterruptedException {
        if (request.getAfter() == 0 && !request.getOnlyProblems()) {
            // The caller may just have changed the stream through another node.
            fresh.catchUp();
        }
        MetadataView view = led.metadata().get();
        List<ControlGroup> groups =
                streams(view, request, guard)
                        .flatMap(stream -> LedTiers.tiered(view, stream))
                        .filter(group -> group.id().value() > request.getAfter())
                        .sorted(Comparator.comparing(ControlGroup::id))
                        .limit(PAGE)
                        .toList();
        Map<Long, TierPartitionStatus> answers = askLeaders(view, groups);
        boolean seesBucket = guard.allows(Right.CLUSTER_VIEW, Target.CLUSTER);
        TierStatusResponse.Builder page = TierStatusResponse.newBuilder();
        for (ControlGroup group : groups) {
            TierPartitionStatus row = answers.get(group.id().value());
            if (row == null) {
                row =
                        LedTiers.unknown(
                                view,
                                group,
                                "its leader, node "
                                        + Dormancy.contact(view, group)
                                        + ", has not answered");
            }
            if (!request.getOnlyProblems() || !row.getTrouble().isEmpty()) {
                page.addPartitions(seesBucket ? row : withoutBucket(row));
            }
        }
        if (seesBucket && request.getOnlyProblems() && request.getAfter() == 0) {
            page.addAllPartitions(askNodes(view));
        }
        return page.setNext(groups.size() < PAGE ? 0 : groups.getLast().id().value()).build();
    }

    private static Stream<StreamInfo> streams(
            MetadataView view, TierStatusRequest request, Guard guard) throws RequestFailure {
        if (!request.getStream().isEmpty()) {
            return Stream.of(stream(view, request.getStream()));
        }
        String namespace = request.getNamespace();
        return view.streams().stream()
                .filter(stream ->
                        namespace.isEmpty() || namespace.equals(stream.name().namespace().value()))
                .filter(guard::shows);
    }

    static StreamInfo stream(MetadataView view, String name) throws RequestFailure {
        StreamInfo stream;
        try {
            stream = view.stream(QualifiedName.parse(name));
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_NAME, String.valueOf(e.getMessage()));
        }
        if (stream == null) {
            throw new RequestFailure(ErrorCode.UNKNOWN_STREAM, "there is no stream " + name);
        }
        return stream;
    }

    /** A store's own words may name its hosts, paths and accounts, so none of them is passed on. */
    private static TierPartitionStatus withoutBucket(TierPartitionStatus row) {
        String summary =
                switch (row.getTrouble()) {
                    case "unreachable" -> "the tier does not answer, or refuses requests";
                    case "conflict" -> "the tier has a pack that this cluster has not written";
                    default -> null;
                };
        return summary == null
                ? row
                : row.toBuilder()
                        .setProblem(summary + " (the details need the right cluster: view)")
                        .build();
    }

    private Map<Long, TierPartitionStatus> askLeaders(
            MetadataView view, List<ControlGroup> groups) {
        Map<NodeId, List<Long>> byLeader = new HashMap<>();
        groups.forEach(group ->
                byLeader.computeIfAbsent(Dormancy.contact(view, group), _ -> new ArrayList<>())
                        .add(group.id().value()));
        List<CompletableFuture<List<TierPartitionStatus>>> calls = new ArrayList<>();
        for (var share : byLeader.entrySet()) {
            NodeInfo leader = view.node(share.getKey());
            share.getValue().stream()
                    .gather(Gatherers.windowFixed(LedTiers.PARTITIONS_PER_CALL))
                    .map(ids ->
                            begin(leader, TierNodeRequest.newBuilder().addAllGroups(ids).build()))
                    .forEach(calls::add);
        }
        return calls.stream()
                .flatMap(call -> call.join().stream())
                .collect(Collectors.toMap(TierPartitionStatus::getGroup, row -> row));
    }

    /** Tells a partition's leader of damage, so that it is a finding before a reader meets it. */
    void tellLeader(ControlGroup group, long offset, String what) {
        MetadataView view = led.metadata().get();
        TierNodeRequest request =
                TierNodeRequest.newBuilder()
                        .addGroups(group.id().value())
                        .setDamaged(TierDamagedFile.newBuilder().setFirst(offset).setProblem(what))
                        .build();
        var _ = begin(view.node(Dormancy.contact(view, group)), request);
    }

    /** Asks for the troubles of followers, of deleted streams, and of the tier's owner. */
    private List<TierPartitionStatus> askNodes(MetadataView view) {
        if (view.tierIdentity() == null) {
            return List.of();
        }
        TierNodeRequest request = TierNodeRequest.newBuilder().setDeletions(true).build();
        var calls = view.nodes().stream().map(node -> begin(node, request)).toList();
        return calls.stream().flatMap(call -> call.join().stream()).distinct().toList();
    }

    private CompletableFuture<List<TierPartitionStatus>> begin(
            @Nullable NodeInfo node, TierNodeRequest request) {
        return CompletableFuture.supplyAsync(() -> ask(node, request), THREADS)
                .completeOnTimeout(List.of(), NODE_PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    /** Returns nothing if the leader is out of reach. */
    private List<TierPartitionStatus> ask(@Nullable NodeInfo leader, TierNodeRequest request) {
        if (leader == null || !leader.isUp()) {
            return List.of();
        }
        try {
            return (leader.id().equals(led.self())
                            ? led.answer(request)
                            : cluster.tiers(leader, request))
                    .getPartitionsList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
