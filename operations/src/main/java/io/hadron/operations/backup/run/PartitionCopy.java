package io.hadron.operations.backup.run;

import io.hadron.client.internal.admin.BackupSurvey.ChosenStream;
import io.hadron.client.internal.copy.CopiedPart;
import io.hadron.client.internal.copy.CopyRequest;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.PointWriter;
import io.hadron.operations.backup.format.SavedPartition;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.CopiedBatches;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of one partition in the point that is being written. */
final class PartitionCopy {
    private static final int MOST_RESTARTS = 3;

    private final ChosenStream stream;
    private final int index;

    /** Covers only batches whose outcome is final. */
    private Continuity proof = Continuity.NONE;

    /** The chain has nothing below this offset, even if a new leader has a lower low mark. */
    private long first;

    private long provenTerm;

    /** The lost offsets that the proof had counted when this point began. */
    private long lostBefore;

    /** The offsets that the source could not read, for this point or an earlier one. */
    private OffsetRanges damaged = OffsetRanges.empty();

    /** The part of them that the point before had. */
    private OffsetRanges damagedBefore = OffsetRanges.empty();

    private boolean probed;
    private int restarts;

    PartitionCopy(ChosenStream stream, int index) {
        this.stream = stream;
        this.index = index;
    }

    /** Goes on from the point before. Returns false if its proof is unreadable. */
    boolean resume(SavedPartition saved) {
        try {
            proof = saved.continuity();
            lostBefore = proof.lostOffsets();
            first = proof.end() == 0 ? 0 : saved.first();
            damaged = saved.damaged();
            damagedBefore = damaged;
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    void restart(String why) {
        if (++restarts > MOST_RESTARTS) {
            throw Culprits.blame(
                    stream.name(),
                    OperationFailure.failed(
                            this + " changes faster than it can be copied: " + why,
                            "raise the stream's retention.tombstoneTime, or use a faster destination"));
        }
        proof = Continuity.NONE;
        first = 0;
        lostBefore = 0;
        provenTerm = 0;
        damaged = OffsetRanges.empty();
        damagedBefore = damaged;
    }

    CopyRequest request(long until) {
        damaged = damaged.below(Math.max(proof.end(), proof.lostEnd())); // the rest is read again
        return request(proof, until);
    }

    private CopyRequest request(Continuity from, long until) {
        return new CopyRequest(
                stream.id(), index, from, from.end(), until, true, false, true, true);
    }

    /** Returns, only once, the reads that show whether the damage of the last point is mended. */
    List<CopyRequest> takeProbes(PartitionEnd end) {
        OffsetRanges holes =
                from(end.lowMark(), damagedBefore).below(Math.min(proof.end(), end.end()));
        List<CopyRequest> probes = new ArrayList<>();
        for (int i = 0; i < holes.size() && !probed; i++) {
            // The proof of a copy that has nothing yet fits any log.
            long at = holes.from(i);
            probes.add(request(new Continuity(at, end.end(), at, 0, null, null), holes.to(i)));
        }
        probed = true;
        return probes;
    }

    private static OffsetRanges from(long offset, OffsetRanges ranges) {
        return ranges.minus(ranges.below(offset));
    }

    boolean hasDamage() {
        return !damaged.isEmpty();
    }

    void write(CopiedPart part, PartitionEnd end, long until, PointWriter writer) {
        CopiedPart.Damage damage = part.damage();
        if (damage != null) {
            damaged = damaged.plus(OffsetRanges.of(part.offset(), damage.end()));
        }
        proof =
                CopiedBatches.save(
                                part.batches(),
                                proof,
                                end.settledEnd(),
                                until,
                                end.open()::contains,
                                batch -> writer.add(stream.id(), index, batch))
                        .tracing(part.lineage(), part.offset(), Math.min(until, part.next()));
    }

    void provenIn(long term) {
        provenTerm = term;
    }

    /** A log only grows during a term, so one proof holds for all of it. */
    boolean isProvenIn(long term) {
        return provenTerm == term;
    }

    /**
     * Returns the partition at a cut.
     *
     * @param lowMark the low mark after the copy
     * @param before the partition in the newest point of the destination
     */
    SavedPartition saved(PartitionEnd cut, long lowMark, @Nullable SavedPartition before) {
        long from = cut.first(first, proof.lostEnd(), lowMark);
        long lost = Math.max(0, from - (before == null ? cut.lowMark() : before.settledEnd()));
        if (proof.lostEnd() > from) {
            // A gap between intact records.
            long unread = damaged.minus(damagedBefore).count();
            lost += Math.max(0, proof.lostOffsets() - lostBefore - unread);
        }
        return new SavedPartition(
                from,
                cut.end(),
                cut.settledEnd(),
                Base64.getEncoder().encodeToString(proof.keptFrom(from).encode()),
                proof.cleanEnd(),
                lost,
                cut.start(),
                from(Math.max(from, cut.start()), damaged).below(cut.end()));
    }

    /** Returns true if a trim has deleted records of the cut before they were copied. */
    boolean isOvertaken(PartitionEnd cut, long lowMark) {
        return cut.first(first, proof.lostEnd(), lowMark) > cut.first(first, 0, 0);
    }

    long settledEnd() {
        return proof.end();
    }

    String stream() {
        return stream.name();
    }

    long group() {
        return stream.groups().get(index);
    }

    @Override
    public String toString() {
        return stream.name() + "/" + index;
    }
}
