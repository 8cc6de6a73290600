package io.hadron.control.copy;

import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.share.Team;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.PartitionTier;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.VisibleRecords;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.Fingerprint;
import io.hadron.proto.batch.Fingerprint.Match;
import io.hadron.proto.batch.Landmark;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the proof of a copy against the log of its source. Shard thread only.
 *
 * @param lastOrigin the origin of the copy's last offset; 0 = unknown
 * @param reply gets the reason why the proof cannot be checked; empty = the log continues the copy
 */
record ContinuityCheck(
        StreamController partition,
        Continuity proof,
        long lastOrigin,
        Team team,
        Reply<String> reply) {
    private static final int READ_BYTES = 256 << 10;

    void start(SuccessorCheck terms) {
        PartitionTier tier = partition.tier();
        if (tier == null || proof.end() > partition.localFirst()) {
            check(terms);
        } else {
            tier.withOrigins(() -> check(terms), reply::fail);
        }
    }

    private void check(SuccessorCheck terms) {
        ReplicaLog log = partition.log();
        // The tables of a mirror follow its commits with a delay.
        if (proof.end() <= Math.min(log.committedEnd(), partition.transactions().appliedEnd())) {
            compare(
                    proof.start(),
                    ofStart ->
                            compare(
                                    proof.last(),
                                    ofLast ->
                                            searchTier(
                                                    gapsFrom(),
                                                    found -> judge(ofStart, ofLast, found))));
            return;
        }
        String shorter =
                " ends at offset " + log.committedEnd() + ", but its copy at " + proof.end();
        if (partition.spec().isMirror()) {
            fail(ErrorCode.UNAVAILABLE, shorter + "; it is a mirror itself, and may catch up");
        } else if (proof.end() <= log.endOffset()) {
            fail(ErrorCode.UNAVAILABLE, " has not committed offset " + (proof.end() - 1) + " yet");
        } else {
            terms.isNewest(
                    log.group(),
                    log.term(),
                    newest ->
                            partition
                                    .shard()
                                    .execute(() -> {
                                        if (newest) {
                                            fail(ErrorCode.COPY_DIVERGED, shorter);
                                        } else {
                                            fail(ErrorCode.UNAVAILABLE, " may have a newer leader");
                                        }
                                    }));
        }
    }

    private void compare(@Nullable Fingerprint print, Consumer<Match> then) {
        // Origins are proof enough, so a copy that is up to date needs no tier.
        if (print == null || (hasOrigins() && partition.isTiered(print.offset()))) {
            then.accept(Match.UNKNOWN);
            return;
        }
        read(
                print.offset(),
                1,
                found ->
                        then.accept(
                                found.isEmpty()
                                        ? Match.UNKNOWN
                                        : print.compare(BatchRecords.view(found.getFirst()))));
    }

    /** From this offset on, the copy has neither records nor term starts. */
    private long gapsFrom() {
        return proof.last() == null ? proof.sameTermFrom() : proof.last().end();
    }

    /** Tells whether a term starts in the tier between an offset and the copy's end. */
    private void searchTier(long offset, Consumer<Boolean> then) {
        long from = Math.max(offset, partition.firstBatchOffset());
        if (from >= proof.end() || !partition.isTiered(from) || hasOrigins()) {
            then.accept(false);
            return;
        }
        read(
                from,
                READ_BYTES,
                found -> {
                    if (found.stream().anyMatch(this::startsTerm)) {
                        then.accept(true);
                    } else {
                        searchTier(
                                found.isEmpty() ? from + 1 : found.getLast().lastOffset() + 1,
                                then);
                    }
                });
    }

    private boolean startsTerm(StoredBatch batch) {
        Landmark landmark = Landmark.of(BatchRecords.view(batch));
        return landmark != null && !landmark.isLoss() && batch.baseOffset() < proof.end();
    }

    /** Lends the batches at an offset; none if they are gone for good. A pack may come back. */
    private void read(long offset, int maxBytes, Consumer<List<StoredBatch>> then) {
        Consumer<ReadResult> taker =
                result -> {
                    switch (result) {
                        case ReadResult.Batches(List<StoredBatch> found) when !found.isEmpty() -> {
                            then.accept(found);
                            found.forEach(batch -> batch.payload().release());
                        }
                        case ReadResult.Damaged(long at, _, String what)
                                when partition.isTiered(offset) ->
                                reply.fail(Failures.tierDamaged(partition.place(), at, what));
                        case ReadResult.Deleted _, ReadResult.Damaged _ -> then.accept(List.of());
                        case ReadResult.TierWait(String what) ->
                                reply.fail(Failures.tierWait(partition.place(), what));
                        case ReadResult.Batches _, ReadResult.Overloaded _ ->
                                fail(
                                        ErrorCode.OVERLOADED,
                                        " cannot read offset " + offset + " now");
                    }
                };
        boolean _ = partition.read(offset, maxBytes, team, taker);
    }

    private void judge(Match ofStart, Match ofLast, boolean otherTermInTier) {
        if (!partition.isServing()) {
            reply.fail(partition.notServing());
            return;
        }
        VisibleRecords log = partition.visible();
        long from = Math.max(proof.sameTermFrom(), partition.localFirst());
        boolean otherTerm =
                otherTermInTier
                        || (from < proof.end()
                                && log.startsFrom(from) > log.startsFrom(proof.end()));
        long searchedFrom = proof.last() == null ? partition.firstBatchOffset() : from;
        // A trim during the reads may have removed the start of another term.
        Match sureStart =
                ofStart == Match.SAME && searchedFrom > proof.sameTermFrom()
                        ? Match.UNKNOWN
                        : ofStart;
        switch (withOrigins(proof.judge(sureStart, ofLast, otherTerm))) {
            case SAME -> reply.answer("");
            case UNKNOWN ->
                    reply.answer(
                            partition.place()
                                    + " no longer holds a batch to compare with the copy below offset "
                                    + proof.end());
            case DIFFERENT ->
                    fail(
                            ErrorCode.COPY_DIVERGED,
                            " differs from its copy below offset " + proof.end());
        }
    }

    /**
     * A copy that retention has overtaken stays unproven: the log cannot continue it without a
     * loss.
     */
    private Match withOrigins(Match ofBatches) {
        if (!hasOrigins()) {
            return ofBatches;
        }
        if (partition.originAt(proof.end() - 1) != lastOrigin) {
            return Match.DIFFERENT;
        }
        return ofBatches == Match.UNKNOWN && proof.end() >= partition.firstBatchOffset()
                ? Match.SAME
                : ofBatches;
    }

    private boolean hasOrigins() {
        return lastOrigin != 0 && partition.originAt(proof.end() - 1) != 0;
    }

    private void fail(ErrorCode code, String what) {
        reply.fail(Failures.of(code, partition.place() + what));
    }
}
