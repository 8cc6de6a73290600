package io.hadron.control.fetch;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Feed;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.share.Team;
import io.hadron.control.stream.AddressedRecords;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.PartitionReader;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.RecordAudience;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.VisibleRecords;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.partition.Intent;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.Origins;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ReadOpened;
import io.hadron.proto.wire.ReadPush;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Pushes committed batches to one reader while the reader has credit and its socket keeps up. Shard
 * thread only.
 */
public final class ReaderPushChannel implements PartitionReader {
    private static final long RETRY_MS = 50;
    private static final int PUSH_BYTES = 1 << 20;
    private static final long MAX_PENDING_BYTES = 4L << 20;

    /** A reader is told of a wait for a transaction after one to two of these periods. */
    private static final long NOTICE_MS = 1_000;

    private final StreamController partition;
    private final Feed<ReadOpened, ReadPush> feed;
    private final Runnable wake;
    private long next;
    private long credit;
    private boolean pumping;
    private boolean reading;
    private boolean waitingForData;
    private boolean waitingForSocket;
    private boolean closed;
    private boolean skipsUndecided;
    private boolean withAddressed;
    private boolean noticeQueued;
    private long noticedAt = -1;
    private @Nullable Long originBefore;
    private long readMs;

    /** Exists while the reader waits for the tier. */
    private @Nullable TierWaitNotices waiting;

    public ReaderPushChannel(
            StreamController partition,
            Feed<ReadOpened, ReadPush> feed,
            long from,
            long creditBytes) {
        this.partition = partition;
        this.feed = feed;
        this.wake = () -> partition.shard().execute(this::socketReady);
        this.next = from;
        this.credit = creditBytes;
    }

    /**
     * Sets whether records of open transactions are left out. Otherwise the reader waits for their
     * outcome.
     */
    public ReaderPushChannel skipsUndecided(boolean skips) {
        skipsUndecided = skips;
        return this;
    }

    /** Sets whether the reader also gets the records that are for one group or pipeline. */
    public ReaderPushChannel withAddressed(boolean wanted) {
        withAddressed = wanted;
        return this;
    }

    /** Sets the origin that the reader has seen just before its start; null = any. */
    public ReaderPushChannel after(@Nullable Long origin) {
        originBefore = origin;
        return this;
    }

    /** Answers the request that opened the channel, and starts to push. */
    public void start() {
        long low = partition.firstOffset();
        long end = partition.log().committedEnd();
        Failure broken = originBefore == null ? null : refusal(originBefore, low, end);
        if (broken != null) {
            failed(broken);
            return;
        }
        if (next < low || next > end) {
            failed(Failures.outOfRange(next, low, end));
            return;
        }
        List<String> names =
                withAddressed ? RecordAudience.ofReaders(partition).streams() : List.of();
        feed.opened(
                ReadOpened.newBuilder()
                        .setOffset(next)
                        .setOriginBefore(partition.originAt(next - 1))
                        .setLowMark(low)
                        .setCommittedEnd(end)
                        .addAllStreamNames(names)
                        .build());
        pump();
    }

    private @Nullable Failure refusal(long origin, long low, long end) {
        Origins origins = partition.log().origins();
        if (origins.mayReach(next, origin, end, partition.spec().isMirror())) {
            return Failures.of(
                    ErrorCode.UNAVAILABLE,
                    partition.place() + " has not reached offset " + next + " yet");
        }
        long resume = origins.resumeAt(next, origin, low, end);
        if (resume == next || (origin == 0 && origins.runs().isEmpty())) {
            return null;
        }
        long offset = Math.max(resume, low);
        return Failures.builder(
                        ErrorCode.OFFSET_OUT_OF_RANGE,
                        partition.place()
                                + " has lost records that were read below offset "
                                + next
                                + ", and gives their offsets to new records")
                .setOffset(offset)
                .setAdvice("Read again from offset " + offset + ", which skips no record.")
                .build();
    }

    /** Adds credit: the reader accepts this many more bytes. */
    public void grant(long bytes) {
        credit = Math.min(Integer.MAX_VALUE, credit + bytes);
        pump();
    }

    /** Stops pushing, because the client closed the channel or disconnected. */
    public void close() {
        closed = true;
        partition.watchers().stopWaiting(this);
    }

    @Override
    public void dataArrived() {
        waitingForData = false;
        pump();
    }

    private void pump() {
        pumping = true;
        while (!closed && !reading && !waitingForData && !waitingForSocket && credit > 0) {
            Intent undecided = partition.intents().undecidedAt(next);
            if (!partition.isServing()) {
                failed(partition.notServing());
            } else if (next >= partition.log().committedEnd()) {
                waitingForData = true;
                partition.watchers().awaitData(this);
            } else if (feed.pendingBytes() > MAX_PENDING_BYTES) {
                waitingForSocket = true;
                feed.onWritable(wake);
            } else if (undecided != null) {
                meet(undecided);
            } else {
                read(Math.min(credit, feed.quotaBytes(wake)));
            }
        }
        pumping = false;
    }

    private void read(long allowedBytes) {
        if (allowedBytes == 0) {
            waitingForSocket = true;
        } else {
            reading = true;
            if (partition.tier() != null) {
                readMs = partition.clock().millis();
            }
            Team team = new ReadRules(partition).teamOf(feed.caller());
            partition
                    .visible()
                    .read(next, (int) Math.min(allowedBytes, PUSH_BYTES), team, this::push);
        }
    }

    private void meet(Intent intent) {
        if (skipsUndecided) {
            StoredBatch gap = VisibleRecords.gap(intent.to() - 1);
            feed.push(
                    header(intent.to())
                            .setSkipped((int) (intent.to() - next))
                            .setTransaction(intent.transaction())
                            .build(),
                    List.of(gap.payload()));
            credit -= gap.payload().size();
            next = intent.to();
        } else {
            waitingForData = true;
            partition.watchers().awaitData(this);
            queueNotice();
        }
    }

    private void queueNotice() {
        if (!noticeQueued && noticedAt != next) {
            noticeQueued = true;
            long at = next;
            partition.shard().schedule(NOTICE_MS, () -> notice(at));
        }
    }

    private void notice(long waitedAt) {
        noticeQueued = false;
        Intent intent = closed ? null : partition.intents().undecidedAt(next);
        if (intent != null && next == waitedAt) {
            noticedAt = next;
            feed.push(header(next).setTransaction(intent.transaction()).build(), List.of());
        } else if (intent != null) {
            queueNotice();
        }
    }

    private ReadPush.Builder header(long end) {
        return ReadPush.newBuilder()
                .setOrigins(partition.log().originsBetween(next, end))
                .setOffset(next)
                .setCommittedEnd(partition.log().committedEnd());
    }

    private void socketReady() {
        waitingForSocket = false;
        pump();
    }

    private void push(ReadResult stored) {
        reading = false;
        ReadResult result = withAddressed ? stored : AddressedRecords.skip(partition, stored);
        switch (result) {
            case ReadResult.Batches found when found.batches().isEmpty() -> pause();
            case ReadResult.Batches found -> push(found.batches());
            case ReadResult.Deleted deleted ->
                    failed(
                            Failures.outOfRange(
                                    next,
                                    Math.max(deleted.firstOffset(), partition.firstOffset()),
                                    partition.log().committedEnd()));
            case ReadResult.Overloaded _ -> pause();
            case ReadResult.TierWait wait -> tell(wait);
            case ReadResult.Damaged damaged -> failed(new ReadRules(partition).failure(damaged));
        }
        if (!pumping) { // the result came from disk; for results from memory the loop in pump() is
            // still running
            pump();
        }
    }

    /** Clients of all versions take a push without batches. */
    private void tell(ReadResult.TierWait wait) {
        if (waiting == null) {
            waiting = new TierWaitNotices(readMs);
        }
        if (!closed && waiting.take(partition.clock().millis())) {
            String cause = new ReadRules(partition).failure(wait).getMessage();
            feed.push(header(next).setWait(cause).build(), List.of());
        }
    }

    /** Retries later: there is no memory now, or this node's disk lags behind the committed end. */
    private void pause() {
        waitingForSocket = true;
        partition.shard().schedule(RETRY_MS, this::socketReady);
    }

    private void push(List<StoredBatch> batches) {
        if (closed || !partition.isServing()) { // pump() reports the failure
            batches.forEach(batch -> batch.payload().release());
            return;
        }
        long bytes = 0;
        for (StoredBatch batch : batches) {
            bytes += batch.payload().size();
        }
        if (bytes > MAX_PENDING_BYTES && feed.pendingBytes() > MAX_PENDING_BYTES) {
            // Readers of several partitions share the socket. When it is busy, large records wait
            // for their turn.
            batches.forEach(batch -> batch.payload().release());
            waitingForSocket = true;
            feed.onWritable(wake);
            return;
        }
        if (BatchRecords.isLostPack(batches.getFirst())) {
            String loss =
                    "the offsets %s to %s of %s are lost in the tier, and are passed"
                            .formatted(next, batches.getFirst().lastOffset(), partition.place());
            feed.push(
                    header(next)
                            .setWait(loss)
                            .setLostEnd(batches.getFirst().lastOffset() + 1)
                            .build(),
                    List.of());
        }
        ReadPush header = header(batches.getLast().lastOffset() + 1).build();
        credit -= bytes;
        waiting = null;
        if (!SystemStreams.contains(partition.place().name())) {
            partition
                    .traffic()
                    .delivered(
                            partition.place().stream(),
                            BatchRecords.countFrom(next, batches),
                            bytes);
        }
        next = batches.getLast().lastOffset() + 1;
        feed.push(header, batches.stream().map(StoredBatch::payload).toList());
    }

    @Override
    public void failed(Failure failure) {
        if (!closed) {
            closed = true;
            feed.end(failure);
        }
    }
}
