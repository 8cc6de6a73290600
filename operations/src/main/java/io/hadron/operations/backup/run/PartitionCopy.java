package io.hadron.operations.backup.run;

import io.hadron.client.internal.admin.BackupSurvey.ChosenStream;
import io.hadron.client.internal.copy.CopiedPart;
import io.hadron.client.internal.copy.CopyRequest;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.PointWriter;
import io.hadron.operations.backup.format.SavedPartition;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.CopiedBatches;
import java.util.Base64;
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
    }

    CopyRequest request(long until) {
        return new CopyRequest(stream.id(), index, proof, proof.end(), until, true, false, true);
    }

    void write(CopiedPart part, PartitionEnd end, long until, PointWriter writer) {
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
            lost += proof.lostOffsets() - lostBefore; // a gap between intact records
        }
        return new SavedPartition(
                from,
                cut.end(),
                cut.settledEnd(),
                Base64.getEncoder().encodeToString(proof.keptFrom(from).encode()),
                proof.cleanEnd(),
                lost,
                cut.start());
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
