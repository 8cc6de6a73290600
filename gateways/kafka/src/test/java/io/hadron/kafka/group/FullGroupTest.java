package io.hadron.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("campaign")
class FullGroupTest {
    private static final int LIMIT = 10_000;

    @AutoClose
    private final TestCluster cluster = TestCluster.start(1, "kafka.initialRebalanceDelay=5m");

    private final RawGroup group = new RawGroup(cluster);

    @Test
    void aClassicGroupRefusesMembersBeyondItsLimit() {
        var join =
                new JoinGroupRequestData()
                        .setGroupId(group.id())
                        .setProtocolType("test")
                        .setSessionTimeoutMs(600_000)
                        .setRebalanceTimeoutMs(600_000);
        join.protocols().add(new JoinGroupRequestProtocol().setName("any"));
        // Version 5 is answered at once. Version 3 adds a member, which outlasts its connection.
        for (int sent = 0;
                sent < 2 * LIMIT && group.errors(join, 5).contains(Errors.MEMBER_ID_REQUIRED); ) {
            do {
                try (RawClient client = cluster.raw(1)) {
                    client.send(join, 3);
                }
            } while (++sent % 70 != 0);
        }
        assertThat(group.errors(join, 5)).containsOnly(Errors.GROUP_MAX_SIZE_REACHED);
        DescribeGroupsResponse described =
                group.call(new DescribeGroupsRequestData().setGroups(List.of(group.id())), 5);
        assertThat(described.data().groups().getFirst().members().size()).isEqualTo(LIMIT);
    }

    @Test
    void aConsumerGroupRefusesMembersBeyondItsLimit() {
        assertThat(group.offsets()).isEmpty();
        var join =
                new ConsumerGroupHeartbeatRequestData()
                        .setGroupId(group.id())
                        .setRebalanceTimeoutMs(600_000)
                        .setSubscribedTopicNames(List.of("none"))
                        .setTopicPartitions(List.of());
        try (RawClient client = cluster.raw(1)) {
            // Silent members expire after 45 s, so the group fills only above 223 joins a second.
            int joined = 0;
            ConsumerGroupHeartbeatResponseData answer;
            do {
                answer = client.call(join.setMemberId("m" + joined), 1);
            } while (answer.errorCode() == 0 && ++joined < 3 * LIMIT);
            assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
            assertThat(answer.errorMessage()).contains(LIMIT + " members");
            assertThat(joined).isGreaterThanOrEqualTo(LIMIT);
        }
    }
}
