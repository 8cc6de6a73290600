package io.hadron.control.consumer;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.wire.Failure;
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

    /**
     * Runs and answers on the partition's shard. A negative offset has no lag. Fails if the tier is
     * late; a caller without patience gets the age -1 if only the age is missing.
     */
    public void measure(
            ReadablePartition partition, long offset, long patienceMs, Reply<KafkaLag> reply) {
        if (!partition.dormancy().hasFigures()) {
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
        if (offset < 0 || from >= lag.getEnd()) {
            reply.answer(lag.build());
            return;
        }
        ReadRules reads = new ReadRules(partition);
        long deadlineMs = reads.deadlineAfter(patienceMs);
        reads.hiddenFrom(
                from,
                deadlineMs,
                hidden -> {
                    lag.setRecords(
                            Math.max(0, partition.log().committedEnd() - from - hidden.orElse(0)));
                    if (hidden.isEmpty()) {
                        reply.fail(unknown(partition));
                    } else if (lag.getRecords() == 0) {
                        reply.answer(lag.build());
                    } else {
                        addAge(partition, from, deadlineMs, lag, reply);
                    }
                });
    }

    private void addAge(
            ReadablePartition partition,
            long from,
            long deadlineMs,
            KafkaLag.Builder lag,
            Reply<KafkaLag> reply) {
        written(
                partition,
                from,
                deadlineMs,
                ms -> {
                    if (ms >= 0 || !partition.isTiered(from)) {
                        reply.answer(
                                lag.setAgeMs(ms < 0 ? 0 : Math.max(0, clock.millis() - ms))
                                        .build());
                    } else if (deadlineMs == ReadRules.AT_ONCE) {
                        reply.answer(lag.setAgeMs(-1).build());
                    } else {
                        reply.fail(unknown(partition));
                    }
                });
    }

    private static Failure unknown(ReadablePartition partition) {
        return Failures.tierWait(partition.place(), "the lag is not known yet");
    }

    private void written(
            ReadablePartition partition, long offset, long deadlineMs, LongConsumer then) {
        Place place = new Place(partition.log().group(), partition.intents().nextUnhidden(offset));
        Long known = writtenMs.get(place);
        if (known != null) {
            then.accept(known);
            return;
        }
        if (partition.isTiered(offset)) {
            new ReadRules(partition)
                    .ask(
                            deadlineMs,
                            -1L,
                            answer -> read(partition, place, answer::accept),
                            then::accept);
        } else {
            read(partition, place, then);
        }
    }

    private void read(ReadablePartition partition, Place place, LongConsumer then) {
        new OldestWritten(partition, clock)
                .read(
                        ANY_GROUP,
                        place.offset,
                        place.offset,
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
