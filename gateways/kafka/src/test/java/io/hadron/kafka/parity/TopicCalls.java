package io.hadron.kafka.parity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Creates, changes, describes and deletes topics without records, whose configs may be anything.
 */
final class TopicCalls {
    static final String UNKNOWN_ID = new Uuid(7, 7).toString();

    /** A config's name, and then values for it. */
    private static final List<String[]> CONFIGS =
            """
            cleanup.policy delete compact compact compact,delete delete,compact shred
            retention.ms -1 0 1 86400000 9223372036854775807 -2 soon
            retention.bytes -1 0 1024 10000000000
            max.message.bytes 0 1000 1048588 10485760 2147483647 -1
            min.compaction.lag.ms 0 1000 86400000
            max.compaction.lag.ms 1 60000 9223372036854775807 0
            delete.retention.ms 0 100 86400000
            message.timestamp.type CreateTime LogAppendTime Never
            message.timestamp.before.max.ms 0 60000 9223372036854775807
            message.timestamp.after.max.ms 0 60000 9223372036854775807
            min.insync.replicas 1 2 0
            compression.type producer gzip uncompressed zip
            segment.bytes 1048576 1073741824 5
            segment.ms 1 600000
            flush.ms 12345
            min.cleanable.dirty.ratio 0.01 0.50 1 2
            unclean.leader.election.enable true FALSE maybe
            leader.replication.throttled.replicas * 0:1
            no.such.config 1
            """
                    .lines()
                    .map(line -> line.split(" "))
                    .toList();

    private final Sequence run;
    private final Dice dice;
    private final List<String> names;
    private final Map<String, String> ids = new HashMap<>();

    TopicCalls(Sequence run) {
        this.run = run;
        dice = run.dice;
        names = List.of(run.name("a"), run.name("B.c"));
    }

    void step() {
        String topic = dice.mostly(dice.among(names), "", "..", "a b", run.name("x".repeat(250)));
        if (!ids.containsKey(topic) && !dice.oneIn(3)) {
            create(topic);
            return;
        }
        dice.<Consumer<String>>pick(
                        this::create,
                        this::delete,
                        this::grow,
                        this::describe,
                        this::describeInPages,
                        this::replaceConfigs,
                        this::editConfigs,
                        this::editConfigs,
                        this::describeConfigs,
                        new ToolCalls(run)::step,
                        new ToolCalls(run)::step,
                        new ToolCalls(run)::step)
                .accept(topic);
    }

    /** A request has at most one fault, since the order of a broker's checks is its own affair. */
    private void create(String topic) {
        ObjectNode asked =
                Call.object(
                        "name: ?, numPartitions: ?, replicationFactor: ?, assignments: [], configs: []",
                        topic,
                        dice.pick(-1, 1, 3),
                        dice.pick(-1, 1));
        if (names.contains(topic) && !ids.containsKey(topic)) {
            asked.setAll(
                    switch (dice.below(8)) {
                        case 0 -> Call.object("numPartitions: ?", dice.pick(0, -2));
                        case 1 -> Call.object("replicationFactor: ?", dice.pick(0, 2, 5));
                        case 2 -> placed(-1, 1, brokers(dice));
                        case 3 ->
                                dice.oneIn(2)
                                        ? placed(2, 1, List.of(1))
                                        : placed(-1, 5, List.of(1));
                        default -> Call.object("configs: ?", configs(false));
                    });
        }
        run.change(
                ApiKeys.CREATE_TOPICS,
                "topics: ?, timeoutMs: 120000, validateOnly: ?",
                onceOrTwice(topic, asked),
                dice.oneIn(8));
        learnId(topic);
    }

    private static ObjectNode placed(int partitions, int secondIndex, List<Integer> brokers) {
        return Call.object(
                """
                numPartitions: ?, replicationFactor: -1, assignments: [
                  {partitionIndex: 0, brokerIds: [1]}, {partitionIndex: ?, brokerIds: ?}]
                """,
                partitions,
                secondIndex,
                brokers);
    }

    static List<Integer> brokers(Dice dice) {
        return dice.oneIn(2) ? List.of(1) : dice.pick(List.of(), List.of(1, 1), List.of(9));
    }

    private <T> List<T> onceOrTwice(String topic, T element) {
        return names.contains(topic) && dice.oneIn(25)
                ? List.of(element, element)
                : List.of(element);
    }

    private void learnId(String topic) {
        JsonNode answer = run.call(metadata(12, topic));
        ids.compute(
                topic,
                (_, _) -> Call.succeeded(answer) ? answer.findPath("topicId").asText() : null);
    }

    static Call metadata(int version, String topic) {
        return Call.of(
                ApiKeys.METADATA,
                version,
                """
                topics: [{name: ?, topicId: ?}], allowAutoTopicCreation: true,
                includeClusterAuthorizedOperations: false, includeTopicAuthorizedOperations: false
                """,
                topic,
                Uuid.ZERO_UUID.toString());
    }

    private void delete(String topic) {
        run.change(
                ApiKeys.DELETE_TOPICS,
                "topics: ?, topicNames: ?, timeoutMs: 120000",
                onceOrTwice(topic, byNameOrId(topic)),
                onceOrTwice(topic, topic));
        learnId(topic);
    }

    private ObjectNode byNameOrId(String topic) {
        return dice.oneIn(2)
                ? Call.object("name: ?, topicId: ?", topic, Uuid.ZERO_UUID.toString())
                : Call.object("name: null, topicId: ?", ids.getOrDefault(topic, UNKNOWN_ID));
    }

    private void grow(String topic) {
        var places = dice.oneIn(3) ? List.of(Call.object("brokerIds: ?", brokers(dice))) : null;
        ObjectNode asked =
                Call.object("name: ?, count: ?, assignments: ?", topic, dice.below(6), places);
        run.change(
                ApiKeys.CREATE_PARTITIONS,
                "topics: ?, timeoutMs: 120000, validateOnly: ?",
                onceOrTwice(topic, asked),
                dice.oneIn(8));
        learnId(topic);
    }

    private void describe(String topic) {
        Call call = metadata(run.version(ApiKeys.METADATA), topic);
        call.body()
                .put("includeClusterAuthorizedOperations", dice.oneIn(2))
                .put("includeTopicAuthorizedOperations", dice.oneIn(2));
        if (dice.oneIn(6)) {
            call.body().putArray("topics");
        } else if (call.version() > 0 && dice.oneIn(4)) {
            call.body().putNull("topics");
        } else if (call.version() >= 12) {
            call.body().putArray("topics").add(byNameOrId(topic));
        }
        run.call(call, run.own("topics", "name"));
    }

    private void describeInPages(String topic) {
        if (topic.isEmpty()) {
            return; // Kafka itself fails on this name
        }
        JsonNode cursor = null;
        do {
            cursor =
                    run.call(
                                    ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                                    "topics: [{name: ?}, {name: ?}], responsePartitionLimit: ?, cursor: ?",
                                    topic,
                                    run.name("a"),
                                    dice.pick(1, 2, 2000),
                                    cursor)
                            .path("nextCursor");
        } while (cursor.isObject());
    }

    private void replaceConfigs(String topic) {
        alter(ApiKeys.ALTER_CONFIGS, topic, configs(false));
    }

    private void editConfigs(String topic) {
        alter(ApiKeys.INCREMENTAL_ALTER_CONFIGS, topic, configs(true));
    }

    private void alter(ApiKeys key, String topic, List<ObjectNode> configs) {
        run.change(
                key,
                "resources: [{resourceType: 2, resourceName: ?, configs: ?}], validateOnly: ?",
                topic,
                ids.containsKey(topic) ? configs : List.of(),
                dice.oneIn(8));
        describeConfigs(topic);
    }

    private List<ObjectNode> configs(boolean edits) {
        Map<String, ObjectNode> configs = new TreeMap<>();
        for (int left = dice.below(4); left > 0; left--) {
            String[] row = dice.oneIn(8) ? CONFIGS.getFirst() : dice.among(CONFIGS);
            String value = row[1 + dice.below(row.length - 1)];
            int operation =
                    row[0].equals("cleanup.policy")
                            ? dice.below(4)
                            : dice.mostly(dice.pick(0, 0, 1), 2, 3);
            configs.put(
                    row[0],
                    Call.object(
                            "name: ?, value: ?, configOperation: ?",
                            row[0],
                            value,
                            edits ? operation : 0));
        }
        return dice.oneIn(25)
                ? List.of(Call.object("name: 'retention.ms', value: null, configOperation: 0"))
                : List.copyOf(configs.values());
    }

    private void describeConfigs(String topic) {
        run.call(
                ApiKeys.DESCRIBE_CONFIGS,
                """
                resources: [{resourceType: 2, resourceName: ?, configurationKeys: ?}],
                includeSynonyms: ?, includeDocumentation: ?
                """,
                topic,
                dice.mostly(null, List.of(), List.of(dice.among(CONFIGS)[0])),
                dice.oneIn(4),
                dice.oneIn(20));
    }
}
