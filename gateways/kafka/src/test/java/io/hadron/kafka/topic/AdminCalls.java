package io.hadron.kafka.topic;

import io.hadron.kafka.fixture.RawClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** Short forms of the calls of Kafka's admin client. */
public record AdminCalls(Admin admin) {
    public static Errors errorOf(KafkaFuture<?> call) {
        return call.toCompletionStage()
                .handle((_, failure) ->
                        failure == null ? Errors.NONE : Errors.forException(failure))
                .toCompletableFuture()
                .join();
    }

    public static <T> T get(KafkaFuture<T> call) {
        return call.toCompletionStage().toCompletableFuture().join();
    }

    public static ConfigResource topic(String name) {
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    public static ConfigResource group(String name) {
        return new ConfigResource(ConfigResource.Type.GROUP, name);
    }

    Errors create(String name) {
        return create(new NewTopic(name, Optional.empty(), Optional.empty()));
    }

    Errors create(NewTopic topic) {
        return errorOf(admin.createTopics(List.of(topic)).all());
    }

    Errors delete(String name) {
        return errorOf(admin.deleteTopics(List.of(name)).all());
    }

    Errors grow(String name, int partitions) {
        return errorOf(
                admin.createPartitions(Map.of(name, NewPartitions.increaseTo(partitions))).all());
    }

    /** Assigns the same brokers to the first partitions. Without brokers, it cancels. */
    Errors assign(String name, int partitions, Integer... brokers) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        for (int index = 0; index < partitions; index++) {
            moves.put(
                    new TopicPartition(name, index),
                    Optional.of(List.of(brokers))
                            .filter(ids -> !ids.isEmpty())
                            .map(NewPartitionReassignment::new));
        }
        return errorOf(admin.alterPartitionReassignments(moves).all());
    }

    Errors elect(String name, int partition) {
        var one = new TopicPartition(name, partition);
        return get(admin.electLeaders(ElectionType.PREFERRED, Set.of(one)).partitions())
                .values()
                .iterator()
                .next()
                .map(Errors::forException)
                .orElse(Errors.NONE);
    }

    List<TopicPartitionInfo> partitions(String name) {
        return get(admin.describeTopics(List.of(name)).allTopicNames())
                .values()
                .iterator()
                .next()
                .partitions();
    }

    Map<String, LogDirDescription> directories(int broker) {
        return get(admin.describeLogDirs(List.of(broker)).allDescriptions())
                .values()
                .iterator()
                .next();
    }

    public Errors set(ConfigResource resource, String name, String value) {
        return errorOf(admin.incrementalAlterConfigs(setting(resource, name, value)).all());
    }

    static Map<ConfigResource, Collection<AlterConfigOp>> setting(
            ConfigResource resource, String name, String value) {
        return Map.of(
                resource, List.of(new AlterConfigOp(new ConfigEntry(name, value), OpType.SET)));
    }

    public ConfigEntry config(ConfigResource resource, String name) {
        return get(admin.describeConfigs(
                                List.of(resource),
                                new DescribeConfigsOptions().includeSynonyms(true))
                        .all())
                .values()
                .iterator()
                .next()
                .get(name);
    }

    Set<String> names() {
        return get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    }

    static MetadataResponseTopic metadata(RawClient client, String name) {
        return metadata(client, new MetadataRequestTopic().setName(name));
    }

    static MetadataResponseTopic metadata(RawClient client, MetadataRequestTopic topic) {
        MetadataResponseData answer =
                client.call(
                        new MetadataRequestData()
                                .setTopics(List.of(topic))
                                .setIncludeTopicAuthorizedOperations(true),
                        12);
        return answer.topics().iterator().next();
    }
}
