package io.hadron.kafka.topic;

import static io.hadron.kafka.fixture.TestCluster.unique;
import static io.hadron.kafka.topic.AdminCalls.errorOf;
import static io.hadron.kafka.topic.AdminCalls.get;
import static io.hadron.kafka.topic.AdminCalls.group;
import static io.hadron.kafka.topic.AdminCalls.metadata;
import static io.hadron.kafka.topic.AdminCalls.topic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.admin.ChangeSet;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterConfigsRequest;
import org.apache.kafka.common.requests.AlterConfigsResponse;
import org.junit.jupiter.api.Test;

class TopicAdminTest {
    private final TestCluster node = TestCluster.single();
    private final Admin admin = node.admin();
    private final AdminCalls calls = new AdminCalls(admin);
    private final String name = unique("admin");

    @Test
    void aTopicThatIsMadeAgainRefusesItsOldId() {
        Uuid id = get(admin.createTopics(List.of(new NewTopic(name, 2, (short) 1))).topicId(name));
        var byId = TopicCollection.ofTopicIds(List.of(id));
        assertThat(get(admin.describeTopics(byId).allTopicIds()).values())
                .singleElement()
                .matches(it -> it.name().equals(name) && it.partitions().size() == 2);
        assertThat(calls.create(name)).isEqualTo(Errors.TOPIC_ALREADY_EXISTS);
        get(admin.deleteTopics(byId).all());
        assertThat(calls.delete(name)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(calls.create(name)).isEqualTo(Errors.NONE);
        assertThat(errorOf(admin.describeTopics(byId).allTopicIds()))
                .isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        assertThat(errorOf(admin.deleteTopics(byId).all())).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
    }

    @Test
    void eachTopicOfARequestHasItsOwnResult() {
        Map<NewTopic, Errors> topics =
                Map.of(
                        new NewTopic(name, 1, (short) 1),
                        Errors.NONE,
                        new NewTopic("a b", 1, (short) 1),
                        Errors.INVALID_TOPIC_EXCEPTION,
                        new NewTopic("x".repeat(250), 1, (short) 1),
                        Errors.INVALID_TOPIC_EXCEPTION,
                        new NewTopic("nowhere..a", 1, (short) 1),
                        Errors.POLICY_VIOLATION,
                        new NewTopic("__consumer_offsets", 1, (short) 1),
                        Errors.INVALID_REQUEST,
                        new NewTopic(name + "a", 0, (short) 1),
                        Errors.INVALID_PARTITIONS,
                        new NewTopic(name + "b", 1, (short) 2),
                        Errors.INVALID_REPLICATION_FACTOR,
                        new NewTopic(name + "c", Map.of(0, List.of(1, 1))),
                        Errors.INVALID_REPLICA_ASSIGNMENT,
                        new NewTopic(name + "d", 1, (short) 1)
                                .configs(Map.of("retention.ms", "x".repeat(32_767))),
                        Errors.INVALID_CONFIG);
        for (boolean dryRun : List.of(true, false)) {
            var result =
                    admin.createTopics(
                            topics.keySet(), new CreateTopicsOptions().validateOnly(dryRun));
            topics.forEach((topic, error) ->
                    assertThat(errorOf(result.numPartitions(topic.name())))
                            .as(topic.name())
                            .isEqualTo(error));
            assertThat(calls.names().contains(name)).isEqualTo(!dryRun);
        }
    }

    @Test
    void aQuotaAdmitsTheTopicsThatFit() {
        node.apply(
                "{kind: Namespace, metadata: {name: %s}, spec: {quota: {partitions: 1}}}"
                        .formatted(name));
        var result =
                admin.createTopics(
                        List.of(
                                new NewTopic(name + "..a", 1, (short) 1),
                                new NewTopic(name + "..b", 1, (short) 1)));
        assertThat(result.values().values())
                .map(AdminCalls::errorOf)
                .containsExactlyInAnyOrder(Errors.NONE, Errors.POLICY_VIOLATION);
    }

    @Test
    void theLongestNameWorksForNativeClientsToo() {
        String longest = ("__Debezium." + name + "x".repeat(249)).substring(0, 249);
        assertThat(calls.create(longest)).isEqualTo(Errors.NONE);
        try (var publisher = node.hadron().publisher(longest);
                var member = node.hadron().subscription(longest).group(name).createGroup().open()) {
            publisher.publish(Event.record("k", "v"));
            assertThat(member.poll(TestCluster.PATIENCE)).isNotNull();
        }
        assertThat(calls.delete(longest)).as("a group reads it").isEqualTo(Errors.POLICY_VIOLATION);
    }

    @Test
    void anInputDoesNotGrowWhileItsTriggersMayBeRepeated() {
        node.apply(
                """
                {kind: Stream, metadata: {name: %1$s}}
                ---
                {kind: Pipeline, metadata: {name: %1$s}, spec: {input: %1$s, stages: [{name: a}]}}
                """
                        .formatted(name));
        try (var publisher = node.hadron().publisher(name)) {
            publisher.publish(Event.ofType("go", "").key("k").id("1"));
        }

        assertThat(calls.grow(name, 2)).isEqualTo(Errors.POLICY_VIOLATION);
    }

    @Test
    void aWaitingInstanceGetsItsEventAfterItsInputHasGrown() {
        node.apply(
                """
                {kind: Stream, metadata: {name: %1$s}}
                ---
                kind: Pipeline
                metadata: {name: %1$s}
                spec: {input: %1$s, triggers: [go], dedupe: 0s, stages: [{name: w, await: {types: [ok]}}]}
                """
                        .formatted(name));
        try (var publisher = node.hadron().publisher(name)) {
            publisher.publish(Event.ofType("go", "").key("k"));
            assertThat(
                            errorOf(
                                    admin.createPartitions(
                                                    Map.of(name, NewPartitions.increaseTo(2)),
                                                    new CreatePartitionsOptions()
                                                            .validateOnly(true))
                                            .all()))
                    .isEqualTo(Errors.NONE);
            assertThat(calls.grow(name, 2)).isEqualTo(Errors.NONE);
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() ->
                            publisher
                                            .publish(Event.ofType("ok", "").key("k").partition(1))
                                            .partition()
                                    == 1);
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        node.hadron().admin().pipelines().describe(name).instances().done() == 1);
    }

    @Test
    void changesKeepTheOtherFieldsAndLabels() {
        node.apply(
                "{kind: Stream, metadata: {name: %s, labels: {team: red}}, spec: {maxRecordSize: 2MiB, retention: {time: 2d}}}"
                        .formatted(name));
        get(
                admin.createPartitions(
                                Map.of(name, NewPartitions.increaseTo(3)),
                                new CreatePartitionsOptions().validateOnly(true))
                        .all());
        get(
                admin.incrementalAlterConfigs(
                                AdminCalls.setting(topic(name), "retention.ms", "1"),
                                new AlterConfigsOptions().validateOnly(true))
                        .all());
        assertThat(calls.grow(name, 2)).isEqualTo(Errors.NONE);
        assertThat(calls.grow(name, 2)).isEqualTo(Errors.INVALID_PARTITIONS);
        assertThat(calls.set(topic(name), "cleanup.policy", "compact,delete"))
                .isEqualTo(Errors.NONE);
        assertThat(document()).contains("red", "partitions: 2", "2MiB", "2d", "compact: true");

        var request =
                new AlterConfigsRequest.Config(
                        List.of(new AlterConfigsRequest.ConfigEntry("flush.ms", "7")));
        try (RawClient client = node.raw(1)) {
            AlterConfigsResponse answer =
                    client.call(
                            new AlterConfigsRequest.Builder(Map.of(topic(name), request), false)
                                    .build());
            assertThat(answer.errorCounts()).containsOnlyKeys(Errors.NONE);
        }
        assertThat(document())
                .contains("red", "partitions: 2", "wasCompacted: true", "kafka/flush.ms")
                .doesNotContain("2d", "compact: true");
        assertThat(calls.config(topic(name), "flush.ms").source())
                .isEqualTo(ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
        assertThat(calls.config(topic(name), "retention.ms").isDefault()).isTrue();
        assertThat(calls.set(topic(name), "cleanup.policy", "compact")).isEqualTo(Errors.NONE);
        assertThat(calls.grow(name, 3)).isEqualTo(Errors.NONE);
        assertThat(document()).contains("wasCompacted: true").doesNotContain("dense");
    }

    private String document() {
        return node.hadron().admin().get("Stream", "default", name).getFirst().yaml();
    }

    @Test
    void aBranchKeepsItsStreams() {
        node.hadron()
                .admin()
                .apply(
                        ChangeSet.of("a.yaml", "{kind: Stream, metadata: {name: " + name + "}}")
                                .withBranch(name, 1));
        assertThat(
                        List.of(
                                calls.delete(name),
                                calls.grow(name, 2),
                                calls.set(topic(name), "retention.ms", "1")))
                .containsOnly(Errors.POLICY_VIOLATION);
    }

    @Test
    void aBrokerShowsTheDefaultsOfTopics() {
        var broker =
                new ConfigResource(
                        ConfigResource.Type.BROKER,
                        Integer.toString(get(admin.describeCluster().controller()).id()));
        assertThat(calls.config(broker, "default.replication.factor").value()).isEqualTo("1");
        assertThat(calls.config(broker, "message.max.bytes").value()).isEqualTo("1048588");
        assertThat(List.of("num.partitions", "log.retention.ms", "advertised.listeners"))
                .map(key -> calls.config(broker, key).type().name())
                .containsExactly("INT", "LONG", "LIST");
        assertThat(calls.set(broker, "num.partitions", "2")).isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void configsOfAGroupReachItsSpec() {
        String lock = "share.record.lock.duration.ms";
        assertThat(calls.set(group(name), lock, "2000000000")).isEqualTo(Errors.INVALID_CONFIG);
        assertThat(calls.set(group(name), "share.auto.offset.reset", "soon"))
                .isEqualTo(Errors.INVALID_CONFIG);
        node.apply(
                "{kind: Group, metadata: {name: %s}, spec: {stream: %s, maxInFlight: 7}}"
                        .formatted(name, node.newTopic(1)));
        assertThat(calls.set(group(name), lock, "45000")).isEqualTo(Errors.NONE);
        assertThat(node.hadron().admin().get("Group", "default", name).getFirst().yaml())
                .contains("ackTimeout: 45s", "maxInFlight: 7");
        assertThat(calls.config(group(name), lock).value()).isEqualTo("45000");
        assertThat(get(admin.listConfigResources().all())).contains(group(name));
    }

    @Test
    void everyVersionOfMetadataNamesLeadersAndHidesTheBrokersStreams() {
        calls.create(name);
        node.hadron().admin().metadata(List.of("_hadron/events"));
        assertThat(calls.names()).noneMatch(topic -> topic.contains("hadron"));
        var topics =
                Stream.of(name, name + "x", "a/b", "_hadron..events")
                        .map(it -> new MetadataRequestTopic().setName(it))
                        .toList();
        try (RawClient client = node.raw(1)) {
            for (int version = 0; version <= 12; version++) {
                MetadataResponseData answer =
                        client.call(new MetadataRequestData().setTopics(topics), version);
                assertThat(answer.brokers().find(1).port()).isEqualTo(node.node(1).kafkaPort());
                assertThat(answer.topics().find(name).partitions().getFirst().leaderId())
                        .isEqualTo(1);
                assertThat(answer.topics().stream().map(it -> Errors.forCode(it.errorCode())))
                        .containsExactly(
                                Errors.NONE,
                                Errors.UNKNOWN_TOPIC_OR_PARTITION,
                                Errors.INVALID_TOPIC_EXCEPTION,
                                Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
        }
    }

    @Test
    void aTopicThatIsNamedTwiceStays() {
        calls.create(name);
        try (RawClient client = node.raw(1)) {
            var twice =
                    List.of(
                            new DeleteTopicState().setName(name),
                            new DeleteTopicState().setTopicId(metadata(client, name).topicId()),
                            new DeleteTopicState());
            DeleteTopicsResponseData answer =
                    client.call(new DeleteTopicsRequestData().setTopics(twice), 6);
            assertThat(answer.responses().stream().map(it -> Errors.forCode(it.errorCode())))
                    .hasSize(3)
                    .containsOnly(Errors.INVALID_REQUEST);
        }
        assertThat(calls.names()).contains(name);
    }
}
