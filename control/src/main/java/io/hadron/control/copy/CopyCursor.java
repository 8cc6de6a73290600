package io.hadron.control.copy;

import com.google.protobuf.ByteString;
import io.hadron.control.log.ReadResult;
import io.hadron.control.session.Failures;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.share.Team;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.Compaction;
import io.hadron.control.stream.CopiedIds;
import io.hadron.control.stream.CopyTables;
import io.hadron.control.stream.StreamController;
import io.hadron.core.compaction.Marks;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.partition.IntentTable;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.batch.GapBatch;
import io.hadron.proto.batch.Landmark;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.batch.Origins;
import io.hadron.proto.wire.CopyOpenRequest;
import io.hadron.proto.wire.CopyPush;
import io.hadron.proto.wire.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The position of a copy in its source's log. Chooses the batches that the copy gets. Shard thread
 * only.
 */
final class CopyCursor {
    private static final int MOST_GAPS = 1_024;

    /** The batches of one push, each with a reference. */
    record Step(List<Payload> batches, long next, long records, Origins origins) {
        long bytes() {
            return batches.stream().mapToLong(Payload::size).sum();
        }
    }

    private final StreamController partition;
    private final boolean passesUndecided;
    private final boolean takesDense;
    private final long until;
    private final CopiedIds ids;

    /** The end of a loss that the copy has heard of in an earlier channel. */
    private final long announcedEnd;

    private long cleanEnd;
    private long lostEnd;
    private long next;

    /**
     * The first offset of a dense source when the copy began. A later trim may be a mistake, which
     * the copy must survive.
     */
    private long start;

    /**
     * @throws IllegalArgumentException if the request begins beyond the proof
     */
    CopyCursor(StreamController partition, CopyOpenRequest request, Continuity proof) {
        this.partition = partition;
        this.ids = new CopiedIds(request.getWantsIds() ? partition.ids() : null);
        this.passesUndecided = request.getPassesUndecided();
        this.takesDense = request.getTakesDense();
        this.until = request.hasUntil() ? request.getUntil() : Long.MAX_VALUE;
        this.next = request.hasFrom() ? request.getFrom() : proof.end();
        this.cleanEnd = proof.cleanEnd();
        this.announcedEnd = next == 0 ? 0 : proof.lostEnd();
        if (next < 0 || next > proof.end()) {
            throw new IllegalArgumentException(
                    "offset " + next + " lies outside the copy, which ends at " + proof.end());
        }
    }

    boolean hasMore() {
        return !awaitsStart()
                && next
                        < Math.min(
                                until, isInLoss() ? partition.log().committedEnd() : readableEnd());
    }

    /** A new mirror would keep the first offset of a source that has not reached its own yet. */
    private boolean awaitsStart() {
        return next == 0
                && until == Long.MAX_VALUE
                && partition.log().isMirrorTerm()
                && partition.log().committedEnd() < partition.log().originIndex().start();
    }

    private long readableEnd() {
        return passesUndecided
                ? partition.log().committedEnd()
                : partition.visible().readableEnd(next);
    }

    boolean isInLoss() {
        return next < Math.max(lostEnd(), partition.visible().first());
    }

    boolean isInTier() {
        return partition.isTiered(next);
    }

    void read(int maxBytes, Team team, Consumer<ReadResult> then) {
        noteBeginning();
        boolean _ = partition.read(next, readableEnd(), maxBytes, team, then);
    }

    private void noteBeginning() {
        if (next == 0) {
            cleanEnd = commonMark();
            start = isDense() ? partition.firstOffset() : 0;
        }
    }

    /** Returns the batches that stand for deleted offsets. They must be pushed. */
    Step overLoss() {
        return overLoss(partition.visible().first());
    }

    /** Returns the end of the loss that the last step has begun. */
    long lossEnd() {
        return lostEnd;
    }

    /** As {@link #overLoss()}, for offsets that cannot be read. */
    Step overDamage(long end) {
        return overLoss(Math.max(next + 1, end));
    }

    private Step overLoss(long lostUntil) {
        noteBeginning();
        List<Payload> batches = new ArrayList<>();
        long last = Math.min(until, partition.log().committedEnd());
        long at = next;
        Origins origins = Origins.NONE;
        if (at >= lostEnd()) {
            lostEnd = Math.min(last, lostUntil);
            Origins.Run run = partition.log().origins().runAt(lostEnd - 1);
            origins = new Origins(List.of(new Origins.Run(at, run.origin(), run.since())));
            batches.add(ids.attach(landmark(ControlBatch.LOST, lostEnd, at++, 0, lostEnd - 1)));
        }
        long end = Math.min(last, lostEnd());
        while (at < end && batches.size() < ids.gapsPerPush(MOST_GAPS)) {
            long to = ids.gapEnd(at, Math.min(end, at + GapBatch.MOST_OFFSETS));
            batches.add(ids.attach(new HeapPayload(CopiedBatches.gap(at, to, 0))));
            at = to;
        }
        return new Step(batches, at, 0, origins);
    }

    /** Converts the batches of a read, up to the first one that lies across an end of the copy. */
    Step over(List<StoredBatch> found) {
        if (BatchRecords.isLostPack(found.getFirst())) {
            // A copy does not count a loss at offset 0, which it takes for retention.
            return overLoss(next == 0 ? 1 : found.getFirst().lastOffset() + 1);
        }
        List<Payload> batches = new ArrayList<>(found.size());
        IntentTable intents = partition.intents();
        long at = next;
        long records = 0;
        for (StoredBatch batch : found) {
            if (at >= until) {
                break;
            }
            long end = Math.min(until, batch.lastOffset() + 1);
            Landmark landmark = batch.control() ? Landmark.of(BatchRecords.view(batch)) : null;
            int count = BatchRecords.count(batch);
            if (landmark != null) {
                batches.add(
                        ids.passOn(
                                landmark(
                                        landmark.type(),
                                        landmark.number(),
                                        at,
                                        batch.maxTimestamp(),
                                        at),
                                batch));
            } else if (count == 0 || intents.isDropped(at) || intents.undecidedAt(at) != null) {
                batches.add(
                        ids.passOn(
                                new HeapPayload(CopiedBatches.gap(at, end, batch.maxTimestamp())),
                                batch));
            } else if (batch.baseOffset() == at && end > batch.lastOffset()) {
                batches.add(batch.payload().retain());
                records += count;
            } else if (batch.baseOffset() < at && batch.lastOffset() < announcedEnd) {
                // The loss has taken the first offsets of this batch.
                end = ids.gapEnd(at, end);
                batches.add(ids.attach(new HeapPayload(CopiedBatches.gap(at, end, 0))));
                at = end;
                break;
            } else {
                break;
            }
            at = end;
        }
        return new Step(batches, at, records, partition.log().origins().between(next, at));
    }

    /**
     * The landmark gets the origin of the offset {@code last}, the last one for which it stands.
     */
    private Payload landmark(short type, long number, long offset, long timestamp, long last) {
        return new HeapPayload(
                new Landmark(type, number, offset == 0 ? cleanEnd : 0)
                        .at(offset, timestamp, partition.log().origins().runAt(last)));
    }

    Step nothing() {
        return new Step(List.of(), next, 0, Origins.NONE);
    }

    /** Moves behind a step, and returns the header of its push. */
    CopyPush pass(Step step, String tierWait) {
        long from = next;
        next = step.next;
        return CopyPush.newBuilder()
                .setOffset(from)
                .setNext(next)
                .setLowMark(partition.visible().first())
                .setStart(start)
                .setTierWait(tierWait)
                .setDecidedEnd(partition.visible().readableEnd(next))
                .setCommittedEnd(partition.log().committedEnd())
                .setCommonMark(commonMark())
                .setPurgeMark(marks().purge())
                .setTerm(partition.log().term())
                .setLineage(
                        ByteString.copyFrom(
                                Lineage.encode(
                                        isDense()
                                                ? new Lineage(
                                                        cleanEnd,
                                                        step.origins,
                                                        partition.firstOffset())
                                                : null)))
                .setNeverWritten(
                        partition.log().committedEnd() == 0
                                && partition.log().originIndex().hasLineage())
                .build();
    }

    /** The log of a new mirror may know its kind before its spec does. */
    private boolean isDense() {
        return partition.spec().isDense() || partition.log().originIndex().hasLineage();
    }

    /**
     * Returns a failure if the copy would drop the lineage, or null. A link shows no advice, so the
     * message has it.
     */
    @Nullable Failure kindRefusal() {
        return takesDense || !isDense()
                ? null
                : Failures.builder(
                                ErrorCode.INVALID_REQUEST,
                                partition.place().name()
                                        + " has dense offsets, which this copy cannot keep. A backup needs a newer hadron command. A mirror needs feature level "
                                        + FeatureLevel.FROM_KAFKA
                                        + " in its cluster, and offsets: dense")
                        .setAdvice("Update the program that copies the stream.")
                        .build();
    }

    /** Returns a failure if the copy may hold a value whose tombstone is gone, or null. */
    @Nullable Failure staleness() {
        long purge = Math.max(marks().purge(), inheritedCleanEnd());
        return next > 0
                        && next < until
                        && purge > Math.max(next, upheld(cleanEnd, ownCopy().cleanEnd()))
                ? Failures.of(
                        ErrorCode.COPY_STALE,
                        partition.place()
                                + " has removed the tombstones below offset "
                                + purge
                                + ", but its copy ends at "
                                + next)
                : null;
    }

    Failure misfit() {
        return Failures.of(
                ErrorCode.COPY_DIVERGED,
                partition.place()
                        + " has a batch at offset "
                        + next
                        + " that lies across an end of its copy");
    }

    private long commonMark() {
        return Math.max(marks().common(), inheritedCleanEnd());
    }

    /**
     * A mirror is as clean as its source was when the copy began, and may lack tombstones there.
     */
    private long inheritedCleanEnd() {
        long own = ownCopy().cleanEnd();
        return upheld(own, own);
    }

    /**
     * A loss that the copy has recorded stays one, even if this leader has trimmed less. But a
     * recovery, or a promotion anywhere up the chain, may have given its offsets to new records.
     * Then only the log tells.
     */
    private long lostEnd() {
        return partition.visible().mayHaveLost() ? lostEnd : Math.max(lostEnd, announcedEnd);
    }

    /**
     * Cuts an end that the copy shares with this source at the source's promotion. A mirror that is
     * promoted before such an end gives the remaining offsets to its own records. An end beyond
     * this log comes from a former source, and is cut too.
     */
    private long upheld(long end, long own) {
        boolean inherited = end == own || end > partition.log().committedEnd();
        return inherited && !partition.log().isMirrorTerm() ? Math.min(end, ownCopy().end()) : end;
    }

    /** The proof of the batches that this source has copied itself. */
    private Continuity ownCopy() {
        CopyTables copy = partition.tables().copy();
        return copy == null ? Continuity.NONE : copy.newest();
    }

    private Marks marks() {
        Compaction compaction = partition.tables().compactionOrNull();
        return compaction == null ? Marks.NONE : compaction.marks();
    }
}
