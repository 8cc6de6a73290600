package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.cli.CliRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the script of {@code examples/orders} on the events of its README. */
@Tag("e2e")
@Timeout(180)
class OrdersExampleTest {
    private static final Path EXAMPLE = Path.of("../../examples/orders");

    private final TestNode node = TestNode.shared();
    private final String namespace = node.namespace();

    @Test
    void twoOrdersAreShippedAndOneIsRefunded() throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "command -v python3").start().waitFor() == 0,
                "needs Python");
        node.apply(Files.readString(EXAMPLE.resolve("fulfil.yaml")).replace("shop", namespace));
        for (String line : Files.readAllLines(EXAMPLE.resolve("README.md"))) {
            if (line.startsWith("./hadron pub ")) {
                run(line.replaceAll("^./hadron |shop/|'", ""));
            }
        }
        for (String tasks :
                List.of(
                        "fraud --count 3",
                        "charge --count 3",
                        "pick --count 4",
                        "ship --count 3",
                        "refund --count 1")) {
            run("pipeline work fulfil " + tasks + " --lines --exec " + EXAMPLE.resolve("stage.py"));
        }

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> {
                    assertThat(values("shipments"))
                            .containsExactlyInAnyOrder("tea, cup to Oslo", "piano to Rome");
                    assertThat(values("refunds")).containsExactly("25 EUR");
                });
    }

    private Stream<String> values(String stream) {
        return run("peek " + stream + " --values").out().lines();
    }

    private CliRun run(String command) {
        CliRun run = node.run((command + " -n " + namespace).split(" "));
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }
}
