package io.hadron.kafka.topic;

import static io.hadron.kafka.fixture.TestCluster.unique;
import static io.hadron.kafka.fixture.TestCluster.until;
import static io.hadron.kafka.topic.AdminCalls.errorOf;
import static io.hadron.kafka.topic.AdminCalls.get;
import static io.hadron.kafka.topic.AdminCalls.group;
import static io.hadron.kafka.topic.AdminCalls.metadata;
import static io.hadron.kafka.topic.AdminCalls.topic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Message;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class TopicRightsTest {
    private final TestCluster node = TestCluster.secured();
    private final String name = unique("rights");

    @Test
    void aCallerSeesAndChangesOnlyItsTopicsAndIsAudited() {
        String read = node.newTopic(1);
        String hidden = node.newTopic(1);
        node.apply(
                "{kind: Role, metadata: {name: %s}, spec: {allow: [{namespace: default, manage: [%s], consume: [%s]}]}}"
                        .formatted(name, name, read));
        String token = node.token(name, name);
        try (Admin admin = Admin.create(node.clientConfig(token));
                RawClient client = node.raw(1, token);
                RawClient root = node.raw(1)) {
            AdminCalls calls = new AdminCalls(admin);
            assertThat(calls.create(name)).isEqualTo(Errors.NONE);
            assertThat(calls.names()).containsExactlyInAnyOrder(name, read);
            for (String other : List.of(read, hidden, "missing")) {
                assertThat(
                                List.of(
                                        calls.create(other),
                                        calls.delete(other),
                                        calls.grow(other, 1),
                                        calls.assign(other, 1, 1),
                                        calls.set(topic(other), "flush.ms", "1")))
                        .containsOnly(Errors.TOPIC_AUTHORIZATION_FAILED);
            }
            for (String other : List.of(hidden, "missing")) {
                assertThat(
                                List.of(
                                        Errors.forCode(metadata(client, other).errorCode()),
                                        calls.elect(other, 0),
                                        errorOf(
                                                admin.describeTopics(List.of(other))
                                                        .allTopicNames()),
                                        errorOf(
                                                admin.listPartitionReassignments(
                                                                Set.of(
                                                                        new TopicPartition(
                                                                                other, 0)))
                                                        .reassignments()),
                                        errorOf(
                                                admin.describeConfigs(List.of(topic(other)))
                                                        .all())))
                        .containsOnly(Errors.TOPIC_AUTHORIZATION_FAILED);
            }
            assertThat(
                            List.of(
                                    errorOf(admin.describeLogDirs(List.of(1)).allDescriptions()),
                                    errorOf(admin.describeMetadataQuorum().quorumInfo())))
                    .containsOnly(Errors.CLUSTER_AUTHORIZATION_FAILED);
            DescribeTopicPartitionsResponseData page =
                    client.call(new DescribeTopicPartitionsRequestData(), 0);
            assertThat(page.topics().stream().map(it -> it.name())).containsOnly(name, read);
            ElectLeadersResponseData elected =
                    client.call(new ElectLeadersRequestData().setTopicPartitions(null), 2);
            assertThat(elected.replicaElectionResults())
                    .map(it -> it.topic())
                    .containsOnly(name, read);
            Uuid id = metadata(root, hidden).topicId();
            assertThat(metadata(client, new MetadataRequestTopic().setTopicId(id)).name()).isNull();
            assertThatThrownBy(() ->
                            get(admin.deleteTopics(TopicCollection.ofTopicIds(List.of(id))).all()))
                    .hasCauseInstanceOf(TopicAuthorizationException.class)
                    .hasMessageNotContaining(hidden);
            assertThat(calls.set(group(name + "x"), "share.auto.offset.reset", "earliest"))
                    .isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
            assertThat(calls.set(group(name), "share.auto.offset.reset", "earliest"))
                    .isEqualTo(Errors.NONE);
            assertThat(Utils.from32BitField(metadata(client, read).topicAuthorizedOperations()))
                    .map(AclOperation::fromCode)
                    .containsOnly(
                            AclOperation.READ,
                            AclOperation.DESCRIBE,
                            AclOperation.DESCRIBE_CONFIGS);
            assertThat(calls.delete(name)).isEqualTo(Errors.NONE);
        }
        awaitAudit("APPLY", "Stream/default/" + name);
        awaitAudit("DELETE", "Stream/default/" + name);
        awaitAudit("GROUP_CONFIGURE", "earliest");
        awaitAudit("DELETE", "FORBIDDEN");
    }

    @Test
    void aDirectoryListsOnlyTheCallersTopics() {
        String read = node.newTopic(1);
        node.newTopic(1);
        node.apply(
                "{kind: Role, metadata: {name: %s}, spec: {cluster: view, allow: [{namespace: default, consume: [%s]}]}}"
                        .formatted(name, read));
        try (Admin admin = Admin.create(node.clientConfig(node.token(name, name)))) {
            AdminCalls calls = new AdminCalls(admin);
            assertThat(calls.directories(1).values().iterator().next().replicaInfos().keySet())
                    .map(TopicPartition::topic)
                    .hasSameElementsAs(calls.names());
        }
    }

    private void awaitAudit(String method, String detail) {
        try (var audit = node.hadron().reader("_hadron/audit").open()) {
            until(() -> {
                Message line;
                while ((line = audit.poll(Duration.ofMillis(50))) != null) {
                    if (Stream.of(method, detail, "token:" + name)
                            .allMatch(String.valueOf(line.valueText())::contains)) {
                        return true;
                    }
                }
                return false;
            });
        }
    }
}
