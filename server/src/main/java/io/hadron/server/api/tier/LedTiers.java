package io.hadron.server.api.tier;

import io.hadron.control.node.Partitions;
import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.NodeTier;
import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.TierUse;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.tier.RowRules;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.TierStatus;
import io.hadron.proto.wire.TierDamagedFile;
import io.hadron.proto.wire.TierLocalStatus;
import io.hadron.proto.wire.TierNodeRequest;
import io.hadron.proto.wire.TierPartitionStatus;
import io.hadron.proto.wire.TierStatusResponse;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the status of the tiered partitions for which this node answers. It waits only for shards,
 * and wakes no partition.
 */
public record LedTiers(NodeId self, Supplier<MetadataView> metadata, Partitions partitions) {

    /** With the limit of a problem, this keeps an answer between nodes below 1 MB. */
    static final int PARTITIONS_PER_CALL = 400;

    private static final int LONGEST_PROBLEM = 600;
    private static final int GAPS_PER_PARTITION = 50;
    private static final long SHARD_PATIENCE_MS = 2_000;

    /** Returns all of them, for a scrape. */
    public List<TierPartitionStatus> all() {
        MetadataView view = metadata.get();
        return read(
                view,
                view.streams().stream()
                        .flatMap(stream -> tiered(view, stream))
                        .filter(group -> Dormancy.contact(view, group).equals(self)));
    }

    TierStatusResponse answer(TierNodeRequest request) {
        if (request.getDeletions()) {
            return ofNode();
        }
        if (request.hasDamaged() && request.getGroupsCount() == 1) {
            note(request.getGroups(0), request.getDamaged());
        }
        MetadataView view = metadata.get();
        Stream<ControlGroup> groups =
                request.getGroupsList().stream()
                        .limit(PARTITIONS_PER_CALL)
                        .filter(id -> id > 0)
                        .flatMap(
                                id -> Stream.ofNullable(view.controlGroup(new ControlGroupId(id))));
        return TierStatusResponse.newBuilder().addAllPartitions(read(view, groups)).build();
    }

    private void note(long group, TierDamagedFile damage) {
        StreamController partition = partitions.peek(group);
        if (partition != null) {
            partition
                    .shard()
                    .execute(() -> {
                        var tier = partition.tier();
                        if (tier != null) {
                            tier.noteDamage(damage.getFirst(), damage.getProblem());
                        }
                    });
        }
    }

    /** Returns the troubles that no leader of a partition reports. */
    private TierStatusResponse ofNode() {
        NodeTier tier = partitions.tier();
        TierStatusResponse.Builder answer = TierStatusResponse.newBuilder();
        if (tier != null) {
            String obstacle = tier.owner().obstacle();
            String unseen = tier.unseen();
            add(answer, "unreachable", tier.deletedFolders().problem());
            add(
                    answer,
                    "unreachable",
                    obstacle == null ? null : "expired packs stay in the tier: " + obstacle);
            add(answer, "owner", tier.owner().dispute(self));
            add(
                    answer,
                    "unseen",
                    unseen == null
                            ? null
                            : "Node "
                                    + self
                                    + " cannot see the packs in "
                                    + tier.bucket().location()
                                    + ", so "
                                    + unseen);
        }
        return answer.build();
    }

    private static void add(
            TierStatusResponse.Builder answer, String trouble, @Nullable String problem) {
        if (problem != null) {
            answer.addPartitionsBuilder().setTrouble(trouble).setProblem(problem);
        }
    }

    /**
     * Packs stay readable after {@code retention.local} is removed, and a recovery may have to look
     * for some.
     */
    static Stream<ControlGroup> tiered(MetadataView view, StreamInfo stream) {
        boolean uploads = stream.spec().retention().isTiered();
        return view.controlGroupsOf(ControlGroupKind.SPC, stream.id()).stream()
                .filter(group ->
                        uploads || (group.tier() != null && RowRules.isOpen(group.tier())));
    }

    private List<TierPartitionStatus> read(MetadataView view, Stream<ControlGroup> groups) {
        var questions = groups.map(group -> ask(view, group)).toList();
        return questions.stream().map(CompletableFuture::join).toList();
    }

    private CompletableFuture<TierPartitionStatus> ask(MetadataView view, ControlGroup group) {
        StreamController partition = partitions.peek(group.id().value());
        if (partition == null) {
            return CompletableFuture.completedFuture(
                    unknown(view, group, "it is not open on node " + self));
        }
        return CompletableFuture.supplyAsync(
                        () -> status(view, group, partition), partition.shard())
                .completeOnTimeout(
                        unknown(view, group, "it has not answered on node " + self),
                        SHARD_PATIENCE_MS,
                        TimeUnit.MILLISECONDS);
    }

    private TierPartitionStatus status(
            MetadataView view, ControlGroup group, StreamController partition) {
        var tier = partition.tier();
        if (!partition.dormancy().hasFigures()) {
            return unknown(view, group, "it has no leader that serves");
        }
        if (tier == null) {
            return unknown(view, group, "its leader has not heard of retention.local yet");
        }
        TierStatus status = tier.status();
        TierPartitionStatus.Builder row =
                named(view, group)
                        .setFirst(status.first())
                        .setTierEnd(status.tierEnd())
                        .setTierBytes(status.tierBytes())
                        .setLocal(
                                TierLocalStatus.newBuilder()
                                        .setFirst(status.localFirst())
                                        .setEnd(status.end())
                                        .setBytes(status.localBytes())
                                        .setPendingBytes(status.pendingBytes())
                                        .setSettled(status.settled()));
        TierProblem problem = TierProblem.worse(status.problem(), stall(view, group));
        if (problem != null) {
            String what = problem.what();
            row.setTrouble(problem.kind().name().toLowerCase(Locale.ROOT))
                    .setProblem(
                            what.length() > LONGEST_PROBLEM
                                    ? what.substring(0, LONGEST_PROBLEM) + "..."
                                    : what);
        }
        return row.build();
    }

    /**
     * A partition hears of a hung request only when it fails, and later still if it has queued
     * behind others.
     */
    private @Nullable TierProblem stall(MetadataView view, ControlGroup group) {
        NodeTier tier = partitions.tier();
        String folder = TierUse.folder(view, group);
        String cause = tier == null ? null : tier.bucket().stall(folder);
        return cause == null ? null : TierProblem.unreachable(cause);
    }

    /** Returns the figures that the metadata have. */
    static TierPartitionStatus unknown(MetadataView view, ControlGroup group, String reason) {
        TierPartitionStatus.Builder status =
                named(view, group).setTrouble("unknown").setProblem(reason);
        TierRow row = group.tier();
        if (row != null) {
            status.setFirst(row.first()).setTierEnd(row.tierEnd()).setTierBytes(row.bytes());
        }
        return status.build();
    }

    private static TierPartitionStatus.Builder named(MetadataView view, ControlGroup group) {
        StreamInfo stream = Objects.requireNonNull(view.stream(group.stream()));
        long first = group.tier() == null ? 0 : group.tier().first();
        return TierPartitionStatus.newBuilder()
                .addAllLost(
                        stream.tier().gapsOf(group.partition()).stream()
                                .filter(gap -> gap.end() > first)
                                .limit(GAPS_PER_PARTITION)
                                .map(gap ->
                                        TierDamagedFile.newBuilder()
                                                .setFirst(Math.max(first, gap.first()))
                                                .setEnd(gap.end())
                                                .build())
                                .toList())
                .setGroup(group.id().value())
                .setStream(stream.name().toString())
                .setPartition(group.partition());
    }
}
