package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.server.fixture.InProcessNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MaintenanceTest {
    @Test
    void maintenanceHasAnEndAndIsAudited() {
        try (InProcessNode node = new InProcessNode()) {
            assertThat(CliRun.at(node.url()).run("cluster", "maintenance").code()).isEqualTo(2);
            assertThat(CliRun.at(node.url()).run("cluster", "maintenance", "--for", "31d").err())
                    .contains("within 30 days");

            JsonNode until =
                    CliRun.at(node.url())
                            .run("cluster", "maintenance", "--for", "2h", "--reason", "new switch")
                            .json()
                            .path("maintenanceUntil");

            JsonNode status = CliRun.at(node.url()).run("cluster", "status").json();
            assertThat(until.asText()).endsWith("Z");
            assertThat(status.path("maintenanceUntil")).isEqualTo(until);
            assertThat(status.path("healAfter").asText()).isEqualTo("30m");
            assertThat(CliRun.at(node.url()).run("cluster", "audit").out()).contains("new switch");
            assertThat(CliRun.at(node.url()).run("cluster", "maintenance", "--end").code())
                    .isZero();
            assertThat(
                            CliRun.at(node.url())
                                    .run("cluster", "status")
                                    .json()
                                    .path("maintenanceUntil")
                                    .asText())
                    .isEmpty();
        }
    }
}
