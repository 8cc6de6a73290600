package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.StoredBatch;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.Fingerprint;
import io.hadron.proto.batch.Fingerprint.Match;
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
        StreamController partition, Continuity proof, long lastOrigin, Reply<String> reply) {
    void start(TermCheck terms) {
        ReplicaLog log = partition.log();
        // The tables of a mirror follow its commits with a delay.
        if (proof.end() <= Math.min(log.committedEnd(), partition.transactions().appliedEnd())) {
            compare(
                    proof.start(),
                    ofStart -> compare(proof.last(), ofLast -> judge(ofStart, ofLast)));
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
        if (print == null) {
            then.accept(Match.UNKNOWN);
            return;
        }
        boolean _ =
                partition.read(
                        print.offset(),
                        1,
                        result -> {
                            switch (result) {
                                case ReadResult.Batches(List<StoredBatch> found)
                                        when !found.isEmpty() -> {
                                    Match match =
                                            print.compare(BatchRecords.view(found.getFirst()));
                                    found.forEach(batch -> batch.payload().release());
                                    then.accept(match);
                                }
                                case ReadResult.Deleted _, ReadResult.Damaged _ ->
                                        then.accept(Match.UNKNOWN);
                                case ReadResult.Batches _,
                                        ReadResult.Overloaded _,
                                        ReadResult.TierWait _ ->
                                        fail(
                                                ErrorCode.OVERLOADED,
                                                " cannot read offset " + print.offset() + " now");
                            }
                        });
    }

    private void judge(Match ofStart, Match ofLast) {
        if (!partition.isServing()) {
            reply.fail(partition.notServing());
            return;
        }
        VisibleRecords log = partition.visible();
        long from = Math.max(proof.sameTermFrom(), partition.log().lowMark());
        boolean otherTerm =
                from < proof.end() && log.startsFrom(from) > log.startsFrom(proof.end());
        // A trim during the reads may have removed the start of another term.
        Match sureStart =
                ofStart == Match.SAME && from > proof.sameTermFrom() ? Match.UNKNOWN : ofStart;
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
        long own = partition.log().origins().at(proof.end() - 1);
        if (own == 0 || lastOrigin == 0) {
            return ofBatches;
        }
        if (own != lastOrigin) {
            return Match.DIFFERENT;
        }
        return ofBatches == Match.UNKNOWN && proof.end() >= partition.log().lowMark()
                ? Match.SAME
                : ofBatches;
    }

    private void fail(ErrorCode code, String what) {
        reply.fail(Failures.of(code, partition.place() + what));
    }
}
