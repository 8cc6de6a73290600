package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.until;
import static io.hadron.kafka.records.Batches.batchOf;
import static io.hadron.kafka.records.Batches.batches;
import static io.hadron.kafka.records.Batches.next;
import static io.hadron.kafka.records.Batches.offsets;
import static io.hadron.kafka.records.RawTopic.readFrom;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Transaction;
import io.hadron.client.internal.ClientTools;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchThinner;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.batch.RecordView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fetches from the disk of a node with several shards, after restarts and key compaction. */
@Tag("slow")
class StoredLogTest {
    private static final int PARTITIONS = 7;
    private static final TestCluster NODE =
            TestCluster.start(1, "shards.count=3", "storage.retentionInterval=100ms");

    @AfterAll
    static void stop() {
        NODE.close();
    }

    @Test
    void anyLimitsGiveEveryVisibleRecordOnce() {
        long seed = Long.getLong("hadron.fuzz.seed", System.nanoTime());
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        List<List<Long>> visible =
                Stream.<List<Long>>generate(ArrayList::new).limit(PARTITIONS).toList();
        String name;
        try (RawTopic topic = RawTopic.create(NODE, "partitions: " + PARTITIONS)) {
            name = topic.name();
            fill(topic, random, visible);
        }
        NODE.restart(1);
        try (RawTopic topic = new RawTopic(NODE.raw(1), name)) {
            fill(topic, random, visible);
            for (int round = 0; round < Integer.getInteger("hadron.fuzz.rounds", 10); round++) {
                assertThat(readAll(topic, random)).isEqualTo(visible);
            }
        }
    }

    private static void fill(RawTopic topic, Random random, List<List<Long>> visible) {
        for (int i = 0; i < 60; i++) {
            int partition = random.nextInt(PARTITIONS);
            String value = "a".repeat(random.nextInt(1 << random.nextInt(16)));
            if (random.nextInt(6) > 0) {
                visible.get(partition).add(topic.append(partition, batchOf(value)));
                continue;
            }
            try (Transaction dropped = NODE.hadron().begin(Duration.ofMinutes(5))) {
                dropped.publish(topic.name(), Event.record("k", value).partition(partition));
                until(() -> isOpen(topic, partition));
                dropped.rollback();
            }
            until(() -> !isOpen(topic, partition));
        }
    }

    private static boolean isOpen(RawTopic topic, int partition) {
        PartitionData ends =
                topic.fetch(topic.fetching(readFrom(partition, 0)).setMaxBytes(1)).getFirst();
        return ends.lastStableOffset() < ends.highWatermark();
    }

    private static List<List<Long>> readAll(RawTopic topic, Random random) {
        List<List<Long>> read =
                Stream.<List<Long>>generate(ArrayList::new).limit(PARTITIONS).toList();
        FetchPartition[] asked =
                IntStream.range(0, PARTITIONS)
                        .mapToObj(i -> readFrom(i, 0))
                        .toArray(FetchPartition[]::new);
        boolean lags = true;
        while (lags) {
            Collections.shuffle(Arrays.asList(asked), random);
            Stream.of(asked).forEach(it -> it.setPartitionMaxBytes(size(random)));
            FetchRequestData request =
                    topic.fetching(asked)
                            .setMaxBytes(size(random))
                            .setMinBytes(size(random))
                            .setMaxWaitMs(random.nextInt(3))
                            .setIsolationLevel((byte) random.nextInt(2));
            List<PartitionData> answers = topic.fetch(request);
            assertThat(answers).as("progress").anyMatch(it -> !batches(it).isEmpty());
            assertWithin(answers, request.maxBytes());
            lags = false;
            for (int i = 0; i < PARTITIONS; i++) {
                PartitionData answer = answers.get(i);
                assertWithin(List.of(answer), asked[i].partitionMaxBytes());
                if (!batches(answer).isEmpty()) {
                    read.get(answer.partitionIndex()).addAll(offsets(answer));
                    asked[i].setFetchOffset(next(answer));
                }
                lags |= asked[i].fetchOffset() < answer.highWatermark();
            }
        }
        return read;
    }

    private static int size(Random random) {
        return random.nextInt(1 << random.nextInt(20));
    }

    private static void assertWithin(List<PartitionData> answers, int limit) {
        var sizes =
                answers.stream()
                        .flatMap(it -> batches(it).stream())
                        .filter(it -> !it.isControlBatch())
                        .mapToInt(RecordBatch::sizeInBytes)
                        .summaryStatistics();
        if (sizes.getCount() > 1) {
            assertThat(sizes.getSum()).isLessThanOrEqualTo(limit);
        }
    }

    @Test
    void aFetchAdvancesPastGapsAndEmptiedBatches() {
        try (RawTopic topic =
                RawTopic.create(
                        NODE, "retention: {compact: true, compactAfter: 1s, tombstoneTime: 1s}")) {
            // The producer table keeps the header of this batch.
            topic.append(
                    0,
                    MemoryRecords.withIdempotentRecords(
                            Compression.lz4().build(), 7, (short) 0, 0, keyed(100, "a", "old")));
            topic.append(
                    0,
                    MemoryRecords.withRecords(
                            Compression.NONE, keyed(200, "a", "old"), keyed(300, "c", "old")));
            topic.append(
                    0,
                    MemoryRecords.withRecords(
                            Compression.gzip().build(),
                            keyed(400, "c", "old"),
                            keyed(500, "b", "stays"),
                            keyed(600, "a", "old")));
            topic.append(0, MemoryRecords.withRecords(Compression.NONE, keyed(700, "a", "stays")));
            topic.append(0, MemoryRecords.withRecords(Compression.NONE, keyed(800, "c", null)));
            until(() -> offsets(topic.fetch(0)).equals(List.of(5L, 7L, 8L)));

            for (long offset = 0; offset < 9; offset++) {
                assertThat(next(topic.fetch(offset))).isEqualTo(9);
                assertThat(
                                next(
                                        topic.fetch(
                                                        topic.fetching(readFrom(0, offset))
                                                                .setMaxBytes(1))
                                                .getFirst()))
                        .isGreaterThan(offset);
            }
            assertThat(List.of(0L, 501L, 701L, 801L, ListOffsetsRequest.MAX_TIMESTAMP))
                    .extracting(time -> topic.list(time).offset())
                    .containsExactly(5L, 7L, 8L, -1L, 8L);
        }
    }

    @Test
    void aMarkerStandsForTheRemovedLastRecordOfTheLastBatch() {
        // Only a cleaner below feature level 17 ends a log in this way.
        try (RawTopic topic = RawTopic.create(NODE, "mirror: {restore: test}");
                BatchCodec codec = new BatchCodec()) {
            MemoryRecords whole =
                    MemoryRecords.withRecords(
                            1L,
                            Compression.lz4().build(),
                            keyed(1, "a", "stays"),
                            keyed(2, "b", null));
            var log = CopiedBatches.leadIn(1);
            log.add(
                    Objects.requireNonNull(
                            new BatchThinner(codec, 1 << 20)
                                    .thin(BatchView.of(whole.buffer(), 0), RecordView::hasValue)));
            var copies = ClientTools.of(NODE.hadron().admin()).copies();
            copies.importer(topic.name(), copies.stream(topic.name()).join().id(), 0)
                    .append(log)
                    .join();

            var last = Batches.batches(topic.fetch(1)).getLast();
            assertThat(last.isControlBatch()).isTrue();
            assertThat(last.baseOffset()).isEqualTo(2);
            assertThat(batches(topic.fetch(2)))
                    .as("Sarama moves on by one for each of these")
                    .extracting(RecordBatch::baseOffset)
                    .containsExactly(2L);

            for (long offset : List.of(1L, 2L)) {
                topic.client().send(topic.fetching(readFrom(0, offset)), 10);
                assertThat(batches(topic.fetched().getFirst()))
                        .as("kafka-go takes a marker for a record")
                        .extracting(RecordBatch::isControlBatch)
                        .containsExactly(false);
            }
        }
    }

    private static SimpleRecord keyed(long time, String key, @Nullable String value) {
        return new SimpleRecord(
                time,
                key.getBytes(UTF_8),
                value == null ? null : value.repeat(100).getBytes(UTF_8));
    }
}
