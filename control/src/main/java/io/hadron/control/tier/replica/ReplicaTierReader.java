package io.hadron.control.tier.replica;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.share.Team;
import io.hadron.control.stream.PartitionRead;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.NodeTier;
import io.hadron.control.tier.PackReads;
import io.hadron.control.tier.TierAnswer;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.SecurityMode;
import io.hadron.core.tier.Extent;
import io.hadron.core.tier.PackDamage;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.TieredLog;
import io.hadron.proto.wire.Failure;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers the questions about a partition's offsets that are not on its disk. Only the committed
 * row can make an offset count as deleted; a failure never does. Shard thread only.
 */
final class ReplicaTierReader {
    /** A question to the node's reader of packs. */
    @FunctionalInterface
    interface Question<T> {
        void ask(PackReads reads, TieredLog packs, Consumer<TierAnswer<T>> then);
    }

    private final StreamController partition;
    private final ReplicaTier tier;
    private final TierOriginLoader origins;
    private @Nullable TierProblem problem;
    private long problemAt;
    private boolean probing;

    ReplicaTierReader(StreamController partition, ReplicaTier tier) {
        this.partition = partition;
        this.tier = tier;
        this.origins = new TierOriginLoader(partition, tier);
    }

    TierOriginLoader origins() {
        return origins;
    }

    /** Returns whether the reader has its result already. */
    boolean read(PartitionRead read) {
        if (read.from() < tier.first() || read.from() >= read.end()) {
            deliver(read, List.of());
            return true;
        }
        if (tier.node() != null && !origins.areKnown()) {
            origins.load();
            afterPause(() -> {
                if (origins.areKnown()) {
                    boolean _ = read(read);
                } else {
                    judge(read.from(), origins.obstacle(), read.then());
                }
            });
            return false;
        }
        this.<List<StoredBatch>>ask(
                read.from(),
                (reads, packs, then) ->
                        reads.read(
                                packs, read.team(), read.from(), read.end(), read.maxBytes(), then),
                batches -> deliver(read, batches),
                read.then());
        return false;
    }

    private void deliver(PartitionRead read, List<StoredBatch> batches) {
        if (read.from() < tier.first()) {
            batches.forEach(batch -> batch.payload().release());
            read.then().accept(new ReadResult.Deleted(tier.first()));
            return;
        }
        if (!batches.isEmpty()
                && batches.getFirst().baseOffset() <= problemAt
                && problemAt <= batches.getLast().lastOffset()) {
            problem = null;
        }
        read.then().accept(new ReadResult.Batches(batches));
    }

    private <T> void ask(
            long from, Question<T> question, Consumer<T> found, Consumer<ReadResult> failed) {
        NodeTier node = tier.node();
        TierRow row = tier.row();
        if (node == null || from >= row.tierEnd() || from < row.first()) {
            afterPause(() -> failed.accept(withoutPack(from)));
            return;
        }
        question.ask(
                node.reads(),
                tier.packsOf(row),
                answer ->
                        partition
                                .shard()
                                .execute(() -> {
                                    if (answer instanceof TierAnswer.Found<T>(T value)) {
                                        found.accept(value);
                                    } else {
                                        judge(from, answer, failed);
                                    }
                                }));
    }

    private ReadResult withoutPack(long from) {
        TierLeaderTerm term = tier.term();
        TierProblem hole = term == null ? null : term.hole().problem();
        if (hole == null) {
            return new ReadResult.TierWait(
                    tier.node() == null
                            ? ReplicaTier.NO_URL
                            : "the pack of offset " + from + " is not known yet");
        }
        return hole.kind() == TierProblem.Kind.DAMAGED
                ? new ReadResult.Damaged(from, tier.localFirst(), hole.what())
                : new ReadResult.TierWait(forReaders(hole.what()));
    }

    /** The store's error may name its address and the files of other teams. */
    private String forReaders(String error) {
        MetadataView view = partition.metadata();
        boolean secured =
                view.nodes().stream()
                        .anyMatch(node ->
                                view.access().securityMode(node.id()) == SecurityMode.REQUIRED);
        return secured ? "it does not answer, or refuses requests" : error;
    }

    /**
     * Gives the result of an answer without a value. A later leader may have deleted a missing
     * pack, so damage counts only after the cluster controller has confirmed this leader's row.
     */
    void judge(long from, TierAnswer<?> answer, Consumer<ReadResult> then) {
        TierLeaderTerm term = tier.term();
        TierProblem found = problemOf(answer);
        if (from < tier.first()) {
            then.accept(new ReadResult.Deleted(tier.first()));
        } else if (answer instanceof TierAnswer.Waiting<?> waiting) {
            note(from, found);
            then.accept(
                    new ReadResult.TierWait(
                            waiting.failed() ? forReaders(waiting.what()) : waiting.what()));
        } else {
            PackDamage damage = ((TierAnswer.Damaged<?>) answer).damage();
            if (term == null || Objects.equals(found, problem)) {
                damaged(from, damage, term != null, then);
            } else {
                term.rows()
                        .confirm(tier.times().waitMs(), sure -> damaged(from, damage, sure, then));
            }
        }
    }

    private void damaged(long from, PackDamage damage, boolean sure, Consumer<ReadResult> then) {
        if (from < tier.first()) {
            then.accept(new ReadResult.Deleted(tier.first()));
        } else if (sure && damage.to() > tier.first()) {
            note(Math.max(from, damage.from()), TierProblem.damaged(damage.what()));
            long end = Math.min(damage.to(), tier.localFirst());
            then.accept(new ReadResult.Damaged(from, end, damage.what()));
        } else {
            afterPause(() ->
                    then.accept(new ReadResult.TierWait(damage.what() + ", and may have expired")));
        }
    }

    void note(long offset, @Nullable TierProblem found) {
        if (found != null && found.equals(TierProblem.worse(found, problem()))) {
            problem = found;
            problemAt = offset;
        }
    }

    /** Returns null if the answer has a value, or is only slow. */
    static @Nullable TierProblem problemOf(TierAnswer<?> answer) {
        return switch (answer) {
            case TierAnswer.Found<?> _ -> null;
            case TierAnswer.Waiting<?> waiting ->
                    waiting.failed() ? TierProblem.unreachable(waiting.what()) : null;
            case TierAnswer.Damaged<?> damaged -> TierProblem.damaged(damaged.what());
        };
    }

    @Nullable TierProblem problem() {
        return problemAt < tier.first() ? null : problem;
    }

    /** Repeats the last failed read, so that its problem ends without a reader. */
    void probe() {
        if (problem() != null && !probing) {
            probing = true;
            boolean _ =
                    read(
                            new PartitionRead(
                                    partition,
                                    problemAt,
                                    tier.tierEnd(),
                                    1,
                                    ownTeam(),
                                    result -> {
                                        probing = false;
                                        if (result instanceof ReadResult.Batches found) {
                                            found.batches()
                                                    .forEach(batch -> batch.payload().release());
                                        }
                                    }));
        }
    }

    /** Asks about the packs from an offset on. */
    <T> void search(long from, Question<T> question, Consumer<T> found, Consumer<Failure> failed) {
        ask(from, question, found, result -> failed.accept(failureOf(result)));
    }

    Failure failureOf(ReadResult result) {
        return result instanceof ReadResult.Damaged(long offset, _, String what)
                ? Failures.tierDamaged(partition.place(), offset, what)
                : Failures.tierWait(
                        partition.place(),
                        result instanceof ReadResult.TierWait(String what)
                                ? what
                                : "retention has overtaken the search");
    }

    void nextWithDelays(long offset, Reply<Long> reply) {
        long from = Math.max(offset, tier.first());
        long end = Math.min(tier.localFirst(), tier.tierEnd());
        if (!partition.isTiered(from)) {
            reply.answer(from);
            return;
        }
        this.<Optional<Extent>>search(
                from,
                (reads, packs, then) -> reads.nextDelayed(packs, ownTeam(), from, then),
                piece -> reply.answer(Math.clamp(piece.map(Extent::base).orElse(end), from, end)),
                reply::fail);
    }

    OptionalLong knownHiddenFrom(long offset) {
        NodeTier node = tier.node();
        if (node == null || !joinsLog()) {
            return OptionalLong.empty();
        }
        OptionalLong records = node.reads().recordsFromIfKnown(tier.packsOf(tier.row()), offset);
        return records.isEmpty()
                ? records
                : OptionalLong.of(
                        tier.tierEnd()
                                - offset
                                - records.getAsLong()
                                + partition.visible().hiddenFrom(tier.tierEnd()));
    }

    void hiddenFrom(long offset, Consumer<OptionalLong> then) {
        if (!joinsLog()) {
            then.accept(OptionalLong.empty());
            return;
        }
        this.<Long>ask(
                offset,
                (reads, packs, answer) -> reads.recordsFrom(packs, ownTeam(), offset, answer),
                hiddenFor(offset, then),
                _ -> then.accept(OptionalLong.empty()));
    }

    /**
     * The row may grow during the download, and the disk may forget the offsets of the new packs.
     */
    private Consumer<Long> hiddenFor(long offset, Consumer<OptionalLong> then) {
        long asked = uploadedRecords();
        return records ->
                then.accept(
                        joinsLog() && offset >= tier.first()
                                ? OptionalLong.of(
                                        tier.tierEnd()
                                                - offset
                                                - (records + uploadedRecords() - asked)
                                                + partition.visible().hiddenFrom(tier.tierEnd()))
                                : OptionalLong.empty());
    }

    private long uploadedRecords() {
        return Objects.requireNonNull(tier.row().newest()).totals().records();
    }

    /** Whether the packs end inside the local log, so that both counts add up. */
    private boolean joinsLog() {
        TierRow row = tier.row();
        return row.hasPacks()
                && tier.localFirst() <= row.tierEnd()
                && row.tierEnd() <= partition.log().committedEnd();
    }

    private Team ownTeam() {
        return new ReadRules(partition).ownTeam();
    }

    private void afterPause(Runnable action) {
        partition.shard().schedule(tier.times().pauseMs(), action);
    }
}
