package io.hadron.operations.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.ClusterStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KafkaListenersTest {
    private static ClusterStatus.Node node(String id, int leaders, String kafkaAddress) {
        var details = new ClusterStatus.Details("", "", 0, 0, Map.of("kafkaAddress", kafkaAddress));
        return new ClusterStatus.Node(
                id, "", "", "up", "active", 0, leaders, leaders, 0, 0, 0, "", "", 0, details);
    }

    private static List<Finding> findings(ClusterStatus.Node... nodes) {
        var groups = new ClusterStatus.Groups(0, 0, 0, 0, List.of());
        return ClusterFindings.of(
                new ClusterStatus("", 1, true, "1", List.of(), groups, List.of(nodes)));
    }

    @Test
    void aNodeWithoutListenerIsNamedIfAnotherHasOne() {
        assertThat(findings(node("1", 1, ""), node("2", 1, ""))).isEmpty();
        assertThat(findings(node("1", 1, "a:9092"), node("2", 1, ""), node("3", 0, "")))
                .map(each -> each.kind() + " " + each.object() + " " + each.critical())
                .containsExactly("no-kafka-listener Node/2 true", "no-kafka-listener Node/3 false");
    }
}
