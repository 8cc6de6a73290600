package io.hadron.control.fetch;

import io.hadron.control.fetch.KafkaOffsetQuery.Found;
import io.hadron.control.log.ReadResult;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.share.Team;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.wire.Failure;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds a visible record by its timestamp. {@code TimeSearch} only gives the place to begin: it
 * knows nothing of dropped batches, and may stop early. Each read is a task of its own, so a long
 * search holds up no other work. A slow tier fails it with an error that clients retry, since the
 * later requests of their connection wait. Shard thread only.
 */
final class RecordTimeSearch {
    private static final int READ_BYTES = 256 << 10;

    /** Clients have given up by then. */
    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final KafkaOffsets offsets;
    private final ReadablePartition partition;
    private final Reply<Found> reply;
    private final Team team;
    private final long end;
    private final long term;
    private final long beganNanos;
    private boolean firstOnly;
    private long leastMs;
    private Found best = Found.NOTHING;

    RecordTimeSearch(KafkaOffsets offsets, boolean committedOnly, Team team, Reply<Found> reply) {
        this.offsets = offsets;
        this.partition = offsets.partition();
        this.reply = reply;
        this.team = team;
        this.end = offsets.end(committedOnly);
        this.term = partition.log().term();
        this.beganNanos = partition.shard().nanoTime();
    }

    void atTime(long timeMs) {
        firstOnly = true;
        searchFrom(timeMs);
    }

    /**
     * Takes the timestamp of a record near the end, and searches only the records from that time
     * on.
     */
    void youngest() {
        sample(1);
    }

    private void sample(long distance) {
        scan(
                end - distance,
                () -> {
                    if (best.offset() >= 0) {
                        searchFrom(best.timestampMs());
                    } else if (end - distance <= offsets.start()) {
                        reply.answer(best);
                    } else {
                        sample(4 * distance);
                    }
                });
    }

    private void searchFrom(long timeMs) {
        leastMs = timeMs;
        skipOlder(0, () -> reply.answer(best));
    }

    private void skipOlder(long from, Runnable then) {
        partition.offsetForTime(
                leastMs, team, Reply.of(found -> scan(Math.max(from, found), then), reply::fail));
    }

    private void scan(long offset, Runnable then) {
        Failure stop = stop();
        if (stop != null) {
            reply.fail(stop);
            return;
        }
        long from = partition.intents().nextUnhidden(Math.max(offset, offsets.start()));
        if (from >= end || isOver()) {
            then.run();
        } else {
            boolean _ = partition.read(from, READ_BYTES, team, result -> read(from, result, then));
        }
    }

    private void read(long from, ReadResult result, Runnable then) {
        List<StoredBatch> found =
                result instanceof ReadResult.Batches all ? all.batches() : List.of();
        long leastBefore = leastMs;
        Failure failure = stop();
        boolean overtaken = from < offsets.start();
        if (failure == null && !overtaken) {
            failure = offsets.failureOf(result, from);
            found.forEach(batch -> examine(batch, from));
        }
        found.forEach(batch -> batch.payload().release());
        if (failure != null) {
            reply.fail(failure);
            return;
        }
        long next = overtaken || found.isEmpty() ? from : found.getLast().lastOffset() + 1;
        if (!firstOnly && leastMs > leastBefore && partition.isTiered(next)) {
            // One early record with a late timestamp must not cost a download of all later packs.
            skipOlder(next, then);
        } else {
            partition.shard().execute(() -> scan(next, then));
        }
    }

    private void examine(StoredBatch batch, long from) {
        if (isOver()
                || batch.baseOffset() >= end
                || batch.maxTimestamp() < leastMs
                || offsets.isHidden(batch)) {
            return;
        }
        BatchReader records = BatchRecords.open(BatchRecords.view(batch), from, end);
        while (!isOver() && records.next()) {
            RecordView record = records.record();
            if (record.timestamp() >= leastMs) {
                best =
                        new Found(
                                record.offset(),
                                offsets.termAt(record.offset()),
                                record.timestamp());
                leastMs = record.timestamp() + 1;
            }
        }
    }

    private boolean isOver() {
        return firstOnly && best.offset() >= 0;
    }

    private @Nullable Failure stop() {
        if (offsets.refusal(term) != null) {
            return partition.notServing();
        }
        return partition.shard().nanoTime() - beganNanos > LONGEST_NANOS
                ? Failures.of(
                        ErrorCode.TIMEOUT, partition.place() + ": the search by time took too long")
                : null;
    }
}
