package io.hadron.core.compaction;

import io.hadron.core.fields.TopicSegments;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.Retention;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides when one replica cleans its log and how far, and keeps the replica's {@link Marks}. */
public final class CompactionMachine {
    private static final byte FORMAT = 1;
    private static final byte FORMAT_WITH_LAST = 2;
    private static final int FIXED_BYTES = 2 + 7 * Long.BYTES;

    /**
     * The log of the replica.
     *
     * @param stableEnd the committed end, or the first open intent if that is lower
     */
    public record Log(long lowMark, long stableEnd, long end, long sizeBytes) {}

    /** The committed end of one {@code compactAfter} ago. */
    private final DelayedMark ripe = new DelayedMark();

    /** The committed end of one {@code compactWithin} ago. */
    private final DelayedMark overdue = new DelayedMark();

    /**
     * The committed end of one {@code segment.ms} ago. It is not stored, and a restart repeats the
     * wait.
     */
    private final DelayedMark rolled = new DelayedMark();

    private final DelayedMark due = new DelayedMark();
    private final RemovedTombstones removed = new RemovedTombstones();
    private CleanPart clean = CleanPart.NONE;
    private @Nullable TopicSegments segments;
    private long common;
    private long purge;
    private boolean keepsLast;
    private long inheritedEnd;

    /**
     * From now on the log's last record stays, even a tombstone: programs load a table until they
     * see its offset. This changes the stored format.
     */
    public void keepLastRecord() {
        keepsLast = true;
    }

    /**
     * Keeps all tombstones until the purge mark can pass the clean end that this log has from its
     * source. Copies of this log inherit that end, and are stale only once the mark is beyond it.
     * But a promotion further up the chain may have put new tombstones below it.
     */
    public void purgeOnlyBeyond(long inheritedEnd) {
        this.inheritedEnd = inheritedEnd;
    }

    /** Lets time pass. Records count as arrived when this method first sees them committed. */
    public void tick(long committedEnd, Retention retention, long nowMs) {
        ripe.follow(committedEnd, retention.compactAfter(), nowMs);
        overdue.follow(committedEnd, retention.longestWaitForPass(), nowMs);
        due.follow(common, retention.tombstoneTime(), nowMs);
    }

    /** Lets time pass for the configs of a Kafka topic, which may call for earlier passes. */
    public void followSegments(@Nullable TopicSegments configs, long committedEnd, long nowMs) {
        segments = configs;
        if (configs != null) {
            rolled.follow(committedEnd, configs.time(), nowMs);
        }
    }

    /** Returns the pass that is due, or null. */
    public @Nullable PassPlan plan(Log log, long leastDirtyBytes) {
        long end = Math.max(clean.end(), Math.min(ripe.value(), log.stableEnd()));
        long from = Math.max(clean.end(), log.lowMark());
        boolean cleans =
                end > clean.end()
                        && (clean.cutShort()
                                || overdue.value() > clean.end()
                                || isDueInKafka(log, from, end)
                                || dirtyBytes(log, from, end)
                                        >= Math.max(
                                                leastDirtyBytes, clean.bytesFrom(log.lowMark())));
        boolean seeksLast =
                keepsLast
                        && clean.lastTombstone() == CleanPart.UNKNOWN
                        && clean.firstPurgeable() < due.value();
        return cleans || seeksLast || clean.firstPurgeable() < purgeEnd()
                ? new PassPlan(log.lowMark(), from, end, purgeEnd())
                : null;
    }

    /**
     * Returns the pass that is due after compaction was turned off, or null. It removes no record:
     * a new replica only counts the part that all others had cleaned.
     */
    public @Nullable PassPlan planCount(Log log) {
        long end = Math.min(common, log.stableEnd());
        return end > Math.max(clean.end(), log.lowMark())
                ? new PassPlan(log.lowMark(), end, end, 0)
                : null;
    }

    private boolean isDueInKafka(Log log, long from, long end) {
        if (segments == null) {
            return false;
        }
        double dirty = dirtyBytes(log, from, end);
        boolean closed = rolled.value() > clean.end() || dirty >= segments.bytes();
        return closed && dirty >= segments.dirtyRatio() * (dirty + clean.bytesFrom(log.lowMark()));
    }

    private double dirtyBytes(Log log, long from, long end) {
        return end <= from ? 0 : (double) uncleanedBytes(log) * (end - from) / (log.end() - from);
    }

    /** Estimates the size of the log after the clean mark. */
    public long uncleanedBytes(Log log) {
        return Math.max(0, log.sizeBytes() - clean.bytesFrom(log.lowMark()));
    }

    /**
     * A tombstone must outlast the pass that applies it: a crash could leave an older value behind.
     */
    private long purgeEnd() {
        return Math.min(purge, clean.end());
    }

    public void finished(CleanPart result) {
        Invariant.check(
                result.end() >= clean.end(),
                "the clean mark fell from %d to %d",
                clean.end(),
                result.end());
        clean = result;
    }

    /** The marks that this replica offers as the leader. */
    public Marks offer() {
        return new Marks(clean.end(), common, Math.min(due.value(), purgeLimit()), purge);
    }

    private long purgeLimit() {
        long last =
                clean.lastTombstone() == CleanPart.UNKNOWN
                        ? clean.firstPurgeable()
                        : clean.lastTombstone();
        return keepsLast ? Math.min(clean.end(), last) : clean.end();
    }

    /** Whether a tombstone or marker may go as time passes, without a new record. */
    public boolean awaitsPurge() {
        boolean knowsLast = keepsLast && clean.lastTombstone() != CleanPart.UNKNOWN;
        long limit = knowsLast ? clean.lastTombstone() : Long.MAX_VALUE;
        return clean.firstPurgeable() < limit
                && (Math.min(limit, clean.end()) > inheritedEnd || clean.firstPurgeable() < purge);
    }

    /**
     * Adopts the leader's marks, and returns the answer. The answer never exceeds the offer, so it
     * stays true if this replica is emptied later and copies the leader's log.
     */
    public Marks offered(Marks offer, long committedEnd) {
        // After a forced recovery, new records take the offsets beyond this replica's end.
        common = Math.max(common, Math.min(offer.common(), committedEnd));
        purge = Math.max(purge, Math.min(offer.purge(), committedEnd));
        return offer.min(new Marks(clean.end(), common, clean.end(), purge));
    }

    /**
     * Takes the part of this leader's offers that all holders of the log have confirmed.
     *
     * @param finishedEnd a group or a pipeline still needs the tombstones from this offset on
     */
    public void confirmed(Marks byAll, long finishedEnd) {
        common = Math.max(common, byAll.clean());
        long end = Math.min(byAll.due(), finishedEnd);
        if (end > inheritedEnd) {
            purge = Math.max(purge, end);
        }
    }

    /** Returns the offset after the first tombstone or marker if its time has passed, else 0. */
    public long firstDueEnd() {
        return clean.firstPurgeable() < offer().due() ? clean.firstPurgeable() + 1 : 0;
    }

    public RemovedTombstones removed() {
        return removed;
    }

    /** Notes that a copy without a pass of its own cannot know which tombstones are gone. */
    public void doubtCopiedPart() {
        if (purge > clean.end()) {
            removed.copiedBelow(purge);
        }
    }

    public CleanPart clean() {
        return clean;
    }

    /** This replica has no tombstone below this offset. */
    public long tombstonesRemovedTo() {
        return Math.min(purgeEnd(), clean.firstPurgeable());
    }

    public byte[] encode() {
        byte[] tombstones = removed.encode();
        ByteBuffer out =
                ByteBuffer.allocate(
                        FIXED_BYTES
                                + (keepsLast ? Long.BYTES : 0)
                                + ripe.bytes()
                                + overdue.bytes()
                                + due.bytes()
                                + tombstones.length);
        out.put(keepsLast ? FORMAT_WITH_LAST : FORMAT).putLong(common).putLong(purge);
        out.putLong(clean.from())
                .putLong(clean.end())
                .putLong(clean.bytes())
                .putLong(clean.records());
        out.putLong(clean.firstPurgeable()).put((byte) (clean.cutShort() ? 1 : 0));
        if (keepsLast) {
            out.putLong(clean.lastTombstone());
        }
        List.of(ripe, overdue, due).forEach(mark -> mark.write(out));
        return out.put(tombstones).array();
    }

    /**
     * Restores a machine.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static CompactionMachine decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CompactionMachine machine = new CompactionMachine();
        try {
            byte format = in.get();
            machine.keepsLast = format == FORMAT_WITH_LAST;
            if (format != FORMAT && !machine.keepsLast) {
                throw new IllegalArgumentException("unknown format of the marks of compaction");
            }
            machine.common = in.getLong();
            machine.purge = in.getLong();
            machine.clean =
                    new CleanPart(
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            in.get() != 0,
                            machine.keepsLast ? in.getLong() : CleanPart.UNKNOWN);
            List.of(machine.ripe, machine.overdue, machine.due).forEach(mark -> mark.read(in));
            machine.removed.read(in);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the marks of compaction are truncated", e);
        }
        return machine;
    }
}
