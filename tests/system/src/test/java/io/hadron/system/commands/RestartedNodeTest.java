package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.cli.demo.DemoNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each start of a node writes an internal entry to every partition. It takes an offset but is not a
 * record.
 */
@Tag("slow")
@Tag("campaign")
class RestartedNodeTest {
    private static final int STARTS = 3;

    @Test
    void theNewestRecordsAreShownAllTheSame(@TempDir Path folder) throws Exception {
        try (DemoNode node = DemoNode.start(folder.resolve("node"))) {
            CliRun made =
                    CliRun.at(node.url())
                            .input("{kind: Stream, metadata: {name: orders}}")
                            .run("apply", "-f", "-");
            assertThat(made.code()).as(made.err()).isZero();
            CliRun.at(node.url()).run("pub", "orders", "1", "2", "3", "4", "5");
            for (int i = 0; i < STARTS; i++) {
                node.kill();
                node.restart();
            }
            assertThat(values(node, 1)).containsExactly("5");
            assertThat(values(node, 5)).containsExactly("1", "2", "3", "4", "5");
            assertThat(values(node, 9)).hasSize(5);
        }
    }

    private static Iterable<String> values(DemoNode node, int last) {
        return CliRun.at(node.url())
                .run("peek", "orders", "--last", Integer.toString(last))
                .lines()
                .stream()
                .map(record -> record.path("value").asText())
                .toList();
    }
}
