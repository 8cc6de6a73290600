package io.hadron.server.api;

import com.google.protobuf.ByteString;
import io.hadron.control.fetch.ReaderPushChannel;
import io.hadron.control.fetch.SingleFetchCall;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Reply;
import io.hadron.control.share.Team;
import io.hadron.control.stream.PartitionTier;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.StreamController;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.FetchRequest;
import io.hadron.proto.wire.FetchResponse;
import io.hadron.proto.wire.OffsetRequest;
import io.hadron.proto.wire.OffsetResponse;
import io.hadron.proto.wire.ReadOpenRequest;
import io.hadron.proto.wire.ReadOpened;
import io.hadron.proto.wire.ReadPush;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Answers requests of readers without a consumer group, on the partition's shard. */
public record ReadRequests(PartitionLookup lookup) {
    private static final long COUNT_PATIENCE_MS = 500;

    void fetch(FetchRequest header, Team team, Reply<FetchResponse> reply) throws RequestFailure {
        StreamController partition = lookup.partition(header.getGroup());
        SingleFetchCall call = new SingleFetchCall(partition, header, reply).by(team);
        partition.shard().execute(call::start);
    }

    void offset(OffsetRequest header, Team team, Reply<OffsetResponse> reply)
            throws RequestFailure {
        lookup.wakeAhead(header.getGroup());
        StreamController partition = lookup.consult(header.getGroup());
        partition
                .shard()
                .execute(() -> {
                    if (!partition.isServing()) {
                        reply.fail(partition.notServing());
                        return;
                    }
                    new ReadRules(partition)
                            .resolve(
                                    header.getStart(),
                                    team,
                                    Reply.of(
                                            offset -> count(partition, offset, header, reply),
                                            reply::fail));
                });
    }

    /** Leaves the count out if the tier is late, as older nodes always do. */
    private static void count(
            StreamController partition,
            long offset,
            OffsetRequest request,
            Reply<OffsetResponse> reply) {
        if (offset >= partition.log().committedEnd()) {
            reply.answer(offsets(partition, offset, request).setHidden(0).build());
            return;
        }
        // Readers of new records ask for the origins, and clients ask partition by partition.
        PartitionTier tier = partition.tier();
        boolean waits =
                tier != null && !request.getWithOrigins() && tier.status().problem() == null;
        ReadRules reads = new ReadRules(partition);
        reads.hiddenFrom(
                Math.max(offset, partition.firstOffset()),
                reads.deadlineAfter(waits ? COUNT_PATIENCE_MS : 0),
                hidden -> {
                    OffsetResponse.Builder response = offsets(partition, offset, request);
                    hidden.ifPresent(response::setHidden);
                    reply.answer(response.build());
                });
    }

    private static OffsetResponse.Builder offsets(
            StreamController partition, long offset, OffsetRequest request) {
        long firstOffset = partition.firstOffset();
        long end = partition.log().committedEnd();
        // A term without records shows a cursor beyond the end that its records are lost.
        boolean hasOwnMark = partition.spec().isDense() && !partition.log().isMirrorTerm();
        return OffsetResponse.newBuilder()
                .setOffset(offset)
                .setLowMark(firstOffset)
                .setOrigins(
                        request.getWithOrigins()
                                ? ByteString.copyFrom(
                                        partition
                                                .log()
                                                .origins()
                                                .below(hasOwnMark ? end + 1 : end)
                                                .encode())
                                : ByteString.EMPTY)
                .setMirror(partition.spec().isMirror())
                .setCommittedEnd(end);
    }

    void readOpen(ReadOpenRequest header, ClientChannel<ReadOpened, ReadPush> feed)
            throws RequestFailure {
        StreamController partition = lookup.partition(header.getGroup());
        Reader reader = new Reader(partition, feed);
        feed.attach(reader);
        partition
                .shard()
                .execute(() -> {
                    if (!partition.isServing()) {
                        feed.end(partition.notServing());
                        return;
                    }
                    Long origin = header.hasOriginBefore() ? header.getOriginBefore() : null;
                    long credit = Integer.toUnsignedLong(header.getCreditBytes());
                    Consumer<Long> open =
                            from ->
                                    reader.open(
                                            new ReaderPushChannel(partition, feed, from, credit)
                                                    .after(origin)
                                                    .withAddressed(header.getWithAddressed())
                                                    .skipsUndecided(header.getSkipUndecided()));
                    Team team = new ReadRules(partition).teamOf(feed.caller());
                    new ReadRules(partition)
                            .resolve(header.getStart(), team, Reply.of(open, reader::refuse));
                });
    }

    /** A read channel as its connection sees it. Its fields belong to the shard. */
    private static final class Reader implements Channels.Source {
        private final StreamController partition;
        private boolean closed;
        private long earlyCredit;
        private final Feed<ReadOpened, ReadPush> feed;
        private @Nullable ReaderPushChannel channel;

        private Reader(StreamController partition, Feed<ReadOpened, ReadPush> feed) {
            this.partition = partition;
            this.feed = feed;
        }

        void refuse(Failure failure) {
            if (!closed) {
                closed = true;
                feed.end(failure);
            }
        }

        void open(ReaderPushChannel opened) {
            if (!closed) {
                channel = opened;
                opened.start();
                opened.grant(earlyCredit);
            }
        }

        @Override
        public void grant(Credit credit) {
            partition
                    .shard()
                    .execute(() -> {
                        if (channel != null) {
                            channel.grant(credit.getAdd());
                        } else {
                            earlyCredit +=
                                    credit.getAdd(); // the start offset is still being looked up
                        }
                    });
        }

        @Override
        public void close(boolean lost, Runnable then) {
            partition
                    .shard()
                    .execute(() -> {
                        boolean refused = closed;
                        closed = true;
                        if (channel != null) {
                            channel.close();
                        } else if (!lost && !refused) { // the open request still waits
                            feed.end(
                                    Failures.of(
                                            ErrorCode.UNKNOWN_CHANNEL,
                                            "closed before it was open"));
                        }
                        then.run();
                    });
        }
    }
}
