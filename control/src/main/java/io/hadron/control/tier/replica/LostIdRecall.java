package io.hadron.control.tier.replica;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.share.Team;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.IdState;
import io.hadron.control.stream.PartitionTier;
import io.hadron.control.stream.ProducerState;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.RecallNote;
import io.hadron.control.stream.StreamController;
import io.hadron.control.tier.TierAnswer;
import io.hadron.core.model.Dedupe;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.ids.IdRun;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.GapBatch;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the ids and producers of the records that the log has lost and the tier still has, so that
 * none of them is stored again. The leader appends them in {@linkplain RecallNote notes}. Thus all
 * replicas learn them, and the next leader goes on after the last note. New records wait until the
 * end. One instance serves one term. Shard thread only.
 */
final class LostIdRecall implements PartitionTier.Recall {
    private static final Logger LOG = LoggerFactory.getLogger(LostIdRecall.class);
    private static final int READ_BYTES = 256 << 10;

    /** The most that a new leader reads again. */
    private static final long BYTES_PER_NOTE = 256 << 20;

    private final StreamController partition;
    private final ReplicaTier tier;
    private final long term;
    private final long start;
    private final long end;
    private final List<IdRun> runs = new ArrayList<>();
    private final SortedMap<Long, BatchInfo> batches = new TreeMap<>();
    private long noted;
    private long next;
    private long bytes;
    private boolean awaitsCommit;
    private boolean done;
    private String obstacle = "";

    /** Set by the thread that answers a read. */
    private volatile long damageEnd;

    private LostIdRecall(
            StreamController partition, ReplicaTier tier, long start, long next, long end) {
        this.partition = partition;
        this.tier = tier;
        this.term = partition.log().term();
        this.start = start;
        this.noted = next;
        this.next = next;
        this.end = end;
    }

    /** Returns the recall that a new leader must begin or continue, or null. */
    static @Nullable LostIdRecall due(
            StreamController partition, ReplicaTier tier, boolean beganInTier) {
        ReplicaLog log = partition.log();
        RecallNote last = partition.tables().recalled();
        long survived = log.terms().beforeStarts(log.terms().starts().getLast().offset());
        SortedMap<Long, Intent> open = partition.intents().open();
        if (partition.ids() != null && !open.isEmpty()) {
            // If the marker of a batch is lost, only the packs know whether its ids are taken.
            survived = Math.min(survived, open.firstKey());
        }
        // Term starts alone may have filled the lost offsets.
        long end = beganInTier ? tier.tierEnd() : tier.paddedEnd();
        if (end <= Math.max(Math.max(survived, last.end()), tier.row().first())) {
            return last.isLast()
                    ? null
                    : new LostIdRecall(partition, tier, last.start(), last.next(), last.end());
        }
        // The packs may differ from batches that were not known to be committed.
        long from = Math.min(survived, tier.committedBeforeTerm());
        return last.isLast()
                ? new LostIdRecall(partition, tier, from, from, end)
                : new LostIdRecall(
                        partition,
                        tier,
                        Math.min(from, last.start()),
                        Math.min(from, last.next()),
                        end);
    }

    @Override
    public void announceIn(ByteBuffer gap) {
        append(gap, RecallNote.at(start, noted, end));
    }

    @Override
    public void announce() {
        if (partition.tables().recalled().end() < end) {
            announceIn(nextGap());
        }
    }

    @Override
    public boolean isDone() {
        return done;
    }

    @Override
    public Failure refusal() {
        return Failures.builder(
                        ErrorCode.UNAVAILABLE,
                        partition.place()
                                + " has lost local records, and takes new ones when it has read offsets "
                                + start
                                + " to "
                                + (end - 1)
                                + " from the tier, so that none is stored twice; it is at offset "
                                + next
                                + obstacle)
                .setOutcome(Outcome.DEFINITE)
                .setAdvice("Try again. If this lasts, see: hadron tier status")
                .build();
    }

    @Override
    public void committed() {
        if (awaitsCommit) {
            awaitsCommit = false;
            partition.shard().execute(this::step);
        }
    }

    @Override
    public void step() {
        ReplicaLog log = partition.log();
        if (!partition.isServing() || log.term() != term) {
            return;
        }
        next = Math.clamp(tier.first(), next, end);
        if (partition.transactions().appliedEnd() != log.endOffset()) {
            awaitsCommit = true;
        } else if (noted == end) {
            done = true;
            LOG.info(
                    "{} has read its lost records from the tier, and takes new ones",
                    partition.place());
        } else if (next == end || isFull()) {
            awaitsCommit = true;
            append(nextGap(), new RecallNote(start, noted, next, end, runs, batches));
            noted = next;
            bytes = 0;
            runs.clear();
            batches.clear();
        } else {
            read();
        }
    }

    private boolean isFull() {
        return runs.size() + batches.size() >= RecallNote.MOST_ENTRIES || bytes >= BYTES_PER_NOTE;
    }

    private void read() {
        Team team = new ReadRules(partition).ownTeam();
        damageEnd = 0;
        ReplicaTierReader.Question<List<StoredBatch>> question =
                (reads, packs, then) ->
                        reads.read(
                                packs,
                                team,
                                next,
                                packs.end(),
                                READ_BYTES,
                                answer -> {
                                    if (answer instanceof TierAnswer.Damaged<?> damaged) {
                                        damageEnd = damaged.damage().to();
                                    }
                                    then.accept(answer);
                                });
        tier.reads().search(next, question, this::found, this::failed);
    }

    private void found(List<StoredBatch> found) {
        obstacle = "";
        for (StoredBatch batch : found) {
            if (next < end && !isFull()) {
                take(BatchRecords.view(batch));
            }
            batch.payload().release();
        }
        step();
    }

    /** The ids of a large batch may need several notes. */
    private void take(BatchView batch) {
        long reached = batch.nextOffset();
        if (!batch.isControl()) {
            BatchInfo info = ProducerState.info(batch);
            if (info.isIdempotent() && batch.baseOffset() >= next) {
                batches.put(batch.baseOffset(), info);
            }
            IdState ids = partition.ids();
            if (ids != null) {
                boolean integers = ids.kind() == Dedupe.IdKind.INTEGER;
                reached =
                        ids.idsOf(batch)
                                .addRuns(
                                        runs,
                                        batch.baseOffset(),
                                        next,
                                        integers,
                                        RecallNote.MOST_ENTRIES);
            }
        }
        bytes += batch.sizeBytes();
        next = Math.min(reached, end);
    }

    /** As with a damaged local batch, only unknown ids are worth refusing all records. */
    private void failed(Failure failure) {
        boolean damaged = ErrorCode.of(failure.getCode()) == ErrorCode.STORAGE_DAMAGED;
        obstacle = ". " + failure.getMessage();
        if (damaged && partition.ids() == null) {
            LOG.error("{}; retries of its batches may be appended twice", failure.getMessage());
            next = damageEnd > next ? Math.min(damageEnd, end) : end;
        } else if (damaged) {
            obstacle +=
                    "; put the file back, or accept its loss: hadron tier accept-loss "
                            + partition.place().name();
        }
        partition.shard().schedule(tier.times().pauseMs(), this::step);
    }

    private ByteBuffer nextGap() {
        long base = partition.log().endOffset();
        return GapBatch.ofLoss(base, base + 1, partition.clock().wallMs());
    }

    private void append(ByteBuffer gap, RecallNote note) {
        ByteBuffer noting = GapBatch.withNote(BatchView.of(gap, 0), note.encode());
        BatchView batch = BatchView.of(noting.duplicate(), 0);
        partition.tables().logged(batch);
        partition
                .log()
                .append(new HeapPayload(noting), batch.lastOffsetDelta() + 1, true, () -> {});
    }
}
