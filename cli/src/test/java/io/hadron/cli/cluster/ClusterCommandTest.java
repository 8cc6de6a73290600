package io.hadron.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

class ClusterCommandTest {
    private static String status(String... kafkaAddresses) {
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        ArrayNode nodes = status.putArray("nodes");
        for (String address : kafkaAddresses) {
            nodes.addObject().put("id", nodes.size()).put("kafkaAddress", address);
        }
        return ClusterCommand.Status.text(status);
    }

    @Test
    void theKafkaLineNamesAddressesAndNodesWithoutListener() {
        assertThat(status("", "")).doesNotContain("kafka");
        assertThat(status("a:1", "b:2").lines()).contains("  kafka: a:1,b:2");
        assertThat(status("", "b:2", "").lines())
                .contains("  kafka: b:2; no listener on node 1, 3: set kafka.enabled there");
    }
}
