package io.hadron.operations.cluster;

import io.hadron.client.HadronException;
import io.hadron.client.admin.LevelChange;
import io.hadron.client.admin.Recovery;
import io.hadron.client.internal.ClientTools;
import io.hadron.core.model.FeatureLevel;
import io.hadron.operations.Call;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Operations on the whole cluster. */
public final class ClusterOperations {
    private static final long PAUSE_MS = 300;

    private ClusterOperations() {}

    public static ClusterDetails status(Call call) {
        return ClusterDetails.of(call.admin().status());
    }

    /** Announces maintenance for a duration, or ends it. */
    public static MaintenanceResult maintenance(
            Call call, @Nullable Duration duration, boolean end, String reason) {
        if (end == (duration != null) || Duration.ZERO.equals(duration)) {
            throw OperationFailure.usage(
                    "name either a duration above zero with --for, or --end",
                    "hadron cluster maintenance --for 2h");
        }
        Instant until =
                call.admin()
                        .announceMaintenance(duration == null ? Duration.ZERO : duration, reason);
        return new MaintenanceResult(end ? "" : until.toString());
    }

    /** Starts one round of moves. */
    public static RebalanceResult rebalance(Call call) {
        int moves = startMoves(call);
        return new RebalanceResult(moves, moves == 0);
    }

    /**
     * Starts moves until none is left.
     *
     * @param progress receives the number of moves so far
     */
    public static RebalanceResult rebalanceAndWait(Call call, IntConsumer progress)
            throws InterruptedException {
        int moves = startMoves(call);
        int sum = moves;
        while (moves > 0 || Draining.isCopying(call.admin().status())) {
            Thread.sleep(PAUSE_MS);
            moves = call.admin().rebalance();
            sum += moves;
            progress.accept(sum);
        }
        return new RebalanceResult(sum, true);
    }

    private static int startMoves(Call call) {
        int moves = call.admin().rebalance();
        if (moves > 0) {
            call.say(Draining.MOVED_LEADERS);
        }
        return moves;
    }

    /**
     * Raises the feature level.
     *
     * @param confirm receives the planned change, and throws to prevent it
     */
    public static UpgradeResult upgrade(
            Call call, boolean dryRun, Consumer<UpgradeResult> confirm) {
        LevelChange change = ask(call, true);
        List<BehaviourChange> changes = behaviourChanges(call, change);
        if (!dryRun && change.to() > change.from()) {
            confirm.accept(UpgradeResult.of(change, true, changes));
            change = ask(call, false);
        }
        return UpgradeResult.of(change, dryRun, changes);
    }

    private static List<BehaviourChange> behaviourChanges(Call call, LevelChange change) {
        if (change.from() >= FeatureLevel.SAFE_DEFAULTS
                || change.to() < FeatureLevel.SAFE_DEFAULTS) {
            return List.of();
        }
        // Only the list for backups has pages, which a large cluster needs.
        return ChangedDefaults.of(
                change.from() >= FeatureLevel.MIRRORS
                        ? ClientTools.of(call.admin()).backups().documents()
                        : call.admin().get(String.join(",", ChangedDefaults.KINDS), "", ""));
    }

    private static LevelChange ask(Call call, boolean dryRun) {
        try {
            return call.admin().upgrade(dryRun);
        } catch (HadronException.Defect e) {
            if (e.code() != ErrorCode.UNKNOWN_METHOD) {
                throw e;
            }
            throw OperationFailure.failed(
                    "the answering node is too old for feature levels",
                    "install the new version on all nodes first: hadron node list");
        }
    }

    /**
     * Restores one partition from the copy on a node. {@link Recoveries} restores several.
     *
     * @param confirm runs before records are given up, and throws to prevent that
     */
    public static RecoveredPartition recover(
            Call call,
            Partition partition,
            String leader,
            boolean acceptLoss,
            String reason,
            Runnable confirm) {
        Nodes.find(call, leader);
        if (acceptLoss) {
            confirm.run();
        }
        Recovery recovery =
                call.admin()
                        .recover(partition.stream(), partition.index(), leader, acceptLoss, reason);
        return new RecoveredPartition(
                partition.toString(), leader, recovery.term(), recovery.lost());
    }
}
