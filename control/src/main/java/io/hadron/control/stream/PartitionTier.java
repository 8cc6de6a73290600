package io.hadron.control.stream;

import io.hadron.control.session.Reply;
import io.hadron.control.tier.NodeTier;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.TierUse;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.tier.PackDamage;
import io.hadron.core.tier.RowRules;
import io.hadron.core.tier.TierGap;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.TierSettings;
import io.hadron.core.tier.TierStatus;
import io.hadron.core.tier.TieredLog;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The tier as one replica sees it. It exists only if the stream has {@code retention.local}, or the
 * partition has a row. Shard thread only.
 */
public final class PartitionTier {
    static final String NO_URL = "this node has no tier.url; set it, and start the node again";

    private final StreamController partition;
    private final @Nullable NodeTier node;
    private final TierReads reads;
    private final TierChecks checks;
    private final TierSighting sighting;

    /** Outlives the stream in the metadata. */
    private String folder = "";

    /** Exists while this replica serves, on a node with a tier. */
    private @Nullable TierTerm term;

    /**
     * Outlives a term: the metadata may lag behind its commits, or drop the stream during a read.
     */
    private TierRow lastRow = RowRules.NONE;

    private long seenTerm = -1;
    private long committedBeforeTerm;

    PartitionTier(StreamController partition, @Nullable NodeTier node, Executor diskReads) {
        this.partition = partition;
        this.node = node;
        this.reads = new TierReads(partition, this);
        this.checks = new TierChecks(partition, this, diskReads);
        this.sighting = new TierSighting(partition, this);
        String _ = folder();
    }

    static @Nullable ControlGroup groupOf(StreamController partition) {
        return partition.metadata().controlGroup(new ControlGroupId(partition.log().group()));
    }

    static @Nullable TierRow storedRow(StreamController partition) {
        ControlGroup group = groupOf(partition);
        return group == null ? null : group.tier();
    }

    /** A term begins after the rows of all earlier terms, so this node's metadata have them. */
    void lead() {
        ControlGroup group = groupOf(partition);
        if (node != null && group != null) {
            term = new TierTerm(partition, this, node, group);
            term.prepare();
        }
        rowChanged();
    }

    void stop() {
        if (term != null) {
            lastRow = row();
            term.stop();
            term = null;
        }
    }

    void rowChanged() {
        if (RowRules.isOpen(row())) {
            partition.intents().tiered(row().first(), paddedEnd());
        } else {
            partition.intents().untiered();
        }
        partition.watchers().wake();
        checks.soon();
    }

    /** The regular check of retention. */
    void enforce() {
        checks.now();
        reads.probe();
    }

    /** The committed row. Only a leader is sure to know the newest one. */
    TierRow row() {
        if (term != null) {
            return term.rows().committed();
        }
        TierRow stored = storedRow(partition);
        if (stored != null && stored.mayFollow(lastRow)) {
            lastRow = stored;
        }
        return lastRow;
    }

    /** The row with the changes that wait for their commit. */
    TierRow wantedRow() {
        return term == null ? row() : term.rows().wanted();
    }

    /** Whether records may be deleted only through the row. */
    boolean holdsTrims() {
        return partition.spec().retention().isTiered()
                || RowRules.isOpen(row())
                || (term != null && !term.rows().isIdle());
    }

    long first() {
        TierRow row = row();
        long first =
                RowRules.isOpen(row)
                        ? row.first()
                        : Math.max(row.first(), partition.log().lowMark());
        return Math.min(first, partition.log().committedEnd());
    }

    long localFirst() {
        return RowRules.isOpen(row())
                ? Math.max(Math.max(diskFirst(), paddedEnd()), first())
                : first();
    }

    /** The first local batch of which this replica knows whether it was rolled back. */
    long diskFirst() {
        return Math.max(partition.log().lowMark(), partition.intents().forgottenEnd());
    }

    long paddedEnd() {
        TierRow row = row();
        return hasLostOutcomes()
                ? row.tierEnd()
                : RowRules.paddedEnd(row, partition.log().terms().termAt(row.tierEnd() - 1));
    }

    /**
     * Whether the leader's log has lost the marker of an uploaded batch, and the row does not say
     * so yet. Only the packs know the outcome of such a batch.
     */
    boolean hasLostOutcomes() {
        if (term == null || partition.intents().transactions().isEmpty()) {
            return false;
        }
        TierRow row = row();
        long from = Math.max(row.first(), row.paddedEnd());
        return from < row.tierEnd()
                && partition.transactions().appliedEnd()
                        >= partition.log().terms().starts().getLast().offset()
                && !partition.intents().open().subMap(from, row.tierEnd()).isEmpty();
    }

    /** Must precede each commit: the first one of a term takes in whatever has survived. */
    void beforeCommit() {
        if (seenTerm != partition.log().term()) {
            seenTerm = partition.log().term();
            committedBeforeTerm = partition.transactions().appliedEnd();
        }
    }

    /** The end that this replica knew to be committed when the term began. */
    long committedBeforeTerm() {
        beforeCommit();
        return committedBeforeTerm;
    }

    /** The committed end of the packs. */
    public long tierEnd() {
        return row().tierEnd();
    }

    /** Whether nothing is under way that needs a leader. */
    boolean isQuiet() {
        return (term == null || term.isIdle()) && partition.losses().recallRefusal() == null;
    }

    /** Never waits, and makes no request. */
    public TierStatus status() {
        TierRow row = row();
        long first = partition.firstOffset();
        long end = partition.log().committedEnd();
        long localBytes = partition.shard().store().bounds(partition.log().group()).sizeBytes();
        return new TierStatus(
                first,
                Math.max(first, Math.min(localFirst(), end)),
                Math.max(first, row.tierEnd()),
                end,
                row.bytes(),
                localBytes,
                checks.pendingBytes(localBytes),
                problem(),
                checks.isSettled(localBytes));
    }

    /** Reports damage that a verification has found, until its offset is readable or deleted. */
    public void noteDamage(long offset, String what) {
        reads.note(offset, TierProblem.damaged(what));
    }

    private @Nullable TierProblem problem() {
        if (node == null) {
            return holdsTrims() ? TierProblem.unreachable(NO_URL) : null;
        }
        PackDamage scrubbed = scrubbed();
        return TierProblem.worse(
                TierProblem.worse(reads.problem(), term == null ? null : term.problem()),
                scrubbed == null ? null : TierProblem.damaged(scrubbed.what()));
    }

    /** Returns the damage that the scrub has found, unless it is deleted or accepted since. */
    @Nullable PackDamage scrubbed() {
        PackDamage damage = node == null ? null : node.scrub().damageIn(partition.log().group());
        return damage == null || !row().hasPacks() || packsOf(row()).passes(damage) ? null : damage;
    }

    private List<TierGap> gaps() {
        StreamInfo stream = partition.metadata().stream(partition.place().stream());
        return stream == null ? List.of() : stream.tier().gapsOf(partition.place().index());
    }

    /**
     * Answers with the first offset from this one on in a piece with delays, or else with an offset
     * from which the search goes on.
     */
    public void nextWithDelays(long from, Reply<Long> reply) {
        reads.nextWithDelays(from, reply);
    }

    /** Returns the packs of a row, which must have some. */
    TieredLog packsOf(TierRow row) {
        return new TieredLog(
                folder(),
                Objects.requireNonNull(row.newest()),
                row.first(),
                gaps(),
                new OwnPacks(partition.log().origins()));
    }

    String folder() {
        if (folder.isEmpty()) {
            MetadataView view = partition.metadata();
            StreamInfo stream = view.stream(partition.place().stream());
            folder = stream == null ? "" : TierUse.folder(view, stream, partition.place().index());
        }
        // A deleted stream has no packs to find.
        return folder.isEmpty() ? "deleted/" : folder;
    }

    TierSighting sighting() {
        return sighting;
    }

    TierSettings.Times times() {
        return node == null ? TierSettings.Times.DEFAULT : node.settings().times();
    }

    @Nullable NodeTier node() {
        return node;
    }

    @Nullable TierTerm term() {
        return term;
    }

    TierReads reads() {
        return reads;
    }

    TierChecks checks() {
        return checks;
    }
}
