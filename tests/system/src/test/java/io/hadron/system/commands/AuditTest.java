package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Has its own node, since the first use of the system streams changes it for good. */
@Tag("e2e")
@Tag("slow")
class AuditTest {
    @Test
    void theCommandsOfTheGuideShowTheTrail() throws Exception {
        try (InProcessNode node = new InProcessNode()) {
            CliRun.Setup cli = CliRun.at(node.url());
            assertThat(cli.run("pub", "orders", "one", "--create").code()).isZero();
            assertThat(cli.run("cluster", "audit").json()).isEmpty();
            assertThat(cli.run("get", "streams", "-n", "_hadron").json()).isEmpty();

            JsonNode row = cli.run("cluster", "audit", "--from", "1h").json().path(0);
            assertThat(CliRun.fields(row))
                    .startsWith("time", "version", "by", "action", "text", "reason")
                    .contains("caller", "address", "method", "objects", "result");
            assertThat(row.path("text").asText()).isEqualTo("APPLY Stream/default/orders");
            assertThat(cli.run("cluster", "audit").json()).containsExactly(row);
            assertThat(cli.run("cluster", "audit", "--from", "2999-01-01T00:00Z").json()).isEmpty();
            assertThat(cli.run("cluster", "audit", "--from", "7").code()).isEqualTo(2);
            assertThat(cli.run("peek", "_hadron/events").out()).contains("Stream/default/orders");
            assertThat(cli.run("peek", "_hadron/metrics").out()).contains("recordsIn");

            assertThat(cli.run("peek", "_hadron/event").err())
                    .contains("events, audit and metrics")
                    .doesNotContain("no namespace");
            assertThat(cli.run("pub", "_hadron/audit", "x").err()).contains("Only nodes write");

            String guide = Files.readString(Path.of("../../docs/guide/audit.md"));
            String documents = guide.replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");
            CliRun applied = CliRun.at(node.url()).input(documents).run("apply", "-f", "-");
            assertThat(applied.code()).as(applied.err()).isZero();
            assertThat(cli.run("sub", "_hadron/audit", "--group", "export", "--count", "1").out())
                    .contains("Stream/default/orders");
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> cli.run("cluster", "audit", "--all").out().contains("SUBSCRIBE"));
            CliRun newest = cli.run("cluster", "audit", "--from", "first", "--limit", "1");
            assertThat(newest.json()).singleElement().asString().contains("Role/auditor", "export");
            assertThat(newest.err()).contains("Older records are left out");
        }
    }
}
