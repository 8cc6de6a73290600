package io.hadron.control.fetch;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.ShardTimer;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.share.Team;
import io.hadron.control.stream.AddressedRecords;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.PartitionReader;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.FetchRequest;
import io.hadron.proto.wire.FetchResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One fetch request. Answered at once if there is data, otherwise when data is committed or the
 * wait time is over. Shard thread only.
 */
public final class SingleFetchCall implements PartitionReader {
    private static final int MAX_BYTES = 8 << 20;
    private static final int MAX_WAIT_MS = 60_000;

    private final StreamController partition;
    private final Reply<FetchResponse> reply;
    private final FetchRequest request;
    private @Nullable ShardTimer timer;
    private Team team = Team.UNLIMITED;

    public SingleFetchCall(
            StreamController partition, FetchRequest request, Reply<FetchResponse> reply) {
        this.partition = partition;
        this.reply = reply;
        this.request = request;
    }

    /** Sets the team whose share of the tier's reads this call uses. */
    public SingleFetchCall by(Team caller) {
        team = caller;
        return this;
    }

    public void start() {
        if (!partition.isServing()) {
            failed(partition.notServing());
        } else if (request.getOffset() > partition.log().committedEnd()
                || request.getOffset() < 0) {
            failed(
                    Failures.outOfRange(
                            request.getOffset(),
                            partition.firstOffset(),
                            partition.log().committedEnd()));
        } else if (isAtEnd() && request.getMaxWaitMs() != 0) {
            timer =
                    partition
                            .shard()
                            .schedule(
                                    Math.min(
                                            MAX_WAIT_MS,
                                            Integer.toUnsignedLong(request.getMaxWaitMs())),
                                    this::timeUp);
            partition.watchers().awaitData(this);
        } else {
            read();
        }
    }

    private void timeUp() {
        partition.watchers().stopWaiting(this);
        respond(List.of());
    }

    @Override
    public void dataArrived() {
        if (isAtEnd()) {
            partition.watchers().awaitData(this);
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        read();
    }

    private boolean isAtEnd() {
        return request.getOffset() >= partition.visible().readableEnd(request.getOffset());
    }

    private void read() {
        if (partition.intents().undecidedAt(request.getOffset()) != null) {
            respond(List.of());
            return;
        }
        int maxBytes = Math.clamp(Integer.toUnsignedLong(request.getMaxBytes()), 1, MAX_BYTES);
        partition.visible().read(request.getOffset(), maxBytes, team, this::answer);
    }

    private void answer(ReadResult stored) {
        ReadResult result =
                request.getWithAddressed() ? stored : AddressedRecords.skip(partition, stored);
        switch (result) {
            case ReadResult.Batches found when !partition.isServing() -> {
                // The term ended during the disk read, so this node no longer knows the current low
                // mark and committed end.
                found.batches().forEach(batch -> batch.payload().release());
                failed(partition.notServing());
            }
            case ReadResult.Batches found -> found(found.batches());
            case ReadResult.Deleted deleted ->
                    failed(
                            Failures.outOfRange(
                                    request.getOffset(),
                                    Math.max(deleted.firstOffset(), partition.firstOffset()),
                                    partition.log().committedEnd()));
            case ReadResult.Overloaded overloaded ->
                    failed(Failures.of(ErrorCode.OVERLOADED, overloaded.what()));
            // The download goes on, so a repeated request gets the batches.
            case ReadResult.TierWait wait -> failed(new ReadRules(partition).failure(wait));
            case ReadResult.Damaged damaged -> failed(new ReadRules(partition).failure(damaged));
        }
    }

    private void found(List<StoredBatch> batches) {
        if (!batches.isEmpty() && !SystemStreams.contains(partition.place().name())) {
            partition
                    .traffic()
                    .delivered(
                            partition.place().stream(),
                            BatchRecords.countFrom(request.getOffset(), batches),
                            batches.stream().mapToLong(batch -> batch.payload().size()).sum());
        }
        respond(batches.stream().map(StoredBatch::payload).toList());
    }

    private void respond(List<Payload> batches) {
        reply.answer(
                FetchResponse.newBuilder()
                        .setLowMark(partition.firstOffset())
                        .setCommittedEnd(partition.log().committedEnd())
                        .setTerm(partition.log().term())
                        .build(),
                batches);
    }

    @Override
    public void failed(Failure failure) {
        if (timer != null) {
            timer.cancel();
        }
        reply.fail(failure);
    }
}
