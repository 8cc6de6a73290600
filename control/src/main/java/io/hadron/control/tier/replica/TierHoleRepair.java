package io.hadron.control.tier.replica;

import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.NodeTier;
import io.hadron.control.tier.TierAdoption;
import io.hadron.control.tier.TierAnswer;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.replication.TermIndex;
import io.hadron.core.tier.PackName;
import io.hadron.core.tier.RowRules;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierRow;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The offsets between the tier's end and a local log that begins later. Either a former leader has
 * deleted them before tiering began, or a forced recovery of the cluster controller has lost the
 * rows of their packs. Shard thread only.
 */
final class TierHoleRepair {
    private static final Logger LOG = LoggerFactory.getLogger(TierHoleRepair.class);

    private final StreamController partition;
    private final ReplicaTier tier;
    private final TierLeaderTerm term;
    private @Nullable TierProblem problem;
    private boolean searching;

    TierHoleRepair(StreamController partition, ReplicaTier tier, TierLeaderTerm term) {
        this.partition = partition;
        this.tier = tier;
        this.term = term;
    }

    boolean exists() {
        TierRow row = term.rows().wanted();
        return RowRules.isOpen(row) && row.tierEnd() < tier.diskFirst();
    }

    /** Whether the cluster controller may ever have lost rows of this partition. */
    boolean mayHavePacks() {
        return term.number() > ControlGroup.SKIPPED_TERMS;
    }

    void mend() {
        if (!mayHavePacks()) {
            judge();
        } else if (!searching) {
            search();
        }
    }

    private void search() {
        NodeTier node = term.node();
        TierRow row = term.rows().wanted();
        searching = true;
        new TierAdoption(node.bucket(), node.identity(), node.reads())
                .find(
                        tier.folder(),
                        row,
                        tier.diskFirst(),
                        fitting(),
                        term.onShard(answer -> searched(row, answer)));
    }

    /**
     * After a loss, a pack without a row may hold other records than the log. It fits if the log
     * had reached its term before the loss, or if no shorter pack closes the hole. The packs must
     * be tested in the order of their ends.
     */
    private Predicate<PackName> fitting() {
        TermIndex terms = partition.log().terms();
        long end = partition.log().committedEnd();
        long diskFirst = tier.diskFirst();
        AtomicLong shortest = new AtomicLong(Long.MAX_VALUE);
        return pack -> {
            if (pack.end() > diskFirst
                    && (pack.end() > end || terms.termAt(pack.end() - 1) > pack.term())) {
                return false;
            }
            return pack.end() < diskFirst
                    || pack.end() == shortest.accumulateAndGet(pack.end(), Math::min)
                    || terms.starts().stream()
                            .anyMatch(start -> followsWithoutLoss(start.term(), pack));
        };
    }

    /**
     * Returns true if the term is at least the uploader's term, with no forced recovery of the
     * controller between them.
     */
    static boolean followsWithoutLoss(long term, PackName pack) {
        return term >= pack.term()
                && term / ControlGroup.SKIPPED_TERMS == pack.term() / ControlGroup.SKIPPED_TERMS;
    }

    private void searched(TierRow row, TierAnswer<TierRow> answer) {
        problem = ReplicaTierReader.problemOf(answer);
        if (answer instanceof TierAnswer.Found<TierRow>(TierRow adopted)
                && row.equals(term.rows().wanted())) {
            term.rows().want(adopted);
            if (exists()) {
                judge();
            }
        }
        partition
                .shard()
                .schedule(
                        tier.times().sweepMs(),
                        () -> {
                            searching = false;
                            tier.checks().soon();
                        });
    }

    private void judge() {
        TierRow row = term.rows().wanted();
        long end = tier.diskFirst();
        // Packs are never deleted on a guess.
        if (end <= row.ownTrimsEnd() && !(row.hasPacks() && mayHavePacks())) {
            if (mayHavePacks()) {
                LOG.warn(
                        "{} has found no pack in {} of {}, and takes its offsets {} to {} for deleted before tiering began",
                        partition.place(),
                        tier.folder(),
                        term.node().bucket().location(),
                        row.tierEnd(),
                        end - 1);
            }
            term.rows().want(RowRules.emptied(row, end));
        } else {
            problem =
                    TierProblem.damaged(
                            "no pack in "
                                    + tier.folder()
                                    + " has the offsets "
                                    + row.tierEnd()
                                    + " to "
                                    + (end - 1)
                                    + "; put the files back, or trim "
                                    + partition.place()
                                    + " before offset "
                                    + end);
        }
    }

    @Nullable TierProblem problem() {
        return exists() ? problem : null;
    }
}
