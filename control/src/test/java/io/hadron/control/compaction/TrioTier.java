package io.hadron.control.compaction;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.tier.MemoryBucket;
import io.hadron.control.tier.NodeTier;
import io.hadron.core.cluster.AdvanceTier;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.TierCommand;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.tier.StreamTier;
import io.hadron.core.tier.TierGap;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.TierSettings;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The bucket of a {@link Trio}, and the part of the cluster controller that keeps its row. */
final class TrioTier {
    private Executor answers = Runnable::run;
    final MemoryBucket bucket = new MemoryBucket(task -> answers.execute(task));
    TierRow row;
    UUID identity;
    StreamTier stream = StreamTier.NONE;
    int commands;
    int mostPacks = 1_000;
    boolean needsTerm;
    boolean hasUrl = true;
    boolean followerIsLow;
    boolean losesCommands;
    boolean losesAnswers;
    private long random;

    NodeTier open(Trio trio, Trio.Node node, MetadataView metadata) {
        if (!hasUrl) {
            return null;
        }
        answers = task -> trio.leader().shard().execute(task);
        NodeTier tier =
                new NodeTier(
                        bucket,
                        new TierSettings(
                                64 << 20,
                                1 << 30,
                                new TierSettings.Sizes(
                                        256 << 10, 64 << 10, 128 << 10, 4, mostPacks),
                                TierSettings.Times.DEFAULT.deletingAfter(0)),
                        bytes -> new HeapPayload(ByteBuffer.allocate(bytes)),
                        node,
                        new NodeTier.Host(
                                () -> metadata,
                                command -> submit(trio, command),
                                node::schedule,
                                node.partition.clock(),
                                () -> ++random,
                                node));
        tier.watchDisks(_ -> followerIsLow);
        return tier;
    }

    private CompletionStage<SubmitResult> submit(Trio trio, MetadataCommand command) {
        List<ControlGroupId> accepted = new ArrayList<>();
        commands++;
        if (command instanceof TierCommand.SetIdentity(UUID found)) {
            identity = found;
        } else if (!losesCommands) {
            for (AdvanceTier.Step step : ((AdvanceTier) command).steps()) {
                if (step.term() == trio.term
                        && (step.next().equals(row) || Objects.equals(step.previous(), row))) {
                    row = step.next();
                    accepted.add(step.group());
                }
            }
        }
        return CompletableFuture.completedFuture(
                (losesCommands || losesAnswers)
                        ? new SubmitResult.Unknown("lost")
                        : new SubmitResult.Done(
                                new MetadataOutcome.EstablishedReported(accepted, List.of())));
    }

    void acceptLoss(long first, long end) {
        stream = stream.with(new TierGap(0, first, end), 0);
    }

    List<String> packs() {
        return bucket.files.keySet().stream().filter(name -> name.endsWith(".pack")).toList();
    }
}
