package io.hadron.control.tier.replica;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.TierAnswer;
import io.hadron.core.model.Retention;
import io.hadron.core.tier.LogSurvey;
import io.hadron.core.tier.PackCut;
import io.hadron.core.tier.PackRetention;
import io.hadron.core.tier.RowRules;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierRow;
import io.hadron.proto.ErrorCode;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Raises the first offset of a tiered partition, by retention and on request. Shard thread only.
 */
final class TierRetention {
    private static final long PATIENCE_MS = 8_000;

    private final StreamController partition;
    private final ReplicaTier tier;
    private final TierLeaderTerm term;
    private boolean searching;
    private @Nullable PackCut kept;
    private @Nullable TierProblem problem;

    TierRetention(StreamController partition, ReplicaTier tier, TierLeaderTerm term) {
        this.partition = partition;
        this.tier = tier;
        this.term = term;
    }

    /** Enforces the total retention. */
    void expire(LogSurvey survey) {
        TierRow row = term.rows().wanted();
        long expired = survey.expiredEnd(row);
        partition.trims().obstruct(expired);
        long mark = partition.trims().allowed(expired);
        PackRetention retention = tier.checks().packRetention(survey);
        if (mark > row.tierEnd()) {
            partition.trims().hold().deleting(mark);
            term.rows().want(RowRules.emptied(row, mark));
        } else if (!RowRules.mayExpire(row, retention) || isKept(row, retention)) {
            problem = null;
        } else if (!searching) {
            searching = true;
            Retention asked = partition.spec().retention();
            term.node()
                    .reads()
                    .retain(
                            tier.packsOf(row),
                            retention,
                            term.onShard(answer -> searched(asked, retention, row, answer)));
        }
    }

    private boolean isKept(TierRow row, PackRetention retention) {
        return kept != null
                && kept.first() == row.first()
                && kept.rest() != null
                && retention.keeps(kept, Objects.requireNonNull(row.newest()));
    }

    private void searched(
            Retention asked, PackRetention limits, TierRow row, TierAnswer<PackCut> answer) {
        problem =
                row.first() == term.rows().wanted().first()
                        ? ReplicaTierReader.problemOf(answer)
                        : null;
        if (answer instanceof TierAnswer.Found<PackCut>(PackCut cut)
                && asked.equals(partition.spec().retention())
                && isStillFinished(Math.min(cut.first(), limits.neededFrom()), row)) {
            searching = false;
            partition.trims().hold().deleting(cut.first());
            apply(cut);
        } else {
            partition.shard().schedule(tier.times().retryMs(), () -> searching = false);
        }
    }

    /** A seek or a new holder may have come during the search. */
    private boolean isStillFinished(long end, TierRow row) {
        return end <= Math.max(row.first(), partition.trims().hold().finishedEnd());
    }

    private void apply(PackCut cut) {
        kept = cut;
        term.rows().want(RowRules.cut(term.rows().wanted(), cut, partition.trims().wrongAfterMs()));
    }

    /**
     * Deletes the batches that lie entirely below an offset, and answers after the commit.
     *
     * @param mark beyond the packs, it must be the start of a batch
     */
    void before(long mark, Reply<Long> reply) {
        term.prepare();
        TierRow row = term.rows().wanted();
        if (mark <= row.first()) {
            answerAt(mark, reply);
        } else if (mark >= row.tierEnd()) {
            term.rows().want(RowRules.emptied(row, mark));
            answerAt(mark, reply);
        } else {
            term.node()
                    .reads()
                    .cutAt(
                            tier.packsOf(row),
                            new ReadRules(partition).ownTeam(),
                            mark,
                            answer -> partition.shard().execute(() -> found(mark, answer, reply)));
        }
    }

    private void found(long mark, TierAnswer<PackCut> answer, Reply<Long> reply) {
        if (term.isStopped()) {
            reply.fail(partition.notServing());
        } else if (answer instanceof TierAnswer.Found<PackCut>(PackCut cut)) {
            apply(cut);
            answerAt(cut.first(), reply);
        } else if (mark <= term.rows().wanted().first()) {
            answerAt(mark, reply);
        } else {
            tier.reads().judge(mark, answer, result -> reply.fail(tier.reads().failureOf(result)));
        }
    }

    private void answerAt(long first, Reply<Long> reply) {
        if (first <= term.rows().committed().first()) {
            reply.answer(tier.first());
            return;
        }
        term.rows()
                .confirm(
                        PATIENCE_MS,
                        committed -> {
                            if (committed) {
                                reply.answer(tier.first());
                            } else {
                                reply.fail(
                                        Failures.of(
                                                term.isStopped()
                                                        ? ErrorCode.LEADER_CHANGED
                                                        : ErrorCode.TIMEOUT,
                                                "the cluster controller has not confirmed the deletion in "
                                                        + partition.place()
                                                        + " yet"));
                            }
                        });
    }

    boolean isIdle() {
        return !searching && problem == null;
    }

    @Nullable TierProblem problem() {
        return problem;
    }
}
