package io.hadron.control.stream;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.HeapPayload;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.LogLoss;
import io.hadron.proto.batch.GapBatch;
import io.hadron.proto.wire.Failure;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps new records off the offsets of lost ones that a group or pipeline knows. After a loss the
 * partition takes no record until a gap covers those offsets. Shard thread only.
 */
public final class Losses {
    private static final Logger LOG = LoggerFactory.getLogger(Losses.class);

    private final StreamController partition;

    /** A loss begins a term, so the metadata are read once in each. */
    private long term = -1;

    private boolean any;

    /** Whether this term has begun at an offset that the tier has given to another batch. */
    private boolean beganInTier;

    private PartitionTier.@Nullable Recall recall;
    private List<LogLoss> ofReaders = List.of();

    Losses(StreamController partition) {
        this.partition = partition;
    }

    private void refresh() {
        if (term != partition.log().term()) {
            term = partition.log().term();
            any = !of(ControlGroupKind.SPC).isEmpty();
            ofReaders = of(ControlGroupKind.SCC);
        }
    }

    private List<LogLoss> of(ControlGroupKind kind) {
        PartitionPlace place = partition.place();
        ControlGroup group = partition.metadata().controlGroup(kind, place.stream(), place.index());
        return group == null ? List.of() : group.losses();
    }

    /** Whether the partition has ever gone on without all its committed records. */
    public boolean any() {
        refresh();
        return any || beganInTier || recall != null || endsBelowStart();
    }

    /**
     * Compares the log with the tier at the start of a term. A mirror copies lost records again.
     */
    void lead() {
        ReplicaLog log = partition.log();
        PartitionTier tier = partition.tier();
        beganInTier =
                tier != null
                        && !log.isMirrorTerm()
                        && log.terms().starts().getLast().offset() < tier.tierEnd();
        recall = tier == null || log.isMirrorTerm() ? null : tier.dueRecall(beganInTier);
    }

    void committed() {
        if (recall != null) {
            recall.committed();
        }
    }

    /** Returns null unless the leader's tables lack records that the tier has. */
    public @Nullable Failure recallRefusal() {
        return recall == null || recall.isDone() ? null : recall.refusal();
    }

    /**
     * Pads the log up to the end of the tier. The packs hide the start of this term from readers
     * and copies, so new records wait for another term.
     */
    void coverTier() {
        PartitionTier tier = partition.tier();
        if (beganInTier && tier != null) {
            LOG.warn(
                    "{} has lost local records below offset {}; those that are not deleted are read from the tier",
                    partition.place(),
                    tier.tierEnd());
            ReplicaLog log = partition.log();
            // No table has to hide these offsets, which may be billions: they are never read
            // locally.
            while (log.endOffset() < tier.tierEnd()) {
                long base = log.endOffset();
                long end = Math.min(tier.tierEnd(), base + GapBatch.MOST_OFFSETS);
                ByteBuffer gap = GapBatch.of(base, end, 0, 0);
                if (recall == null) {
                    log.append(new HeapPayload(gap), (int) (end - base), true, () -> {});
                } else {
                    recall.announceIn(gap);
                }
            }
            renewTerm(partition.log().term(), tier);
        }
        if (recall != null) {
            recall.announce();
            if (!beganInTier) {
                recall.step();
            }
        }
    }

    private void renewTerm(long padded, PartitionTier tier) {
        ReplicaLog log = partition.log();
        if (partition.isServing() && log.term() == padded) {
            if (log.committedEnd() >= tier.tierEnd()) {
                log.renewTerm();
            }
            partition.shard().schedule(tier.times().pauseMs(), () -> renewTerm(padded, tier));
        }
    }

    /** Proves a loss that no node has reported. New records below the start would be hidden. */
    private boolean endsBelowStart() {
        ReplicaLog log = partition.log();
        return log.endOffset() < partition.start().committed() && !log.isMirrorTerm();
    }

    /** Returns how often the log of the groups and pipelines has done so. */
    public int ofReaders() {
        refresh();
        return ofReaders.isEmpty() ? 0 : ofReaders.getLast().number();
    }

    /**
     * Whether records must wait for a gap, for the tier, or for the groups and pipelines to lead
     * again.
     */
    boolean holdsRecords() {
        PartitionListener readers = partition.watchers().listener();
        return any()
                && (beganInTier
                        || (recall != null && !recall.isDone())
                        || endsBelowStart()
                        || partition.transactions().appliedEnd() > partition.log().committedEnd()
                        || (ofReaders() > 0
                                && (readers == null
                                        || readers.mayBeAhead(ofReaders.getLast().term()))));
    }

    /** Whether a term start or a gap has taken the place of a batch that a copied table names. */
    boolean hasLost(long offset) {
        return any()
                && !partition.isTiered(offset)
                && (partition.log().terms().startsWithin(offset, offset + 1) > 0
                        || (!partition.intents().isDropped(offset)
                                && partition.intents().nextUnhidden(offset) > offset));
    }

    /**
     * Fills the log of a serving leader up to an offset, after a loss. A mirror gets those offsets
     * from its source instead.
     */
    public void cover(long end) {
        ReplicaLog log = partition.log();
        if (log.endOffset() >= end || !any() || log.isMirrorTerm()) {
            return;
        }
        LOG.warn(
                "{} has lost its records from offset {} up to {} at least; new records follow behind them. hadron cluster audit lists the losses",
                partition.place(),
                log.terms().beforeStarts(log.endOffset()),
                end - 1);

        while (log.endOffset() < end) {
            partition
                    .transactions()
                    .appendGap(Math.min(end, log.endOffset() + GapBatch.MOST_OFFSETS));
        }
    }
}
