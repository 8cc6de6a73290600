package io.hadron.operations.cluster;

import static io.hadron.operations.LocalCall.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.admin.NodeMode;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.LocalCall;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class NodeOperationsTest {
    @AutoClose private final LocalCall call = LocalCall.start();

    @Test
    void modeAndPlaceShowInTheDescription() {
        NodeOperations.setMode(call, "1", NodeMode.CORDONED);
        NodeOperations.place(call, "1", "west", null);
        JsonNode node = Json.tree(NodeOperations.describe(call, "1", 1));
        assertThat(node.path("mode").asText()).isEqualTo("cordoned");
        assertThat(node.at("/properties/zone").asText()).isEqualTo("west");
        assertThat(node.at("/groups/leaders")).hasSize(1);
    }

    @Test
    void aRecoveryWithoutAcceptedLossOnlyShowsItsPartitions() {
        var report = new Recoveries(call, "1", Set.of(new Partition(ORDERS, 0))).foretell();
        assertThat(report.json().getFirst().state()).hasToString("refused");
        assertThat(report.shortfall()).isEqualTo(FailureKind.CONFLICT);
    }
}
