package io.hadron.control.stream;

import io.hadron.control.stream.PartitionListener.Position;
import io.hadron.core.cluster.RecordHolders;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps age from deleting the records of a partition that its {@linkplain RecordHolders holders}
 * have not finished, and compaction from removing such tombstones. It reports the holders that are
 * in the way of a limit. Restored records have holders also with {@code unfinished: delete}.
 *
 * <p>A record is finished only if both the committed and the present progress say so: a failover
 * may take the present one back, and a seek the committed one. A holder whose progress is unknown
 * needs all records. Shard thread only, except for {@link #reports}.
 */
public final class RetentionHold {
    /** A loss is reported for so long that somebody sees it the next morning. */
    private static final long LOSS_SHOWN_MS = 24 * 3_600_000;

    /** Consumers that hold nothing, such as Kafka's, have so long to come back after a restore. */
    private static final Duration LEAST_RESTORED_TIME = Duration.ofHours(1);

    private static final Position FINISHED = new Position(Long.MAX_VALUE, 0);

    /**
     * A holder that is in the way of a limit.
     *
     * @param held the records beyond the stream's time, from the holder's oldest unfinished one on;
     *     or its restored records, if they keep the partition above its size
     * @param lost all that it has lost; 0 unless the stream's size has overtaken it lately
     */
    public record Report(ObjectId holder, long held, long lost) {}

    private final StreamController partition;
    private final UnsentLetters letters;
    private final Map<ObjectId, Long> overtakenMs = new TreeMap<>();
    private Map<ObjectId, Position> committed = Map.of();
    private long expiredEnd;
    private volatile List<Report> reports = List.of();

    RetentionHold(StreamController partition) {
        this.partition = partition;
        this.letters = new UnsentLetters(partition);
    }

    private Map<ObjectId, Position> positions() {
        PartitionListener consumers = partition.watchers().listener();
        Map<ObjectId, Position> positions = letters.positions();
        Retention retention = partition.spec().retention();
        ObjectId stream = partition.place().stream();
        List<SchemaObject> usual = RecordHolders.of(partition.metadata(), stream, retention);
        for (SchemaObject holder :
                restored() == null
                        ? usual
                        : RecordHolders.ofRestored(partition.metadata(), stream, retention)) {
            Position position =
                    consumers == null ? Position.UNKNOWN : consumers.positionOf(holder.id());
            boolean released =
                    restored() != null && !needsRestored(position) && !usual.contains(holder);
            positions.put(holder.id(), released ? FINISHED : position);
        }
        return positions;
    }

    /** Returns null unless the partition still has restored records that retention spares. */
    private @Nullable MirrorState restored() {
        SchemaObject.StreamInfo stream = partition.metadata().stream(partition.place().stream());
        return stream != null
                        && stream.copy().restoredEnd(partition.place().index())
                                > partition.firstOffset()
                ? stream.copy()
                : null;
    }

    private boolean needsRestored(Position position) {
        return restored() != null
                && (position.equals(Position.UNKNOWN) || unfinishedRestored(position) > 0);
    }

    private long unfinishedRestored(Position position) {
        MirrorState copy = restored();
        return copy == null
                ? 0
                : recordsBelow(copy.restoredEnd(partition.place().index()), position);
    }

    /**
     * Returns the limits that are in force. Not every consumer is a holder, so restored records age
     * from their restore on. No size applies while a holder needs them.
     */
    Retention limits(Retention written) {
        if (partition.spec().mirror() instanceof MirrorSpec.Restored) {
            return Retention.UNLIMITED; // the progress of the consumers comes after the records
        }
        MirrorState copy = restored();
        if (copy == null) {
            return written;
        }
        Collection<Position> holders = positions().values();
        boolean awaited = holders.isEmpty() && isYounger(copy, LEAST_RESTORED_TIME);
        Duration time = written.time();
        DataSize size = holders.stream().anyMatch(this::needsRestored) ? null : written.size();
        return new Retention(
                time == null || awaited || isYounger(copy, time) ? null : time,
                size != null && awaited
                        ? new DataSize(2 * Math.min(size.bytes(), Long.MAX_VALUE / 2))
                        : size);
    }

    private boolean isYounger(MirrorState copy, Duration age) {
        return copy.lossAtMs() > partition.clock().keptFrom(age.toMillis());
    }

    /**
     * Learns the committed progress, for the leader or the stand-in.
     *
     * @param released runs on the shard if expired records have waited for that progress
     */
    void renew(Runnable released) {
        Map<ObjectId, Position> present = positions();
        PartitionListener consumers = partition.watchers().listener();
        Retention retention = partition.spec().retention();
        overtakenMs.keySet().retainAll(present.keySet());
        letters.search();
        if (present.isEmpty()) {
            clear();
        } else if (consumers == null) {
            committed = present; // no position comes from a consumer log
        } else if ((retention.time() != null || retention.compact())
                && !present.equals(committed)) {
            consumers.whenCommitted(() -> {
                committed = present;
                if (expiredEnd > partition.firstOffset()) {
                    partition.shard().execute(released);
                }
            });
        }
    }

    /** Forgets the progress, since another replica is in charge. */
    void clear() {
        committed = Map.of();
        expiredEnd = 0;
        reports = List.of();
    }

    /** Returns the offset below which age may delete; {@link Long#MAX_VALUE} without holders. */
    public long finishedEnd() {
        long end = Long.MAX_VALUE;
        for (Map.Entry<ObjectId, Position> holder : positions().entrySet()) {
            Position durable = committed.getOrDefault(holder.getKey(), Position.UNKNOWN);
            end = Math.min(end, Math.min(durable.neededFrom(), holder.getValue().neededFrom()));
        }
        return Math.max(0, end);
    }

    /** The leader's check of a compacted partition. Returns the {@link #finishedEnd}. */
    long checkTombstones() {
        renew(() -> {});
        report();
        return finishedEnd();
    }

    /** Retention is about to delete the records below an offset. Only size passes a holder. */
    public void deleting(long mark) {
        if (mark > partition.firstOffset()) {
            positions()
                    .forEach((holder, position) -> {
                        long records = recordsBelow(mark, position);
                        if (records > 0 && letters.lose(holder, records)) {
                            overtakenMs.put(holder, partition.clock().millis());
                        }
                    });
        }
    }

    /** The records below this offset are beyond the stream's time; 0 = none is held. */
    public void expired(long end) {
        expiredEnd = end;
        // The groups count the records of a trim at the end of its turn.
        partition.shard().atTurnEnd(this::report);
    }

    private void report() {
        if (partition.isClosed()) {
            return;
        }
        Compaction compaction = partition.tables().compactionOrNull();
        long tombstoneEnd = compaction == null ? 0 : compaction.firstDueEnd();
        List<Report> found = new ArrayList<>();
        positions()
                .forEach((holder, position) -> {
                    long aged = letters.isInDoubt(holder) ? 0 : recordsBelow(expiredEnd, position);
                    // The cleaner knows only its first tombstone.
                    long held = Math.max(aged, Math.min(1, recordsBelow(tombstoneEnd, position)));
                    if (restored() != null && exceedsSize(1)) {
                        held = Math.max(held, unfinishedRestored(position));
                    }
                    long lost = isOvertaken(holder, position) ? position.lost() : 0;
                    if (held > 0 || lost > 0) {
                        found.add(new Report(holder, held, lost));
                    }
                });
        reports = List.copyOf(found);
    }

    /** A group without members passes no term start or marker, and needs neither. */
    private long recordsBelow(long end, Position position) {
        long from = Math.max(position.neededFrom(), partition.firstOffset());
        return position.equals(Position.UNKNOWN) || from >= end
                ? 0
                : Math.max(0, partition.visible().recordsBetween(from, end));
    }

    /** The time of a loss is not stored. A later leader knows the victim by its place. */
    private boolean isOvertaken(ObjectId holder, Position position) {
        Long atMs = overtakenMs.get(holder);
        return (atMs != null && partition.clock().millis() - atMs < LOSS_SHOWN_MS)
                || (position.lost() > 0
                        && position.neededFrom() <= partition.firstOffset()
                        && isFull());
    }

    /** Size deletes whole batches and packs, so a full partition may be well below it. */
    private boolean isFull() {
        return exceedsSize(2);
    }

    private boolean exceedsSize(int divisor) {
        DataSize size = partition.spec().retention().size();
        PartitionTier tier = partition.tier();
        long bytes = partition.shard().store().bounds(partition.log().group()).sizeBytes();
        return size != null
                && bytes + (tier == null ? 0 : tier.row().bytes()) > size.bytes() / divisor;
    }

    /** Returns the holders that were in the way at the last check of retention. Thread-safe. */
    public List<Report> reports() {
        return reports;
    }
}
