package io.hadron.kafka.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.TestCluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

class EmptyConfigTest {
    private static final String POLICY = "cleanup.policy";

    private final TestCluster cluster = TestCluster.single();
    private final ConfigResource topic =
            new ConfigResource(ConfigResource.Type.TOPIC, cluster.newTopic(1));

    /** An empty policy keeps all records, whatever the retention time. */
    @Test
    void anEmptyValueIsSetAndDeletedLikeAnyOther() throws Exception {
        assertThat(policyAfter(OpType.SET)).isEmpty();
        assertThat(policyAfter(OpType.DELETE)).isEqualTo("delete");
    }

    private String policyAfter(OpType operation) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(POLICY, ""), operation);
        cluster.admin().incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();
        return cluster.admin()
                .describeConfigs(List.of(topic))
                .all()
                .get()
                .get(topic)
                .get(POLICY)
                .value();
    }
}
