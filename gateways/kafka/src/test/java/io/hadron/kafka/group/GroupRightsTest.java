package io.hadron.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.KafkaGroupInfo;
import io.hadron.control.session.Failures;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.proto.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.junit.jupiter.api.Test;

class GroupRightsTest {
    private final TestCluster cluster = TestCluster.secured();
    private final String readable = cluster.newTopic(1);
    private final String hidden = cluster.newTopic(1);
    private final RawGroup asAdmin = new RawGroup(cluster);
    private final RawGroup own = new RawGroup(cluster, asAdmin.id(), memberToken());

    private String memberToken() {
        String role = TestCluster.unique("member");
        cluster.apply(
                "{kind: Role, metadata: {name: %s}, spec: {allow: [{namespace: default, consume: [%s], groups: [%s]}]}}"
                        .formatted(role, readable, asAdmin.id()));
        return cluster.token(role, role);
    }

    @Test
    void aSuspendedNodeGivesAnErrorThatAdminClientsRetry() {
        try (RawClient client = cluster.raw(1, own.token())) {
            cluster.host(1).api().suspend(Failures.of(ErrorCode.NOT_READY, "cut off"));
            for (ApiMessage request :
                    List.of(
                            new FindCoordinatorRequestData().setKey(own.id()),
                            new ShareGroupDescribeRequestData().setGroupIds(List.of(own.id())),
                            new ShareGroupHeartbeatRequestData().setGroupId(own.id()))) {
                client.send(request, 1);
                assertThat(client.receive().errorCounts())
                        .as("%s", request)
                        .containsOnlyKeys(Errors.COORDINATOR_NOT_AVAILABLE);
            }
        } finally {
            cluster.host(1).api().suspend(null);
        }
    }

    @Test
    void everyRequestOnAForeignGroupIsRefused() {
        String id = "other.." + own.id();
        new RawGroup(cluster, id, cluster.adminToken()).commit(readable, 0, 0);
        RawGroup foreign = new RawGroup(cluster, id, own.token());
        Map<ApiMessage, Integer> requests = new HashMap<>();
        requests.put(new FindCoordinatorRequestData().setKey(id), 3);
        requests.put(new JoinGroupRequestData().setGroupId(id), 5);
        requests.put(new SyncGroupRequestData().setGroupId(id), 3);
        requests.put(new HeartbeatRequestData().setGroupId(id), 3);
        requests.put(new LeaveGroupRequestData().setGroupId(id), 1);
        requests.put(new ConsumerGroupHeartbeatRequestData().setGroupId(id), 1);
        requests.put(new ConsumerGroupDescribeRequestData().setGroupIds(List.of(id)), 1);
        requests.put(new DescribeGroupsRequestData().setGroups(List.of(id)), 5);
        requests.put(foreign.commitOf(readable, 0, 1), 9);
        requests.put(foreign.fetchOfAll(), 7);
        requests.put(new DeleteGroupsRequestData().setGroupsNames(List.of(id, own.id())), 2);
        requests.put(new OffsetDeleteRequestData().setGroupId(own.id()), 0);
        requests.forEach((request, version) ->
                assertThat(foreign.errors(request, version))
                        .as("%s", request)
                        .containsOnly(Errors.GROUP_AUTHORIZATION_FAILED));
        assertThat(own.errors(new FindCoordinatorRequestData().setKey(id).setKeyType((byte) 1), 3))
                .containsOnly(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);

        own.commit(readable, 0, 0);
        ListGroupsResponse listed = own.call(new ListGroupsRequestData(), 5);
        assertThat(listed.data().groups())
                .extracting(ListedGroup::groupId)
                .containsExactly(own.id());
    }

    @Test
    void offsetsOfHiddenTopicsStayHidden() {
        new RawGroup(cluster).commit(readable, 0, 0);
        asAdmin.commit(hidden, 0, 0);
        own.commit(readable, 0, 0);
        assertThat(own.errors(own.commitOf(hidden, 0, 1), 9))
                .containsOnly(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(own.errors(own.fetchOf(hidden), 7)).contains(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(own.offsets()).containsOnlyKeys(readable + "/0");
        try (HadronClient client =
                HadronClient.builder(cluster.url()).token(own.token()).connect()) {
            var listing =
                    RawGroup.repeat(
                            () -> client.admin().kafkaGroups().list(""),
                            it -> it.problems().isEmpty());
            assertThat(listing.groups())
                    .flatExtracting(KafkaGroupInfo::positions)
                    .extracting(KafkaGroupInfo.Position::stream)
                    .containsExactly("default/" + readable);
        }
    }

    @Test
    void patternMatchesOnlyReadableTopics() {
        try (var member = own.consumer("consumer")) {
            member.subscribe(new SubscriptionPattern(".*"));
            TestCluster.until(() -> !RawGroup.assigned(member).isEmpty());
            assertThat(cluster.hadron().admin().kafkaGroups().describe(own.id()).positions())
                    .extracting(KafkaGroupInfo.Position::stream)
                    .containsExactly("default/" + readable);
        }
    }
}
