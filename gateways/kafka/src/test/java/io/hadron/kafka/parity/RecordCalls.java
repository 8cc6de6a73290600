package io.hadron.kafka.parity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Writes, reads and deletes the records of one topic. Its configs keep retention and compaction
 * from running, and each timestamp is at least half an hour from each limit, so no answer depends
 * on time.
 */
final class RecordCalls {
    static final int PARTITIONS = 2;
    private static final long HOUR_MS = 3_600_000;

    final String topic;

    /** The records that are neither aborted nor deleted, each as {@code partition/offset}. */
    final Set<String> live = new TreeSet<>();

    private final Sequence run;
    private final Dice dice;
    private final long startMs = System.currentTimeMillis();
    private final int[] ends = new int[PARTITIONS];
    private final Map<String, String> configs = new TreeMap<>();
    private final Set<Batch> stored = new HashSet<>();
    private final Set<Long> producers = new HashSet<>();
    private String id;

    RecordCalls(Sequence run) {
        this.run = run;
        dice = run.dice;
        topic = run.name("records");
        create();
    }

    private void create() {
        configs.put("cleanup.policy", dice.pick("delete", "delete", "compact", "compact,delete"));
        configs.put("min.compaction.lag.ms", Long.toString(1000 * HOUR_MS));
        configs.put("retention.ms", Long.toString(dice.pick(-1L, 1000 * HOUR_MS)));
        configs.put("max.message.bytes", dice.pick(null, "5000"));
        configs.put("compression.type", dice.mostly(null, "gzip"));
        configs.put("message.timestamp.type", dice.pick(null, null, "CreateTime", "LogAppendTime"));
        configs.put("message.timestamp.before.max.ms", dice.pick(null, "7200000"));
        configs.put(
                "message.timestamp.after.max.ms",
                dice.pick(null, "7200000", Long.toString(Long.MAX_VALUE)));
        configs.values().removeIf(Objects::isNull);
        run.change(
                ApiKeys.CREATE_TOPICS,
                """
                topics: [{name: ?, numPartitions: ?, replicationFactor: 1, assignments: [], configs: ?}],
                timeoutMs: 120000, validateOnly: false
                """,
                topic,
                PARTITIONS,
                configs.keySet().stream()
                        .map(name -> Call.object("name: ?, value: ?", name, configs.get(name)))
                        .toList());
        id = run.call(TopicCalls.metadata(12, topic)).findPath("topicId").asText();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            run.call(end(topic, partition));
        }
    }

    void recreate() {
        run.change(
                ApiKeys.DELETE_TOPICS,
                "topics: [{name: null, topicId: ?}], topicNames: [?], timeoutMs: 120000",
                id,
                topic);
        Arrays.fill(ends, 0);
        live.clear();
        stored.clear();
        create();
    }

    void step() {
        int partition = dice.below(PARTITIONS);
        switch (dice.below(12)) {
            case 0, 1, 2 -> fetch(dice.mostly(partition, -1, 9), offset(partition), dice.below(2));
            case 3, 4 -> listOffsets(dice.mostly(partition, -1, 9));
            case 5 -> deleteRecords(dice.mostly(partition, 9), offset(partition));
            case 6 -> endOfEpoch(partition);
            case 7 -> produceWrongly(partition);
            default -> produce(run.version(ApiKeys.PRODUCE), null, partition, oddBatch());
        }
    }

    /** Compares all that is stored. */
    void readAll() {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            long start = run.call(offsetAt(7, topic, partition, -2)).findPath("offset").asLong();
            fetch(partition, start, 0);
            fetch(partition, start, 1);
        }
    }

    private int offset(int partition) {
        return dice.mostly(dice.below(ends[partition] + 1), -1, -2, ends[partition] + 1, 1_000_000);
    }

    /** Returns a batch that every topic takes. */
    Batch batch(Batch.Sender sender) {
        List<Long> times = Stream.generate(this::recentTime).limit(1L + dice.below(4)).toList();
        return new Batch(
                sender,
                dice.pick("none", "gzip", "snappy", "lz4"),
                times,
                dice.below(200),
                dice.below(1 << 30),
                Batch.Flaw.NONE);
    }

    private long recentTime() {
        return startMs - HOUR_MS + dice.below(20);
    }

    /** A batch has at most one oddity, since the order of a broker's checks is its own affair. */
    private Batch oddBatch() {
        Batch usual = batch(Batch.Sender.PLAIN);
        int oddity = dice.below(6);
        List<Long> times = new ArrayList<>(usual.timestamps());
        if (oddity == 0) {
            times.set(0, dice.oneIn(4) ? -1 : startMs + dice.pick(-5, 5, 72) * HOUR_MS);
        }
        return new Batch(
                usual.sender(),
                oddity == 1 ? "zstd" : usual.codec(),
                times,
                oddity == 2
                        ? dice.mostly(dice.pick(4_000, 20_000), 1_000_000, 1_500_000)
                        : usual.size(),
                usual.contents(),
                oddity == 3 ? dice.pick(Batch.Flaw.values()) : usual.flaw());
    }

    JsonNode produce(int version, String transactionalId, int partition, Batch batch) {
        Call call = produceCall(version, partition, batch);
        call.body()
                .put("transactionalId", transactionalId)
                .put("acks", batch.sender().producerId() < 0 && dice.oneIn(2) ? 1 : -1);
        call.body()
                .put("isRepeated", stored.contains(batch))
                .put("isFirstOfProducer", !producers.contains(batch.sender().producerId()));
        JsonNode answer = run.call(call);
        if (Call.succeeded(answer) && stored.add(batch)) {
            int end = answer.findPath("baseOffset").asInt() + batch.timestamps().size();
            IntStream.range(end - batch.timestamps().size(), end)
                    .forEach(offset -> live.add(partition + "/" + offset));
            ends[partition] = end;
            producers.add(batch.sender().producerId());
            // With acks=1, the answer may precede the commit.
            run.await(end(topic, partition), each -> each.findPath("offset").asInt() >= end);
        }
        return answer;
    }

    private Call produceCall(int version, int partition, Batch batch) {
        return Call.of(
                ApiKeys.PRODUCE,
                version,
                """
                transactionalId: null, acks: -1, timeoutMs: 120000, topicConfigs: ?,
                topicData: [{name: ?, topicId: ?, partitionData: [{index: ?, batch: ?}]}]
                """,
                configs,
                topic,
                id,
                partition,
                batch);
    }

    private void produceWrongly(int partition) {
        Call call = produceCall(run.version(ApiKeys.PRODUCE), partition, batch(Batch.Sender.PLAIN));
        switch (dice.below(3)) {
            case 0 -> call.body().put("acks", dice.pick(2, -2));
            case 1 -> call.body().findParent("index").put("index", dice.pick(-1, 9));
            default ->
                    call.body()
                            .findParent("topicId")
                            .put("name", dice.pick("unknown", "a b"))
                            .put("topicId", TopicCalls.UNKNOWN_ID);
        }
        run.call(call);
    }

    private void fetch(int partition, long offset, int isolation) {
        run.call(
                ApiKeys.FETCH,
                """
                replicaId: -1, maxWaitMs: 0, minBytes: 0, maxBytes: ?, isolationLevel: ?,
                sessionId: 0, sessionEpoch: ?, forgottenTopicsData: [], rackId: '',
                topics: [{topic: ?, topicId: ?, partitions: [{partition: ?, fetchOffset: ?,
                  currentLeaderEpoch: ?, lastFetchedEpoch: -1, logStartOffset: -1, partitionMaxBytes: ?}]}],
                topicConfigs: ?, liveRecords: ?
                """,
                dice.mostly(50_000_000, 1, 500),
                isolation,
                dice.mostly(-1, 0),
                dice.mostly(topic, "unknown"),
                dice.mostly(id, TopicCalls.UNKNOWN_ID),
                partition,
                offset,
                dice.mostly(-1, 1_000_000),
                dice.pick(1, 500, 1_000_000),
                configs,
                live);
    }

    private void listOffsets(int partition) {
        boolean ownTimes = configs.containsValue("LogAppendTime");
        long time =
                dice.pick(
                        -1L,
                        -2L,
                        ownTimes ? -1L : -3L,
                        dice.pick(-4L, -5L),
                        0L,
                        recentTime(),
                        recentTime(),
                        Long.MAX_VALUE);
        // Each special time below -2 came with a version of its own.
        int version =
                run.version(
                        ApiKeys.LIST_OFFSETS, time < -2 ? (int) (4 - time) : 1, Short.MAX_VALUE);
        Call call = offsetAt(version, dice.mostly(topic, "unknown"), partition, time);
        call.body().setAll(Call.object("isolationLevel: ?, liveRecords: ?", dice.below(2), live));
        call.body().set("lastStableOffset", lastStableOffset(partition));
        run.call(
                call,
                answer -> {
                    ObjectNode found = (ObjectNode) answer.findParent("timestamp");
                    if (ownTimes) {
                        found.set("logAppendTimeMs", found.remove("timestamp"));
                    }
                });
    }

    static Call end(String topic, int partition) {
        return offsetAt(7, topic, partition, -1);
    }

    private static Call offsetAt(int version, String topic, int partition, long time) {
        return Call.of(
                ApiKeys.LIST_OFFSETS,
                version,
                """
                replicaId: -1, isolationLevel: 0, timeoutMs: 120000, topics: [{name: ?,
                  partitions: [{partitionIndex: ?, currentLeaderEpoch: -1, timestamp: ?}]}]
                """,
                topic,
                partition,
                time);
    }

    private JsonNode lastStableOffset(int partition) {
        Call stable = end(topic, partition);
        stable.body().put("isolationLevel", 1);
        return run.call(stable).findPath("offset");
    }

    private void deleteRecords(int partition, int offset) {
        JsonNode answer =
                run.call(
                        ApiKeys.DELETE_RECORDS,
                        """
                        lastStableOffset: ?, timeoutMs: 120000,
                        topics: [{name: ?, partitions: [{partitionIndex: ?, offset: ?}]}]
                        """,
                        lastStableOffset(partition),
                        dice.mostly(topic, "unknown"),
                        partition,
                        offset);
        IntStream.range(0, answer.findPath("lowWatermark").asInt())
                .forEach(deleted -> live.remove(partition + "/" + deleted));
    }

    private void endOfEpoch(int partition) {
        int ahead = dice.mostly(0, 1000);
        Call call =
                Call.of(
                        ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                        run.version(ApiKeys.OFFSET_FOR_LEADER_EPOCH),
                        "replicaId: -1, topics: [{topic: ?, partitions: [{partition: ?, currentLeaderEpoch: -1}]}]",
                        topic,
                        partition);
        run.compare(
                call,
                side -> {
                    JsonNode partitions =
                            side.ask(TopicCalls.metadata(12, topic)).findPath("partitions");
                    for (JsonNode each : partitions) {
                        if (each.get("partitionIndex").asInt() == partition) {
                            call.body()
                                    .findParent("partition")
                                    .put("leaderEpoch", each.get("leaderEpoch").asInt() + ahead);
                        }
                    }
                    return side.ask(call);
                });
    }
}
