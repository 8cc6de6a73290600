package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.cli.demo.ShopScene;
import io.hadron.operations.Json;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(300)
@Tag("campaign")
class KeptShopTest {
    @Test
    void aVisitorMendsAllThatDoctorFindsAndTheShopStopsCleanly() throws Exception {
        try (CliProcess demo = new CliProcess("", "demo", "pipeline", "--keep", "-o", "ndjson")) {
            JsonNode node = Json.parse(demo.line());
            try {
                assertThat(node.path("console").asText()).endsWith("/console/");
                mend(node.path("url").asText());
                freeze(node);
            } finally {
                demo.interrupt();
                assertThat(demo.exitCode()).isZero();
            }
            assertThat(ProcessHandle.of(node.path("pid").asLong())).isEmpty();
        }
    }

    /** Leaves the shop in the middle of a publish. */
    private static void freeze(JsonNode node) throws Exception {
        new ProcessBuilder("kill", "-STOP", node.path("pid").asText()).start().waitFor();
        CliRun run = CliRun.at(node.path("url").asText()).run("stream", "list", "--timeout", "1s");
        assertThat(run.code()).as(run.err()).isEqualTo(5);
    }

    private static void mend(String url) {
        var cli = CliRun.at(url);
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(
                        () -> assertThat(doctor(url)).contains("parked-stage", "dead-letters"));
        String letter =
                cli.run("dlq", "show", "shop/invoicing").lines().getLast().path("letter").asText();
        assertThat(
                        cli.run("dlq", "redrive", "shop/invoicing", "--letter", letter)
                                .json()
                                .path("redriven")
                                .asInt())
                .isOne();
        cli.run("dlq", "redrive", "shop/invoicing");
        cli.run("pipeline", "retry", "shop/fulfil", "--parked");
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> {
                    assertThat(
                                    cli.run(
                                                    "pipeline",
                                                    "instances",
                                                    "shop/fulfil",
                                                    "--key",
                                                    ShopScene.PARKED_ORDER)
                                            .out())
                            .contains("DONE");
                    assertThat(doctor(url))
                            .doesNotContain("parked-stage", "dead-letters", "cannot-check");
                });
    }

    private static List<String> doctor(String url) {
        CliRun run = CliRun.at(url).run("doctor");
        assertThat(run.code()).as(run.out()).isZero();
        return run.json().findValuesAsText("check");
    }
}
