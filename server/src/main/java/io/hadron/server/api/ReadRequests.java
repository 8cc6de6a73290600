package io.hadron.server.api;

import com.google.protobuf.ByteString;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.FetchCall;
import io.hadron.control.stream.ReadChannel;
import io.hadron.control.stream.StreamController;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.FetchRequest;
import io.hadron.proto.wire.FetchResponse;
import io.hadron.proto.wire.OffsetRequest;
import io.hadron.proto.wire.OffsetResponse;
import io.hadron.proto.wire.ReadOpenRequest;
import io.hadron.proto.wire.ReadOpened;
import io.hadron.proto.wire.ReadPush;
import io.hadron.proto.wire.Start;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Answers requests of readers without a consumer group, on the partition's shard. */
public record ReadRequests(PartitionLookup lookup) {
    void fetch(FetchRequest header, Reply<FetchResponse> reply) throws RequestFailure {
        StreamController partition = lookup.partition(header.getGroup());
        FetchCall call = new FetchCall(partition, header, reply);
        partition.shard().execute(call::start);
    }

    void offset(OffsetRequest header, Reply<OffsetResponse> reply) throws RequestFailure {
        lookup.wakeAhead(header.getGroup());
        StreamController partition = lookup.consult(header.getGroup());
        partition
                .shard()
                .execute(() -> {
                    if (!partition.isServing()) {
                        reply.fail(partition.notServing());
                        return;
                    }
                    resolve(
                            partition,
                            header.getStart(),
                            offset -> reply.answer(offsets(partition, offset, header)));
                });
    }

    private static OffsetResponse offsets(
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
                .setCommittedEnd(end)
                .setHidden(
                        offset >= end
                                ? 0
                                : partition.visible().hiddenFrom(Math.max(offset, firstOffset)))
                .build();
    }

    /** Finds the offset of a start position. Calls back on the shard. */
    public static void resolve(StreamController partition, Start start, Consumer<Long> then) {
        switch (start.getPosition()) {
            case FIRST, UNRECOGNIZED -> then.accept(partition.firstOffset());
            case LATEST -> then.accept(partition.log().committedEnd());
            case OFFSET -> then.accept(start.getValue());
            case TIME -> partition.offsetForTime(start.getValue(), then);
        }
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
                    resolve(
                            partition,
                            header.getStart(),
                            from ->
                                    reader.open(
                                            new ReadChannel(partition, feed, from, credit)
                                                    .after(origin)
                                                    .skipsUndecided(header.getSkipUndecided())));
                });
    }

    /** A read channel as its connection sees it. Its fields belong to the shard. */
    private static final class Reader implements Channels.Source {
        private final StreamController partition;
        private boolean closed;
        private long earlyCredit;
        private final Feed<ReadOpened, ReadPush> feed;
        private @Nullable ReadChannel channel;

        private Reader(StreamController partition, Feed<ReadOpened, ReadPush> feed) {
            this.partition = partition;
            this.feed = feed;
        }

        void open(ReadChannel opened) {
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
                        closed = true;
                        if (channel != null) {
                            channel.close();
                        } else if (!lost) { // the open request still waits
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
