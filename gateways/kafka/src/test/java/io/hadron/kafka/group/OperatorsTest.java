package io.hadron.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronException;
import io.hadron.client.StartAt;
import io.hadron.client.admin.KafkaGroupAdmin;
import io.hadron.client.admin.KafkaGroupAdmin.Move;
import io.hadron.client.admin.KafkaGroupInfo;
import io.hadron.kafka.fixture.TestCluster;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorsTest {
    private final TestCluster cluster = TestCluster.single();
    private final KafkaGroupAdmin admin = cluster.hadron().admin().kafkaGroups();
    private final RawGroup group = new RawGroup(cluster);
    private final String topic = cluster.newTopic(2);

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void groupMovesAndGoesOnlyWithoutMembers(String protocol) {
        group.publish(topic, 0, "a", "b");
        Move back = new Move(StartAt.first(), "", -1);
        try (var member = group.consumer(protocol, "client.id=till")) {
            member.subscribe(List.of(topic));
            RawGroup.take(member, 2);
            member.commitSync();
            group.publish(topic, 0, "c");
            KafkaGroupInfo shown =
                    RawGroup.repeat(() -> admin.describe(group.id()), it -> it.lag() == 1);
            assertThat(shown.protocol()).isEqualTo(protocol);
            assertThat(shown.positions())
                    .extracting("member.clientId")
                    .containsExactly("till", "till");
            TestCluster.until(() ->
                    cluster.metrics(1)
                            .contains(
                                    "hadron_group_lag_messages{group=\"kafka:"
                                            + group.id()
                                            + "\",namespace=\"default\",stream=\""
                                            + topic
                                            + "\"} 1.0"));
            assertThatThrownBy(() -> admin.seek(group.id(), back))
                    .hasMessageContaining("has members");
            assertThatThrownBy(() -> admin.delete(group.id())).hasMessageContaining("has members");
        }
        TestCluster.until(() -> admin.describe(group.id()).members().isEmpty());
        TestCluster.until(() -> admin.previewSeek(group.id(), back).lag() == 3);
        assertThat(group.offsets()).containsEntry(topic + "/0", 3L);
        admin.seek(group.id(), back);
        try (var member = group.consumer(protocol, "auto.offset.reset=none")) {
            member.subscribe(List.of(topic));
            assertThat(RawGroup.take(member, 3)).containsExactly("a", "b", "c");
        }
        TestCluster.until(() -> admin.describe(group.id()).members().isEmpty());
        admin.delete(group.id());
        assertThatThrownBy(() -> admin.describe(group.id()))
                .isInstanceOf(HadronException.NotFound.class);
    }

    @Test
    void seekMovesAllPartitionsOrNone() {
        String other = cluster.newTopic(1);
        group.publish(topic, 0, "a", "b");
        group.commit(topic, 0, 1);
        group.commit(other, 0, 0);
        StartAt second = StartAt.offset(2);
        assertThatThrownBy(() -> admin.seek(group.id(), new Move(second, "", 0)))
                .hasMessageContaining("reads 2 streams");
        assertThatThrownBy(() -> admin.seek(group.id(), new Move(second, topic, -1)))
                .hasMessageContaining("/1 has no offset 2");
        assertThatThrownBy(() -> admin.seek(group.id(), new Move(second, topic, 2)))
                .hasMessageContaining("no partition 2");
        assertThat(group.offsets()).containsEntry(topic + "/0", 1L);
        admin.seek(group.id(), new Move(second, topic, 0));
        assertThat(group.offsets()).isEqualTo(Map.of(topic + "/0", 2L, other + "/0", 0L));
    }

    @Test
    void longListComesInPagesAndNotAmongNativeGroups() throws Exception {
        List<String> ids =
                IntStream.range(0, 20).mapToObj(i -> "paged.." + i + "x".repeat(30_000)).toList();
        ids.forEach(id -> new RawGroup(cluster, id, "").commit(topic, 0, 0));
        var listing = RawGroup.repeat(() -> admin.list("paged"), it -> it.problems().isEmpty());
        assertThat(listing.groups())
                .extracting(KafkaGroupInfo::id)
                .containsExactlyInAnyOrderElementsOf(ids);
        assertThat(cluster.hadron().admin().groups(""))
                .noneMatch(each -> each.name().startsWith("kafka:"));
        cluster.admin().deleteConsumerGroups(ids).all().get();
    }
}
