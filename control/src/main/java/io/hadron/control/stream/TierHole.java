package io.hadron.control.stream;

import io.hadron.core.tier.RowRules;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierRow;
import org.jspecify.annotations.Nullable;

/**
 * The offsets between the tier's end and a local log that begins later. Either a former leader has
 * deleted them before tiering began, or a forced recovery of the cluster controller has lost the
 * rows of their packs. Shard thread only.
 */
final class TierHole {
    private final StreamController partition;
    private final PartitionTier tier;
    private final TierTerm term;
    private @Nullable TierProblem problem;

    TierHole(StreamController partition, PartitionTier tier, TierTerm term) {
        this.partition = partition;
        this.tier = tier;
        this.term = term;
    }

    boolean exists() {
        TierRow row = term.rows().wanted();
        return RowRules.isOpen(row) && row.tierEnd() < tier.diskFirst();
    }

    void mend() {
        judge();
    }

    private void judge() {
        TierRow row = term.rows().wanted();
        long end = tier.diskFirst();
        if (end <= row.ownTrimsEnd()) {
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
