package io.hadron.kafka.group;

import static io.hadron.kafka.topic.AdminCalls.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.TestCluster;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Consumer groups, share groups and native groups on one id or topic. */
class GroupKindsTest {
    private final TestCluster cluster = TestCluster.single();
    private final RawGroup group = new RawGroup(cluster);
    private final String topic = cluster.newTopic(1);

    @Test
    void anIdNamesAConsumerGroupOrAShareGroup() {
        group.commit(topic, 0, 0);
        assertThat(share()).containsOnly(Errors.GROUP_ID_NOT_FOUND);
        cluster.hadron().admin().kafkaGroups().delete(group.id());
        assertThat(share()).containsOnly(Errors.NONE);
        assertThat(group.errors(group.commitOf(topic, 0, 0), 9))
                .containsOnly(Errors.GROUP_ID_NOT_FOUND);
        var join = new ConsumerGroupHeartbeatRequestData().setGroupId(group.id());
        assertThat(group.errors(join, 1)).containsOnly(Errors.GROUP_ID_NOT_FOUND);
    }

    @Test
    void aTopicTakesItsShareGroupsAlong() {
        assertThat(share()).containsOnly(Errors.NONE);
        assertThat(deleteTopic()).isEqualTo(Errors.NONE);
        group.commit(cluster.newTopic(1), 0, 0);
    }

    @Test
    void aNativeGroupKeepsItsTopicAndLeavesTheIdFree() {
        cluster.apply(
                "{kind: Group, metadata: {name: %s}, spec: {stream: %s}}"
                        .formatted(group.id(), topic));
        assertThat(deleteTopic()).isEqualTo(Errors.POLICY_VIOLATION);
        group.commit(topic, 0, 0);
    }

    private Set<Errors> share() {
        return group.errors(
                new ShareGroupHeartbeatRequestData()
                        .setGroupId(group.id())
                        .setMemberId("member")
                        .setSubscribedTopicNames(List.of(topic)),
                1);
    }

    private Errors deleteTopic() {
        return errorOf(cluster.admin().deleteTopics(List.of(topic)).all());
    }
}
