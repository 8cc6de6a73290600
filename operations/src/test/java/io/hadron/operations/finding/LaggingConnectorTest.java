package io.hadron.operations.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.operations.Json;
import io.hadron.operations.connector.ConnectorRow;
import io.hadron.operations.connector.ConnectorState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LaggingConnectorTest {
    private static List<Finding> findings(String state, long lagMs) {
        List<Finding> found = new ArrayList<>();
        WorkFindings.add(
                found,
                new ConnectorRow(
                        "shop",
                        "c",
                        ConnectorState.valueOf(state),
                        List.of(),
                        0,
                        7,
                        0,
                        null,
                        0,
                        null,
                        null,
                        lagMs,
                        List.of(),
                        null,
                        0,
                        null,
                        Map.of(),
                        "kafka",
                        null,
                        null,
                        null,
                        "out",
                        null,
                        null,
                        null,
                        null));
        return found;
    }

    @Test
    void fiveMinutesAreAFindingUnlessTheConnectorIsPaused() {
        assertThat(findings("RUNNING", 299_999)).isEmpty();
        assertThat(findings("PAUSED", 300_000)).isEmpty();
        assertThat(Json.compact(findings("RUNNING", 300_000).getFirst()))
                .contains("lagging-connector", "5m", "start more workers");
    }
}
