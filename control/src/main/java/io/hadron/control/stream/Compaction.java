package io.hadron.control.stream;

import io.hadron.control.log.LogCleaning;
import io.hadron.control.log.ReplicaLog;
import io.hadron.core.compaction.CleanPart;
import io.hadron.core.compaction.CompactionMachine;
import io.hadron.core.compaction.MarkPoll;
import io.hadron.core.compaction.Marks;
import io.hadron.core.compaction.PassPlan;
import io.hadron.core.compaction.RemovedTombstones;
import io.hadron.core.fields.TopicSegments;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.partition.Intent;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.PeerMessage.CleanQuery;
import io.hadron.core.replication.PeerMessage.CleanReport;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The key compaction of one replica: drives the {@link CompactionMachine}, stores its marks, and
 * exchanges them with the other replicas. Shard thread only, except for methods documented
 * otherwise.
 */
public final class Compaction implements LogCleaning.Listener {
    private final StreamController partition;
    private final StreamClock clock;
    private final ReplicaLog log;
    private final CompactionMachine machine;
    private byte @Nullable [] stored;
    private @Nullable MarkPoll poll;
    private @Nullable CleanQuery lastQuery;
    private long passEnd;
    private Runnable onClose = () -> {};
    private volatile boolean closed;
    private volatile @Nullable String failure;

    /**
     * Loads the marks.
     *
     * @param stored null for a log that was never cleaned here
     */
    Compaction(StreamController partition, StreamClock clock, byte @Nullable [] stored) {
        this.partition = partition;
        this.clock = clock;
        this.log = partition.log();
        this.stored = stored;
        this.machine = stored == null ? new CompactionMachine() : CompactionMachine.decode(stored);
        log.cleaning().listen(this);
    }

    /** Whether the stream is or was compacted, and this copy is fit for a pass. */
    public boolean isActive() {
        return partition.spec().isEverCompacted()
                && !closed
                && log.gaveUp() == null
                && !log.isRepairing();
    }

    private boolean isOn() {
        return partition.spec().retention().compact();
    }

    /** Whether a pass may go on. Compaction may have been turned off since it began. */
    public boolean allows(PassPlan plan) {
        return isActive() && (isOn() || !plan.removesRecords());
    }

    /** Whether the log was closed, or replaced by a copy with other marks. Thread-safe. */
    public boolean isClosed() {
        return closed;
    }

    public void onClose(Runnable action) {
        onClose = action;
    }

    void close() {
        closed = true;
        onClose.run();
    }

    /** Why the last pass has failed, or null. Thread-safe. */
    public @Nullable String failure() {
        return failure;
    }

    /** Whether the last pass over a partition has failed. Thread-safe. */
    public static boolean isFailing(StreamController partition) {
        Compaction compaction = partition.tables().compactionOrNull();
        return compaction != null && compaction.failure != null;
    }

    public void setFailure(@Nullable String why) {
        failure = why;
    }

    /**
     * Lets time pass, and moves the marks. With compaction off they stand still, but new replicas
     * learn them.
     */
    public void tick() {
        if (partition.metadata().featureLevel() >= FeatureLevel.FROM_KAFKA) {
            machine.keepLastRecord();
        }
        CopyTables copy = partition.tables().copy();
        machine.purgeOnlyBeyond(copy == null ? 0 : copy.copiedCleanEnd());
        ControlGroup led = ledGroup();
        if (isOn()) {
            if (led != null) {
                confirm(led);
            }
            machine.tick(log.committedEnd(), partition.spec().retention(), clock.millis());
            machine.followSegments(segments(), log.committedEnd(), clock.millis());
        }
        if (led != null) {
            offer(led);
        }
        partition.intents().purged(machine.tombstonesRemovedTo());
        if (!Arrays.equals(stored, machine.encode())) {
            store(() -> {});
        }
    }

    private @Nullable TopicSegments segments() {
        SchemaObject.StreamInfo stream = partition.metadata().stream(partition.place().stream());
        return stream == null ? null : TopicSegments.ofLabels(stream.meta().labels().values());
    }

    private void store(Runnable durable) {
        stored = machine.encode();
        log.cleaning().storeMarks(stored, durable);
    }

    private MarkPoll poll() {
        if (poll == null || poll.term() != log.term()) {
            poll = new MarkPoll(log.term());
        }
        return poll;
    }

    /**
     * Returns the control group if this replica leads it, and the metadata are of the same term.
     */
    private @Nullable ControlGroup ledGroup() {
        ControlGroup group = partition.metadata().controlGroup(new ControlGroupId(log.group()));
        return partition.isServing() && group != null && group.term() == log.term() ? group : null;
    }

    private List<NodeId> others(ControlGroup group) {
        return group.holders().stream().filter(node -> !node.equals(log.node())).toList();
    }

    private void confirm(ControlGroup group) {
        long finishedEnd = partition.trims().hold().checkTombstones();
        // A leaving node cleans nothing, and may return with its old data.
        if (group.leaving().isEmpty()) {
            machine.confirmed(poll().confirmed(machine.offer(), others(group)), finishedEnd);
        }
    }

    private void offer(ControlGroup group) {
        Marks offer = machine.offer();
        Duration tombstoneTime = partition.spec().retention().tombstoneTime();
        for (NodeId node : poll().toAsk(offer, others(group), tombstoneTime, clock.millis())) {
            log.cleaning().query(node, new CleanQuery(log.term(), offer));
        }
    }

    /** The receiver may lead soon, and needs the purge mark to recognize stale copies. */
    @Override
    public void sending(NodeId to, long base) {
        Marks marks = marks();
        if (!closed && base < marks.purge()) {
            log.cleaning().query(to, new CleanQuery(log.term(), marks));
        }
    }

    @Override
    public void arrived(long end) {
        if (!closed
                && lastQuery != null
                && lastQuery.term() == log.term()
                && marks().purge() < lastQuery.marks().purge()) {
            // Below the leader's marks, all its batches are committed.
            Marks _ = adopt(lastQuery.marks(), end);
            store(() -> {});
        }
    }

    @Override
    public void received(NodeId from, PeerMessage.Cleaning message) {
        if (!isActive()) {
            return;
        }
        switch (message) {
            case CleanQuery query -> {
                lastQuery = query;
                Marks answer = adopt(query.marks(), log.committedEnd());
                log.cleaning().report(from, new CleanReport(query.term(), answer));
            }
            case CleanReport report -> poll().answered(from, report.marks());
        }
    }

    private Marks adopt(Marks offer, long committedEnd) {
        Marks answer = machine.offered(offer, committedEnd);
        if (countsTombstones()) {
            machine.doubtCopiedPart();
        }
        return answer;
    }

    /** True if the feature level lets replicas and groups keep track of removed tombstones. */
    public boolean countsTombstones() {
        return partition.metadata().featureLevel() >= FeatureLevel.SURVIVAL;
    }

    /** Stores the offsets of tombstones before the write that removes them. */
    public void removing(long[] tombstones) {
        if (tombstones.length > 0 && countsTombstones()) {
            Arrays.stream(tombstones).forEach(machine.removed()::add);
            store(() -> {});
        }
    }

    public RemovedTombstones removed() {
        return machine.removed();
    }

    /** Returns the pass that is due, or null. */
    public @Nullable PassPlan plan(long leastDirtyBytes) {
        // Below the floor, the outcomes of transactions are unknown. A trim will follow.
        if (!isActive() || partition.intents().floor() > log.lowMark()) {
            return null;
        }
        return isOn() ? machine.plan(extent(), leastDirtyBytes) : machine.planCount(extent());
    }

    /**
     * Returns the first offset that a pipeline with triggers or waits has not read. A record of
     * another type would replace its event. A follower knows an older position, which is safe.
     */
    private long unreadFrom() {
        PartitionListener readers = partition.watchers().listener();
        return partition.metadata().pipelinesOf(partition.place().stream()).stream()
                .filter(pipeline ->
                        !pipeline.spec().triggers().isEmpty() || pipeline.spec().findsByKey())
                .mapToLong(pipeline -> readers == null ? 0 : readers.unreadFrom(pipeline.id()))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private CompactionMachine.Log extent() {
        SortedMap<Long, Intent> open = partition.intents().open();
        return new CompactionMachine.Log(
                log.lowMark(),
                Math.min(
                        Math.min(log.committedEnd(), unreadFrom()),
                        open.isEmpty() ? Long.MAX_VALUE : open.firstKey()),
                log.endOffset(),
                log.shard().store().bounds(log.group()).sizeBytes());
    }

    /**
     * Stores a checkpoint. The action runs when the store has the committed batches and their
     * {@link StoredTables}.
     */
    public void prepare(PassPlan plan, Runnable then) {
        passEnd = Math.max(passEnd, plan.end());
        partition.tables().checkpoint();
        store(then);
    }

    /** The furthest end of the passes that have begun since this replica was opened. */
    public long passEnd() {
        return passEnd;
    }

    boolean awaitsPurge() {
        return isActive() && isOn() && machine.awaitsPurge();
    }

    /** Returns the offset after the first tombstone that has outlived its time; 0 = none has. */
    long firstDueEnd() {
        return isOn() ? machine.firstDueEnd() : 0;
    }

    public Marks marks() {
        return machine.offer();
    }

    public void finished(CleanPart result) {
        machine.finished(result);
        tick();
    }

    /** The clean mark: below it, no key has more than one record. */
    public long compactedTo() {
        return machine.clean().end();
    }

    /** This replica has no tombstone below this offset. */
    public long tombstonesRemovedTo() {
        return machine.tombstonesRemovedTo();
    }

    /** The number of records that the last pass left below the clean mark. */
    public long keptRecords() {
        return machine.clean().records();
    }

    /** Estimates the size of the log after the clean mark. */
    public long uncleanedBytes() {
        return isOn() ? machine.uncleanedBytes(extent()) : 0;
    }
}
