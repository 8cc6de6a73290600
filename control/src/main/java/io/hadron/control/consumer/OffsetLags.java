package io.hadron.control.consumer;

import io.hadron.control.session.Reply;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.wire.KafkaLag;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/** Measures the lag of groups that keep only an offset, as Kafka's do. Shards may share one. */
public final class OffsetLags {
    private static final int MAX_REMEMBERED = 20_000;
    private static final ObjectId ANY_GROUP = new ObjectId(1);

    private record Place(long controlGroup, long offset) {}

    private final InstantSource clock;

    /** Without this cache, an abandoned group would cost a disk read at each look. */
    private final Map<Place, Long> writtenMs = new ConcurrentHashMap<>();

    public OffsetLags(InstantSource clock) {
        this.clock = clock;
    }

    /** Runs and answers on the partition's shard. A negative offset has no lag. */
    public void measure(StreamController partition, long offset, Reply<KafkaLag> reply) {
        if (!partition.rest().hasFigures()) {
            reply.fail(partition.notServing());
            return;
        }
        KafkaOffsets ends = new KafkaOffsets(partition);
        KafkaLag.Builder lag =
                KafkaLag.newBuilder()
                        .setOffset(offset)
                        .setLowMark(ends.start())
                        .setEnd(ends.highWatermark());
        long from = Math.max(offset, ends.start());
        if (offset >= 0 && from < lag.getEnd()) {
            lag.setRecords(
                    Math.max(
                            0,
                            partition.log().committedEnd()
                                    - from
                                    - partition.visible().hiddenFrom(from)));
        }
        if (lag.getRecords() == 0) {
            reply.answer(lag.build());
        } else {
            written(
                    partition,
                    from,
                    ms ->
                            reply.answer(
                                    lag.setAgeMs(ms < 0 ? 0 : Math.max(0, clock.millis() - ms))
                                            .build()));
        }
    }

    private void written(StreamController partition, long offset, LongConsumer then) {
        Place place = new Place(partition.log().group(), partition.intents().nextUnhidden(offset));
        Long known = writtenMs.get(place);
        if (known != null) {
            then.accept(known);
            return;
        }
        new OldestWritten(partition, clock)
                .find(
                        ANY_GROUP,
                        offset,
                        0,
                        ms -> {
                            if (writtenMs.size() >= MAX_REMEMBERED) {
                                writtenMs.clear();
                            }
                            if (ms >= 0) {
                                writtenMs.put(place, ms);
                            }
                            then.accept(ms);
                        });
    }
}
