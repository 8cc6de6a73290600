package io.hadron.control.tier.replica;

import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.NodeTier;
import io.hadron.control.tier.TierAnswer;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.TieredLog;
import org.jspecify.annotations.Nullable;

/**
 * A replica's own evidence that records are in the tier. The leader's word is not enough: this node
 * may have another directory behind {@code tier.url}, and then each replica must keep its copy.
 * Shard thread only.
 */
final class PackPresenceCheck {
    private final StreamController partition;
    private final ReplicaTier tier;
    private long seenEnd;
    private boolean looking;

    PackPresenceCheck(StreamController partition, ReplicaTier tier) {
        this.partition = partition;
        this.tier = tier;
    }

    /**
     * Returns how far the disk may be trimmed now. For the rest it looks at the tier, and trims
     * later.
     */
    long limit(long mark) {
        TierRow row = tier.row();
        long proven =
                Math.max(
                        Math.max(tier.first(), partition.log().lowMark()),
                        Math.min(seenEnd, row.tierEnd()));
        if (mark <= proven) {
            report(null);
        } else if (proven < row.tierEnd() && row.hasPacks() && !looking) {
            look(tier.packsOf(row), proven);
        }
        return Math.min(mark, proven);
    }

    /** Looks at each pack just before its first record leaves the disk. */
    private void look(TieredLog packs, long offset) {
        NodeTier node = tier.node();
        if (node == null) {
            return;
        }
        looking = true;
        node.identity()
                .check(wrong -> {
                    if (wrong != null) {
                        partition
                                .shard()
                                .execute(() ->
                                        looked(
                                                packs,
                                                offset,
                                                new TierAnswer.Waiting<>(wrong, true)));
                    } else {
                        node.reads()
                                .see(
                                        packs,
                                        offset,
                                        answer ->
                                                partition
                                                        .shard()
                                                        .execute(() ->
                                                                looked(packs, offset, answer)));
                    }
                });
    }

    private void looked(TieredLog packs, long offset, TierAnswer<Long> answer) {
        looking = false;
        long end =
                switch (answer) {
                    case TierAnswer.Found<Long>(Long found) -> found;
                    case TierAnswer.Damaged<Long> bad ->
                            Math.min(bad.damage().to(), packs.lostUntil(offset));
                    case TierAnswer.Waiting<Long> _ -> offset;
                };
        if (end > offset) {
            seenEnd = Math.max(seenEnd, end);
            report(null);
            partition.trims().resume();
        } else if (!partition.isClosed()) {
            TierProblem problem = ReplicaTierReader.problemOf(answer);
            report(
                    problem == null
                            ? null
                            : partition.place() + " stays on its disk: " + problem.what());
        }
    }

    void report(@Nullable String cause) {
        NodeTier node = tier.node();
        if (node != null) {
            node.setUnseen(partition.log().group(), cause);
        }
    }
}
