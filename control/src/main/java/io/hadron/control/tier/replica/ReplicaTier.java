package io.hadron.control.tier.replica;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.share.Team;
import io.hadron.control.stream.PartitionRead;
import io.hadron.control.stream.PartitionTier;
import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.NodeTier;
import io.hadron.control.tier.TierAnswer;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.TierUse;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.tier.PackDamage;
import io.hadron.core.tier.RowRules;
import io.hadron.core.tier.TierGap;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.TierSettings;
import io.hadron.core.tier.TierStatus;
import io.hadron.core.tier.TieredLog;
import io.hadron.proto.wire.Failure;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One replica's work with the tier: reads, checks of its disk, and a leader's uploads. Shard thread
 * only.
 */
public final class ReplicaTier implements PartitionTier {
    static final String NO_URL = "this node has no tier.url; set it, and start the node again";

    private final StreamController partition;
    private final @Nullable NodeTier node;
    private final ReplicaTierReader reads;
    private final LocalLogMonitor checks;
    private final PackPresenceCheck presence;

    /** Outlives the stream in the metadata. */
    private String folder = "";

    /** Exists while this replica serves, on a node with a tier. */
    private @Nullable TierLeaderTerm term;

    /**
     * Outlives a term: the metadata may lag behind its commits, or drop the stream during a read.
     */
    private TierRow lastRow = RowRules.NONE;

    private long seenTerm = -1;
    private long committedBeforeTerm;

    private ReplicaTier(StreamController partition, @Nullable NodeTier node) {
        this.partition = partition;
        this.node = node;
        this.reads = new ReplicaTierReader(partition, this);
        this.checks = new LocalLogMonitor(partition, this, partition.diskReads());
        this.presence = new PackPresenceCheck(partition, this);
        String _ = folder();
    }

    /** Gives a partition the node's tier, before its first term; null = the node has none. */
    public static void attach(StreamController partition, @Nullable NodeTier node) {
        partition.tierBy(node != null, () -> new ReplicaTier(partition, node));
    }

    @Override
    public void lead() {
        ControlGroup group = partition.controlGroup();
        if (node != null && group != null) {
            term = new TierLeaderTerm(partition, this, node, group);
            term.prepare();
        }
        rowChanged();
    }

    @Override
    public void stop() {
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

    @Override
    public void enforce() {
        checks.now();
        reads.probe();
    }

    @Override
    public TierRow row() {
        if (term != null) {
            return term.rows().committed();
        }
        TierRow stored = partition.storedTierRow();
        if (stored != null && stored.mayFollow(lastRow)) {
            lastRow = stored;
        }
        return lastRow;
    }

    /** The row with the changes that wait for their commit. */
    TierRow wantedRow() {
        return term == null ? row() : term.rows().wanted();
    }

    @Override
    public boolean holdsTrims() {
        return partition.spec().retention().isTiered()
                || RowRules.isOpen(row())
                || (term != null && !term.rows().isIdle());
    }

    @Override
    public long first() {
        TierRow row = row();
        long first =
                RowRules.isOpen(row)
                        ? row.first()
                        : Math.max(row.first(), partition.log().lowMark());
        return Math.min(first, partition.log().committedEnd());
    }

    @Override
    public long localFirst() {
        return RowRules.isOpen(row())
                ? Math.max(Math.max(diskFirst(), paddedEnd()), first())
                : first();
    }

    /** The first local batch of which this replica knows whether it was rolled back. */
    long diskFirst() {
        return Math.max(partition.log().lowMark(), partition.intents().forgottenEnd());
    }

    @Override
    public long paddedEnd() {
        TierRow row = row();
        return hasLostOutcomes()
                ? row.tierEnd()
                : RowRules.paddedEnd(row, partition.log().terms().termAt(row.tierEnd() - 1));
    }

    @Override
    public boolean hasLostOutcomes() {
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

    @Override
    public void beforeCommit() {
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

    @Override
    public long tierEnd() {
        return row().tierEnd();
    }

    @Override
    public boolean isQuiet() {
        return (term == null || term.isIdle()) && partition.losses().recallRefusal() == null;
    }

    @Override
    public long quietUntilMs() {
        return term == null ? Long.MAX_VALUE : term.idleUntilMs();
    }

    @Override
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

    @Override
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

    @Override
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
                new PackOriginCheck(partition.log().origins()));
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

    @Override
    public void checkSoon() {
        checks.soon();
    }

    @Override
    public boolean read(PartitionRead read) {
        return reads.read(read);
    }

    @Override
    public void offsetForTime(long from, long timeMs, Team team, Reply<Long> reply) {
        reads.<Long>search(
                from,
                (packReads, packs, then) -> packReads.offsetForTime(packs, team, timeMs, then),
                reply::answer,
                reply::fail);
    }

    @Override
    public void hiddenFrom(long offset, Consumer<OptionalLong> then) {
        reads.hiddenFrom(offset, then);
    }

    @Override
    public OptionalLong knownHiddenFrom(long offset) {
        return reads.knownHiddenFrom(offset);
    }

    @Override
    public void withOrigins(Runnable then, Consumer<Failure> failed) {
        if (node == null) {
            then.run();
            return;
        }
        reads.origins()
                .load(answer -> {
                    if (!partition.isServing()) {
                        failed.accept(partition.notServing());
                    } else if (answer instanceof TierAnswer.Found) {
                        then.run();
                    } else {
                        reads.judge(
                                first(), answer, result -> failed.accept(reads.failureOf(result)));
                    }
                });
    }

    @Override
    public void deleteBefore(long mark, Reply<Long> reply) {
        if (term != null) {
            term.deletions().before(partition.trims().allowed(mark), reply);
        } else {
            reply.fail(
                    partition.isServing()
                            ? Failures.tierWait(partition.place(), NO_URL)
                            : partition.notServing());
        }
    }

    @Override
    public long intactEnd() {
        PackDamage damage = scrubbed();
        return damage == null || damage.to() <= partition.log().lowMark()
                ? tierEnd()
                : Math.max(first(), damage.from());
    }

    @Override
    public long seenUpTo(long mark) {
        return presence.limit(mark);
    }

    @Override
    public void withdrawUnseen() {
        presence.report(null);
    }

    @Override
    public @Nullable Recall dueRecall(boolean beganInTier) {
        return LostIdRecall.due(partition, this, beganInTier);
    }

    @Override
    public TierSettings.Times times() {
        return node == null ? TierSettings.Times.DEFAULT : node.settings().times();
    }

    @Nullable NodeTier node() {
        return node;
    }

    @Nullable TierLeaderTerm term() {
        return term;
    }

    ReplicaTierReader reads() {
        return reads;
    }

    LocalLogMonitor checks() {
        return checks;
    }
}
