package io.hadron.control.tier.replica;

import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.share.Team;
import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.LogPack;
import io.hadron.control.tier.NodeTier;
import io.hadron.control.tier.PackBuilder;
import io.hadron.control.tier.TierAnswer;
import io.hadron.control.tier.TierBucket;
import io.hadron.control.tier.UploadTurns;
import io.hadron.core.tier.Catalog;
import io.hadron.core.tier.PackList;
import io.hadron.core.tier.PackRef;
import io.hadron.core.tier.RowRules;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.TieredLog;
import io.hadron.proto.batch.Origins;
import io.hadron.storage.Store;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to upload a pack. It checks the tier's identity and owner, writes the file, reads its
 * catalog back, and only then adds it to the row. A failed attempt deletes nothing: its file leaves
 * when retention passes it. Shard thread only.
 */
final class PackUpload {
    /** About 1 MiB in a catalog. */
    private static final int MOST_ORIGINS = 40_000;

    private final StreamController partition;
    private final ReplicaTier tier;
    private final TierLeaderTerm term;
    private final NodeTier node;
    private final UploadTurns.Turn turn;
    private TierRow row = RowRules.NONE;
    private long readyEnd;
    private long readyMs;
    private long sentBytes;

    PackUpload(
            StreamController partition,
            ReplicaTier tier,
            TierLeaderTerm term,
            UploadTurns.Turn turn) {
        this.partition = partition;
        this.tier = tier;
        this.term = term;
        this.node = term.node();
        this.turn = turn;
    }

    void begin() {
        row = term.rows().wanted();
        next(() -> node.identity().claim(cause -> next(() -> identified(cause))));
    }

    /** Runs the next step on the shard, unless the pack is no longer wanted. Any thread. */
    private void next(Runnable step) {
        partition
                .shard()
                .runOrExecute(() -> {
                    if (term.isStopped()) {
                        turn.end(sentBytes);
                    } else if (term.rows().wanted().tierEnd() != row.tierEnd()
                            || !partition.spec().retention().isTiered()) {
                        if (sentBytes > 0) {
                            term.sweepAgain();
                        }
                        end(null);
                    } else {
                        step.run();
                    }
                });
    }

    private <T> Consumer<TierAnswer<T>> found(Consumer<T> step) {
        return answer ->
                next(() -> {
                    if (answer instanceof TierAnswer.Found<T>(T value)) {
                        step.accept(value);
                    } else {
                        // Retention may have deleted the pack that was asked for.
                        end(
                                term.rows().wanted().first() > row.first()
                                        ? null
                                        : ReplicaTierReader.problemOf(answer));
                    }
                });
    }

    private void identified(@Nullable String cause) {
        if (cause != null) {
            end(TierProblem.unreachable(cause));
        } else {
            node.owner().checkUpload(obstacle -> next(() -> owned(obstacle)));
        }
    }

    private void owned(@Nullable TierProblem obstacle) {
        if (obstacle != null) {
            end(obstacle);
        } else if (!row.hasPacks()) {
            build(PackList.EMPTY);
        } else {
            tier.reads().origins().load(found(_ -> checkLimit()));
        }
    }

    private void checkLimit() {
        TieredLog packs = tier.packsOf(row);
        long ever = packs.newest().totals().packs();
        int most = node.settings().sizes().mostPacks();
        if (ever < most) {
            node.reads().list(packs, found(this::build));
            return;
        }
        node.reads()
                .cutAt(
                        packs,
                        Team.UNLIMITED,
                        row.first(),
                        found(cut -> {
                            if (ever - cut.before().packs() < most) {
                                node.reads().list(packs, found(this::build));
                            } else {
                                end(
                                        TierProblem.behind(
                                                "the partition has reached the limit of "
                                                        + most
                                                        + " packs; shorten its retention, or trim it"));
                            }
                        }));
    }

    private void build(PackList earlier) {
        ReplicaLog log = partition.log();
        Store store = partition.shard().store();
        // Followers may have committed batches that this disk does not have yet.
        readyEnd =
                partition
                        .trims()
                        .allowed(Math.min(log.unsureFrom(), store.bounds(log.group()).end()));
        readyMs = partition.clock().millis();
        if (readyEnd <= row.tierEnd()) {
            end(null);
            return;
        }
        var source =
                new LogPack.Source(
                        store,
                        log.group(),
                        row.tierEnd(),
                        readyEnd,
                        partition.intents().dropsBetween(row.tierEnd(), readyEnd));
        long first = term.rows().committed().first();
        List<Origins.Run> runs = log.origins().between(first - 1, readyEnd).runs();
        byte[] origins =
                new Origins(runs.subList(Math.max(0, runs.size() - MOST_ORIGINS), runs.size()))
                        .encode();
        long random = node.random();
        node.uploadThreads()
                .execute(() ->
                        read(
                                source,
                                builder ->
                                        builder.finish(
                                                term.number(), random, earlier, first, origins)));
    }

    /** Runs on an upload thread. */
    private void read(LogPack.Source source, Function<PackBuilder, PackBuilder.Built> finish) {
        try {
            LogPack pack = new LogPack(source, node.settings().sizes(), node.buffers(), finish);
            next(() -> put(pack));
        } catch (LogPack.DamagedLogException e) {
            next(() -> {
                end(
                        TierProblem.behind(
                                "the local log is damaged at offset "
                                        + e.offset()
                                        + ": "
                                        + e.getMessage()));
                partition
                        .log()
                        .damaged(
                                new ReadResult.Damaged(e.offset(), String.valueOf(e.getMessage())));
            });
        } catch (IOException | RuntimeException e) {
            next(() -> end(TierProblem.behind("cannot make a pack: " + e.getMessage())));
        }
    }

    private void put(LogPack pack) {
        sentBytes = pack.size();
        node.bucket()
                .put(
                        pack.ref().name().in(tier.folder()),
                        pack,
                        answer -> {
                            pack.close();
                            next(() -> written(pack.ref(), answer));
                        });
    }

    /** A file that exists already comes from a repeated request. Its catalog proves that. */
    private void written(PackRef pack, TierBucket.Answer<Boolean> answer) {
        switch (answer) {
            case TierBucket.Done<Boolean> _ ->
                    node.reads()
                            .readBack(tier.folder(), pack, back -> next(() -> checked(pack, back)));
            case TierBucket.Failed<Boolean>(String what) -> end(TierProblem.unreachable(what));
            case TierBucket.Missing<Boolean> _ ->
                    end(TierProblem.unreachable(node.bucket().location() + " does not exist"));
        }
    }

    private void checked(PackRef pack, TierAnswer<Catalog> answer) {
        switch (answer) {
            case TierAnswer.Found<Catalog> _ -> add(pack);
            case TierAnswer.Waiting<Catalog> waiting ->
                    end(TierProblem.unreachable(waiting.what()));
            // No row names this file, so no record is damaged.
            case TierAnswer.Damaged<Catalog> bad ->
                    end(TierProblem.unreachable("right after its upload, " + bad.what()));
        }
    }

    private void add(PackRef pack) {

        long lastTerm = partition.log().terms().termAt(pack.end() - 1);
        term.rows()
                .want(
                        RowRules.with(
                                term.rows().wanted(),
                                pack,
                                lastTerm,
                                partition.trims().wrongAfterMs()));
        if (pack.end() == readyEnd) {
            term.uploads().caughtUp(readyMs);
        }
        end(null);
        tier.checks().now();
    }

    private void end(@Nullable TierProblem problem) {
        turn.end(sentBytes);
        term.uploads().ended(problem);
    }
}
