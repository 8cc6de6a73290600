package io.hadron.control.tier.replica;

import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.NodeTier;
import io.hadron.control.tier.TierSweeper;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.tier.LogSurvey;
import io.hadron.core.tier.PackName;
import io.hadron.core.tier.RowRules;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierRow;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The work of a tiered partition's leader in one term. Shard thread only. */
final class TierLeaderTerm {
    private final StreamController partition;
    private final ReplicaTier tier;
    private final NodeTier node;
    private final long number;
    private final TierRowCommitter rows;
    private final PackUploadScheduler uploads;
    private final TierRetention deletions;
    private final TierHoleRepair hole;
    private final TierSweeper.Sweep sweep;
    private boolean stopped;
    private long agingEnd;
    private long agingSinceMs;
    private int closedSweeps;
    private long closedSweepMs;

    TierLeaderTerm(
            StreamController partition, ReplicaTier tier, NodeTier node, ControlGroup group) {
        this.partition = partition;
        this.tier = tier;
        this.node = node;
        this.number = partition.log().term();
        this.rows = new TierRowCommitter(partition, this, group.tier());
        this.uploads = new PackUploadScheduler(partition, tier, this);
        this.deletions = new TierRetention(partition, tier, this);
        this.hole = new TierHoleRepair(partition, tier, this);
        this.sweep = node.sweeper().open(tier.folder());
    }

    /** Begins or ends tiering as the stream demands, and mends what an earlier term has left. */
    void prepare() {
        TierRow row = rows.wanted();
        boolean tiered = partition.spec().retention().isTiered();
        if (!RowRules.isOpen(row)) {
            if (tiered
                    && rows.isIdle()
                    && hole.mayHavePacks()
                    && row.tierEnd() < tier.diskFirst()) {
                rows.resume();
                tier.rowChanged();
            } else if (tiered) {
                rows.want(
                        RowRules.opened(
                                Math.max(row.first(), tier.diskFirst()),
                                partition.log().committedEnd()));
            } else if (rows.isIdle() && tier.first() > 0) {
                sweepOrphans(row);
            }
            return;
        }
        closedSweeps = 0;
        if (RowRules.isOpen(rows.committed()) && tier.diskFirst() <= tier.tierEnd()) {
            sweep.advance(
                    rows.committed().first(), Math.max(row.tierEnd(), partition.log().endOffset()));
        }
        if (hole.exists()) {
            hole.mend();
        } else if (tier.paddedEnd() > row.paddedEnd()) {
            rows.want(RowRules.padded(row, tier.paddedEnd()));
        } else if (!tiered && !row.hasPacks() && isRowSettled()) {
            rows.want(RowRules.closed(row));
        }
        if (tier.paddedEnd() > tier.first()) {
            tier.reads().origins().load();
        }
    }

    /**
     * Removes the files of failed uploads after tiering has ended. The closed row follows the log's
     * trims only when that frees one. A second listing finds an upload that was still under way.
     */
    private void sweepOrphans(TierRow row) {
        long nowMs = partition.clock().millis();
        sweep.advance(row.first(), partition.log().endOffset());
        if (closedSweeps == 0
                || (closedSweeps == 1 && nowMs - closedSweepMs >= tier.times().secondSweepMs())) {
            closedSweeps++;
            closedSweepMs = nowMs;
            sweep.again();
        }
        PackName orphan = sweep.oldestLeft();
        if (orphan != null
                && orphan.end() > row.first()
                && orphan.end() <= tier.first()
                && TierHoleRepair.followsWithoutLoss(number, orphan)) {
            rows.want(RowRules.emptied(row, tier.first()));
        }
    }

    void act(LogSurvey survey) {
        if (!RowRules.isOpen(rows.committed()) || !RowRules.isOpen(rows.wanted())) {
            return;
        }
        boolean lacksRoom = tier.checks().lacksRoom();
        partition
                .trims()
                .trimAsLeader(
                        Math.max(
                                Math.max(tier.paddedEnd(), agedEnd()),
                                survey.trimMark(rows.committed(), lacksRoom)));
        if (!hole.exists()) {
            deletions.expire(survey);
            uploads.consider(survey, lacksRoom);
        }
    }

    /**
     * Returns an end that has been in the tier for {@code local.time}, or 0. Otherwise one
     * timestamp from the future would keep all later records on the disk.
     */
    private long agedEnd() {
        LocalRetention local = partition.spec().retention().local();
        long nowMs = partition.clock().millis();
        if (agingEnd <= partition.log().lowMark()) {
            agingEnd = partition.trims().allowed(tier.tierEnd());
            agingSinceMs = nowMs;
        }
        return (local != null
                        && local.time() != null
                        && nowMs - agingSinceMs >= local.time().toMillis())
                ? agingEnd
                : 0;
    }

    void rowCommitted() {
        tier.rowChanged();
        partition.trims().trimAsLeader(tier.first());
        tier.checks().now();
    }

    boolean isIdle() {
        TierRow row = rows.wanted();
        boolean closing =
                RowRules.isOpen(row) && !row.hasPacks() && !partition.spec().retention().isTiered();
        return !closing && !hole.exists() && isRowSettled() && sweep.isIdle();
    }

    long idleUntilMs() {
        return sweep.wakeMs();
    }

    private boolean isRowSettled() {
        return rows.isIdle() && uploads.isIdle() && deletions.isIdle();
    }

    @Nullable TierProblem problem() {
        TierProblem worst =
                TierProblem.worse(
                        hole.problem(),
                        withWayOut(TierProblem.worse(uploads.problem(), deletions.problem())));
        String unswept = sweep.problem();
        if (unswept != null) {
            worst =
                    TierProblem.worse(
                            worst,
                            new TierProblem(
                                    sweep.isConflict()
                                            ? TierProblem.Kind.CONFLICT
                                            : TierProblem.Kind.UNREACHABLE,
                                    unswept));
        }
        return worst == null && isLate(rows.waitedMs())
                ? TierProblem.behind("the cluster controller does not confirm changes of the tier")
                : worst;
    }

    private @Nullable TierProblem withWayOut(@Nullable TierProblem problem) {
        return (problem != null
                        && problem.kind() == TierProblem.Kind.DAMAGED
                        && rows.wanted().hasPacks())
                ? TierProblem.damaged(
                        problem.what()
                                + "; put the file back, or accept its loss: hadron tier accept-loss "
                                + partition.place().name())
                : problem;
    }

    /** Whether a delay deserves a finding. */
    boolean isLate(long waitedMs) {
        return waitedMs >= 60 * tier.times().commitMs();
    }

    /**
     * Returns a callback for any thread. It runs the action on the shard, unless the term has
     * ended.
     */
    <T> Consumer<T> onShard(Consumer<T> action) {
        return value ->
                partition
                        .shard()
                        .execute(() -> {
                            if (!stopped) {
                                action.accept(value);
                            }
                        });
    }

    void stop() {
        stopped = true;
        sweep.close();
        rows.stop();
    }

    /** Removes a file that has arrived after retention had passed it. */
    void sweepAgain() {
        sweep.again();
    }

    boolean isStopped() {
        return stopped;
    }

    long number() {
        return number;
    }

    NodeTier node() {
        return node;
    }

    TierRowCommitter rows() {
        return rows;
    }

    PackUploadScheduler uploads() {
        return uploads;
    }

    TierRetention deletions() {
        return deletions;
    }

    TierHoleRepair hole() {
        return hole;
    }
}
