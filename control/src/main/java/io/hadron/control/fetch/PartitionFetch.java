package io.hadron.control.fetch;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.AddressedRecords;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.control.stream.PartitionReader;
import io.hadron.control.stream.StreamController;
import io.hadron.core.partition.Intent;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the visible batches of one partition for a {@link MultiPartitionFetch}. Control batches,
 * dropped batches, emptied batches and {@link AddressedRecords} are left out. Shard thread only,
 * except {@link #answer}.
 */
final class PartitionFetch implements PartitionReader {
    /** A tiny limit must not cost one read for each hidden batch. */
    private static final int LEAST_READ = 4 << 10;

    /** Addressed records must be read to be skipped. A long run of them takes several fetches. */
    private static final int MOST_SKIPPED_BYTES = 1 << 20;

    @FunctionalInterface
    interface ReadEnd {
        /**
         * @param cut whether further batches are ready that did not fit
         */
        void ended(int usedBytes, boolean cut);
    }

    private final ShardFetch task;
    private final StreamController partition;
    private final KafkaOffsets offsets;
    private final MultiPartitionFetch.Wanted wanted;
    private final boolean committedOnly;
    private final int mostBytes;

    private final List<StoredBatch> batches = new ArrayList<>();
    private final FetchReadAhead ahead;
    private FetchReadAhead.Source source = FetchReadAhead.Source.MEMORY;
    private long term;
    private long position;
    private int bytes;
    private long skippedBytes;
    private boolean waits;
    private boolean usesTier;
    private @Nullable Failure failure;
    private @Nullable PartitionFetchResult fetched;

    PartitionFetch(
            ShardFetch task,
            StreamController partition,
            MultiPartitionFetch.Wanted wanted,
            MultiPartitionFetch fetch) {
        this.task = task;
        this.partition = partition;
        this.offsets = new KafkaOffsets(partition);
        this.wanted = wanted;
        this.committedOnly = fetch.limits.committedOnly();
        this.ahead = fetch.ahead;

        this.mostBytes = Math.max(LEAST_READ, fetch.limits.maxBytes());
        this.position = wanted.offset();
    }

    /** Checks the term, then the offset. Returns false if the partition has failed. */
    boolean open() {
        term = partition.log().term();
        // A producer with acks=1 learns offsets before their commit. A reader may wait there.
        boolean inRange = position >= offsets.start() && position <= partition.log().endOffset();
        return check(offsets.refusal(wanted.term()))
                && check(inRange ? null : offsets.outOfRange(position));
    }

    /** Keeps the first failure. Returns true while there is none. */
    private boolean check(@Nullable Failure problem) {
        if (problem != null && failure == null) {
            failure = problem;
            task.partFailed();
        }
        return failure == null;
    }

    private boolean isInTerm() {
        return check(
                partition.isServing() && partition.log().term() == term
                        ? null
                        : partition.notServing());
    }

    /** Skips dropped batches and markers. Returns true if there is more to read, else waits. */
    boolean seek() {
        if (!isInTerm() || waits) {
            return false;
        }
        long end = offsets.end(committedOnly);
        if (position < end) {
            position = Math.min(end, partition.intents().nextUnhidden(position));
        }
        if (!isAtEnd(end)) {
            return !partition.isTiered(position) || isDownloaded();
        }
        if (position > shownEnd()) {
            task.found(1);
        }
        await();
        return false;
    }

    private boolean isDownloaded() {
        usesTier = true;
        return ahead.tier.await(partition, position, aheadBytes(), this);
    }

    private int aheadBytes() {
        return Math.clamp(wanted.maxBytes(), LEAST_READ, mostBytes);
    }

    private void await() {
        waits = true;
        partition.watchers().awaitData(this);
    }

    private boolean isAtEnd(long end) {
        return position >= end || isUndecidedNative(position);
    }

    /** Native transactions promise that no reader sees their records before the commit. */
    private boolean isUndecidedNative(long offset) {
        Intent intent = partition.intents().undecidedAt(offset);
        return intent != null && !TransactionIds.isKafka(intent.transaction());
    }

    /** The reader's position after the collected batches. */
    private long shownEnd() {
        return isEmpty() ? wanted.offset() : batches.getLast().lastOffset() + 1;
    }

    /** Whether key compaction has removed the last record of the collected batches. */
    private boolean lacksLastRecord() {
        if (isEmpty()) {
            return false;
        }
        StoredBatch last = batches.getLast();
        boolean thinned = BatchRecords.count(last) <= last.lastOffset() - last.baseOffset();
        return thinned && BatchRecords.at(last, last.lastOffset()) == null;
    }

    long group() {
        return wanted.group();
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    int room() {
        return Math.max(wanted.maxBytes(), bytes) - bytes;
    }

    /**
     * @param whole whether the first batch may exceed {@code maxBytes}
     */
    void read(int maxBytes, boolean whole, ReadEnd then) {
        long end = offsets.end(committedOnly);
        Consumer<ReadResult> taker =
                stored -> {
                    ReadResult result = skipAddressed(stored);
                    int before = bytes;
                    // A local trim may have sent the read to the tier. The next seek waits for it.
                    boolean usable =
                            isInTerm()
                                    && !(result instanceof ReadResult.TierWait)
                                    && check(offsets.failureOf(result, position));
                    boolean cut = false;
                    if (result instanceof ReadResult.Batches(List<StoredBatch> found)) {
                        cut = usable && (take(found, end, maxBytes, whole) || skippedEnough(end));
                        found.forEach(batch -> batch.payload().release());
                    }
                    task.found(bytes - before);
                    then.ended(bytes - before, cut);
                };
        if (partition.isTiered(position)) {
            taker.accept(ahead.tier.take(partition));
        } else {
            source = ahead.read(partition, position, end, Math.max(maxBytes, LEAST_READ), taker);
        }
    }

    private ReadResult skipAddressed(ReadResult stored) {
        long storedBytes = StoredBatch.bytes(FetchReadAhead.batchesOf(stored));
        ReadResult shown = AddressedRecords.skip(partition, stored);
        skippedBytes += storedBytes - StoredBatch.bytes(FetchReadAhead.batchesOf(shown));
        return shown;
    }

    private boolean skippedEnough(long end) {
        return skippedBytes >= MOST_SKIPPED_BYTES && position < end;
    }

    /** Returns true if the limit keeps further batches out. */
    private boolean take(List<StoredBatch> found, long end, int maxBytes, boolean whole) {
        if (found.isEmpty()) {
            await(); // followers have committed batches that this disk does not have yet
            return false;
        }
        int left = maxBytes;
        for (StoredBatch batch : found) {
            if (isUndecidedNative(position)) {
                return false;
            }
            if (!offsets.isHidden(batch)) {
                int size = batch.payload().size();
                if (size > left && !(whole && isEmpty())) {
                    return true;
                }
                batch.payload().retain();
                batches.add(batch);
                bytes += size;
                left -= size;
            }
            position = batch.lastOffset() + 1;
        }
        // The read has stopped at its limit. Another one would mostly find a batch that is too
        // large.
        return position < end && left < maxBytes;
    }

    @Override
    public void dataArrived() {
        waits = false;
        task.wake(this);
    }

    @Override
    public void failed(Failure problem) {
        boolean _ = check(problem);
        dataArrived();
    }

    void close() {
        if (waits) {
            partition.watchers().stopWaiting(this);
        }
        if (usesTier) {
            ahead.tier.leave(partition, this);
        }
        if (isInTerm()) {
            long end = offsets.end(committedOnly);
            boolean atEnd = isAtEnd(end);
            // A reader that began anew each time might never get through many hidden offsets in the
            // tier, or through many addressed records.
            boolean passes =
                    (atEnd || (usesTier && isEmpty()) || skippedBytes > 0)
                            && (position > shownEnd() || lacksLastRecord());
            if (!atEnd) {
                expectNext(end, passes);
            }
            long passed = passes ? position - 1 : PartitionFetchResult.NONE;
            fetched =
                    new PartitionFetchResult(
                            offsets.start(),
                            offsets.lastStable(),
                            offsets.highWatermark(),
                            passed,
                            offsets.termAt(passed));
            if (atEnd && !passes && isEmpty()) {
                task.rest(partition, wanted);
            }
        }
    }

    private void expectNext(long end, boolean passes) {
        long next = passes ? position : shownEnd();
        if (!partition.isTiered(next)) {
            ahead.expect(partition, position, end, aheadBytes(), source);
        } else if (usesTier) {
            ahead.tier.expect(partition, next, aheadBytes());
        }
    }

    /**
     * Answers with the batches that fit, and returns their size. Any thread, after the close.
     *
     * @param whole whether the first batch may exceed the limits
     */
    int answer(Reply<PartitionFetchResult> reply, int maxBytes, boolean whole) {
        List<Payload> sent = new ArrayList<>(batches.size());
        int limit = Math.min(maxBytes, wanted.maxBytes());
        int used = 0;
        long records = 0;
        boolean fits = fetched != null;
        for (StoredBatch batch : batches) {
            fits &= used + batch.payload().size() <= limit || (whole && used == 0);
            if (fits) {
                sent.add(batch.payload());
                records += batch.lastOffset() + 1 - Math.max(batch.baseOffset(), wanted.offset());
                used += batch.payload().size();
            } else {
                batch.payload().release();
            }
        }
        if (used > 0) {

            partition.traffic().delivered(partition.place().stream(), records, used);
        }
        if (fetched == null) {
            reply.fail(Objects.requireNonNull(failure));
        } else {
            reply.answer(fits ? fetched : fetched.withoutPassed(), sent);
        }
        return used;
    }
}
