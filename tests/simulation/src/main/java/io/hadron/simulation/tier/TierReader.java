package io.hadron.simulation.tier;

import io.hadron.control.fetch.ReaderPushChannel;
import io.hadron.control.fetch.SingleFetchCall;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.share.Team;
import io.hadron.control.stream.StreamController;
import io.hadron.history.Rule;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Origins;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.FetchRequest;
import io.hadron.proto.wire.FetchResponse;
import io.hadron.proto.wire.ReadPush;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.sabotage.TierSabotage;
import io.hadron.simulation.world.Life;
import io.hadron.simulation.world.TierSituation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongUnaryOperator;

/** Reads the partition without a group, by fetches or through a channel. */
final class TierReader extends TierClient {
    private static final String NAME = "a reader";

    private long position;

    TierReader(RunScene scene, TierChecker checker) {
        super(scene, checker);
    }

    long position() {
        return position;
    }

    void seek(long offset) {
        leave();
        position = offset;
    }

    @Override
    void open(Session session, StreamController partition) {
        if (scene.dice.chance(0.2)) {
            searchTime(partition);
        }
        if (scene.dice.chance(0.5)) {
            fetch(session, partition);
        } else {
            new Channel(session, partition).reader.start();
        }
    }

    /** A reader that starts at a time must miss no record of that time or a later one. */
    private void searchTime(StreamController partition) {
        long timeMs = Life.EPOCH_MS + scene.dice.between(0, (int) scene.scheduler.now());
        partition.offsetForTime(
                timeMs,
                Team.UNLIMITED,
                Reply.of(
                        found ->
                                checker.log.between(checker.deletedBelow(), found).stream()
                                        .filter(each -> each.timeMs() >= timeMs)
                                        .forEach(each ->
                                                checker.log.omitted(
                                                        "a seek to " + timeMs,
                                                        each.record().offset(),
                                                        Rule.TS3_NO_SKIP)),
                        failure -> checker.failed(partition, failure)));
    }

    private final class Channel {
        private final Session session;
        private final StreamController partition;
        private final ReaderPushChannel reader;

        Channel(Session session, StreamController partition) {
            this.session = session;
            this.partition = partition;
            this.reader =
                    new ReaderPushChannel(
                            partition,
                            session.feed(this::pushed, failure -> failed(partition, failure)),
                            position,
                            scene.dice.between(1, 2_000));
            session.close = reader::close;
        }

        private void pushed(ReadPush push, List<ByteBuffer> batches) {
            take(partition, batches, Origins.decode(push.getOrigins().asReadOnlyByteBuffer())::at);
            session.later(
                    () -> reader.grant(batches.stream().mapToInt(ByteBuffer::remaining).sum()));
        }
    }

    private void fetch(Session session, StreamController partition) {
        FetchRequest request =
                FetchRequest.newBuilder()
                        .setGroup(checker.partition)
                        .setOffset(position)
                        .setMaxBytes(scene.dice.between(1, 2_000))
                        .setMaxWaitMs(100)
                        .build();
        Feed<Void, FetchResponse> answers =
                session.feed(
                        (response, batches) -> {
                            checker.toldFirst(response.getLowMark());
                            take(partition, batches, partition::originAt);
                            session.later(() -> fetch(session, partition));
                        },
                        failure -> failed(partition, failure));
        Reply<FetchResponse> reply =
                new Reply<>() {
                    @Override
                    public void answer(FetchResponse response, List<Payload> batches) {
                        answers.push(response, batches);
                    }

                    @Override
                    public void fail(Failure failure) {
                        answers.end(failure);
                    }
                };
        new SingleFetchCall(partition, request, reply).start();
    }

    private void take(
            StreamController partition, List<ByteBuffer> batches, LongUnaryOperator origins) {
        for (ByteBuffer batch : batches) {
            BatchView view = BatchView.of(batch, 0);
            if (!view.hasValidCrc() || view.nextOffset() <= position) {
                scene.broken(Rule.P2_AGREEMENT, "a reader at offset " + position + " gets " + view);
            }
            for (SimRecords.Fetched record : codec.decode(batch)) {
                if (record.offset() >= position) {
                    passTo(record.offset());
                    checker.log.shown(NAME, record, origins.applyAsLong(position));
                    if (position < partition.log().lowMark()) {
                        scene.reached(TierSituation.READER_SERVED_FROM_TIER);
                    }
                    position++;
                }
            }
            passTo(view.nextOffset());
        }
    }

    private void passTo(long offset) {
        checker.log
                .between(position, offset)
                .forEach(each ->
                        checker.log.omitted(NAME, each.record().offset(), Rule.TS3_NO_SKIP));
        position = offset;
    }

    private void failed(StreamController partition, Failure sent) {
        Failure failure = TierSabotage.told(scene.bug, partition, sent);
        checker.failed(partition, failure);
        if (failure.getCode() == ErrorCode.OFFSET_OUT_OF_RANGE.number()
                && position <= partition.log().committedEnd()) {
            position = Math.max(position + 1, failure.getOffset());
            checker.toldFirst(position);
        }
    }
}
