package io.hadron.control.tier.replica;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.ShardTimer;
import io.hadron.control.stream.PartitionQuota;
import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.NodeTier;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.tier.LogSurvey;
import io.hadron.core.tier.PackRetention;
import io.hadron.core.tier.TierRow;
import io.hadron.storage.RetentionPolicy;
import io.hadron.storage.SpaceState;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Measures the local log of a tiered partition: after commits, as its records age, and with each
 * check of retention. The leader acts on the result. A stand-in wakes the partition if a leader
 * would act. Shard thread only.
 */
final class LocalLogMonitor {
    private final StreamController partition;
    private final ReplicaTier tier;
    private final Executor diskReads;
    private @Nullable ShardTimer timer;
    private boolean queued;
    private boolean measuring;
    private @Nullable Result last;

    /** The last hold inside the packs for which this stand-in has woken the partition. */
    private @Nullable HeldPacks woken;

    /**
     * A survey, with the state for which it was made.
     *
     * @param expiredEnd the mark of {@code retention.time} as if there were no holders, or 0
     */
    private record Result(
            LogSurvey survey, Retention retention, TierRow row, long localBytes, long expiredEnd) {}

    private record HeldPacks(long first, long neededFrom) {}

    LocalLogMonitor(StreamController partition, ReplicaTier tier, Executor diskReads) {
        this.partition = partition;
        this.tier = tier;
        this.diskReads = diskReads;
    }

    /** Checks after a short pause, which serves all commits in it. */
    void soon() {
        if (!queued && tier.holdsTrims()) {
            after(Math.max(1, tier.times().commitMs() / 10));
            queued = true;
        }
    }

    private void after(long delayMs) {
        if (timer != null) {
            timer.cancel();
        }
        timer =
                partition
                        .shard()
                        .schedule(
                                delayMs,
                                () -> {
                                    timer = null;
                                    queued = false;
                                    now();
                                });
    }

    private boolean isInCharge() {
        return !partition.isClosed() && partition.dormancy().hasFigures();
    }

    void now() {
        if (!isInCharge()) {
            return;
        }
        if (measuring) {
            soon();
            return;
        }
        TierLeaderTerm term = tier.term();
        if (term != null) {
            term.prepare();
        }
        if (tier.holdsTrims()) {
            measure();
        }
    }

    private void measure() {
        Retention retention = partition.spec().retention();
        LocalRetention local = retention.local();
        RetentionPolicy near =
                local == null ? null : partition.trims().policy(local.size(), local.time());
        RetentionPolicy total = partition.trims().policy();
        TierRow row = tier.wantedRow();
        Store store = partition.shard().store();
        long group = partition.log().group();
        long end = partition.log().committedEnd();
        long ready = partition.trims().allowed(end);
        long finished = partition.trims().hold().finishedEnd();
        measuring = true;
        diskReads.execute(() -> {
            try {
                long localBytes = store.bounds(group).sizeBytes();
                long pending = store.bytesFrom(group, row.tierEnd());
                LogSurvey.Marks exceeded = marks(total, end);
                long free =
                        exceeded.byTime() <= finished
                                ? exceeded.byTime()
                                : marks(total, finished).byTime();
                LogSurvey survey =
                        new LogSurvey(
                                row.tierEnd(),
                                pending,
                                Math.max(0, pending - store.bytesFrom(group, ready)),
                                near == null ? LogSurvey.Marks.NONE : marks(near, end),
                                new LogSurvey.Marks(exceeded.bySize(), free));
                Result result = new Result(survey, retention, row, localBytes, exceeded.byTime());
                partition.shard().execute(() -> measured(result));
            } catch (StoreClosedException e) {
                return; // the node is stopping
            }
        });
    }

    /** Runs on a disk thread. */
    private LogSurvey.Marks marks(RetentionPolicy policy, long end) {
        Store store = partition.shard().store();
        long group = partition.log().group();
        long bySize = store.retentionOffset(group, RetentionPolicy.bySize(policy.maxBytes()), end);
        long byTime =
                store.retentionOffset(
                        group,
                        new RetentionPolicy(
                                Long.MAX_VALUE, policy.minTimestampMs(), policy.wrongAfterMs()),
                        end);
        // The store answers with its low mark if nothing has expired.
        long lowMark = store.bounds(group).lowMark();
        return new LogSurvey.Marks(bySize > lowMark ? bySize : 0, byTime > lowMark ? byTime : 0);
    }

    private void measured(Result result) {
        measuring = false;
        if (!isInCharge()) {
            return;
        }
        PackRetention packs = packRetention(result.survey);
        if (!result.retention.equals(partition.spec().retention())
                || result.survey.total().byTime() > packs.neededFrom()
                || result.row.tierEnd() != tier.wantedRow().tierEnd()) {
            now();
            return;
        }
        last = result;
        TierLeaderTerm term = tier.term();
        if (term != null) {
            long lowMark = partition.log().lowMark();
            term.act(result.survey);
            if (partition.log().lowMark() > lowMark) {
                soon();
            }
            watchAge(result.retention.local());
        } else if (!partition.isServing() && needsLeader(result.survey, packs)) {
            partition.dormancy().wake();
        }
        partition.trims().hold().expired(expiredEnd(result, packs));
    }

    /**
     * Returns a lower bound for the end of the expired records. The row has only the age of the
     * oldest pack, which stays because it has the first needed record.
     */
    private long expiredEnd(Result result, PackRetention packs) {
        TierRow row = tier.row();
        if (!row.hasPacks()) {
            return result.expiredEnd;
        }
        if (row.oldestMs() >= packs.keptFromMs()) {
            return 0;
        }
        long needed = Math.max(packs.neededFrom(), row.first());
        return Math.max(result.expiredEnd, needed < row.tierEnd() ? needed + 1 : 0);
    }

    private void watchAge(@Nullable LocalRetention local) {
        if (!queued && local != null && local.time() != null && hasRecordsBelow(Long.MAX_VALUE)) {
            long commitMs = tier.times().commitMs();
            after(Math.clamp(local.time().toMillis() / 10, commitMs / 4 + 1, 60 * commitMs));
        }
    }

    /** The packs cannot outgrow their size while the partition is dormant, but they age. */
    private boolean needsLeader(LogSurvey survey, PackRetention packs) {
        TierRow row = tier.row();
        return hasRecordsBelow(
                        lacksRoom()
                                ? Long.MAX_VALUE
                                : Math.max(survey.local().highest(), survey.expiredEnd(row)))
                || (row.hasPacks() && row.oldestMs() < packs.keptFromMs() && mayFree(row, packs));
    }

    /** Wakes a leader once for each hold: only the catalog shows if the oldest pack is held. */
    private boolean mayFree(TierRow row, PackRetention packs) {
        if (packs.neededFrom() >= row.tierEnd()) {
            return true;
        }
        HeldPacks held = new HeldPacks(row.first(), packs.neededFrom());
        if (packs.neededFrom() <= row.first() || held.equals(woken)) {
            return false;
        }
        woken = held;
        return true;
    }

    private boolean hasRecordsBelow(long mark) {
        ReplicaLog log = partition.log();
        return partition.visible().beforeStarts(Math.min(mark, log.committedEnd())) > log.lowMark();
    }

    PackRetention packRetention(LogSurvey survey) {
        RetentionPolicy policy = partition.trims().policy();
        return new PackRetention(
                survey.roomForPacks(policy.maxBytes()),
                policy.minTimestampMs(),
                policy.wrongAfterMs(),
                partition.trims().hold().finishedEnd());
    }

    /**
     * Whether all records should leave the disks, because one of them or the namespace's quota is
     * nearly full.
     */
    boolean lacksRoom() {
        NodeTier node = tier.node();
        ControlGroup group = partition.controlGroup();
        PartitionQuota quota = partition.quota();
        return node != null
                && partition.spec().retention().isTiered()
                && (partition.shard().store().health().space() != SpaceState.OK
                        || (group != null && group.holders().stream().anyMatch(node::hasLowDisk))
                        || (quota != null && quota.isNearlyFull()));
    }

    long pendingBytes(long localBytes) {
        TierRow row = tier.row();
        if (partition.visible().beforeStarts(partition.log().endOffset()) <= row.tierEnd()) {
            return 0; // term starts alone are not uploaded
        }
        if (last == null || row.tierEnd() <= partition.log().lowMark()) {
            return localBytes;
        }
        // A pack is pending until its row is committed.
        long uncommitted = last.row.tierEnd() == row.tierEnd() ? 0 : last.row.bytes() - row.bytes();
        long added = Math.max(0, localBytes - last.localBytes);
        return Math.clamp(last.survey.pendingBytes() + added + uncommitted, 0, localBytes);
    }

    boolean isSettled(long localBytes) {
        // The metadata know a new retention before the shard does.
        SchemaObject.StreamInfo stream = partition.metadata().stream(partition.place().stream());
        Retention retention = (stream == null ? partition.spec() : stream.spec()).retention();
        LocalRetention local = retention.local();
        if (local == null || !hasRecordsBelow(Long.MAX_VALUE)) {
            return true;
        }
        if (last == null || !last.retention.equals(retention)) {
            soon();
            return false;
        }
        TierLeaderTerm term = tier.term();
        return (local.size() == null || localBytes <= local.size().bytes())
                && !hasRecordsBelow(
                        last.survey.settledMark(
                                term == null || term.uploads().isDueByTime(last.survey)));
    }
}
