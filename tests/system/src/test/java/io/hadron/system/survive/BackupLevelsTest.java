package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.fixtures.node.RealNode;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups across the upgrade to the level that has format 2. */
@Tag("e2e")
@Tag("slow")
@Timeout(600)
class BackupLevelsTest {
    private static final String DOCUMENTS =
            """
            {kind: Stream, metadata: {name: in}}
            ---
            {kind: Pipeline, metadata: {name: p}, spec: {input: in, stages: [{name: a}]}}
            """;
    private static final String STORED = "../../operations/src/test/resources/backup-format-2";

    @TempDir Path folder;

    private static String say(RealNode node, int code, String... words) {
        CliRun run =
                CliRun.at(node.url())
                        .input(DOCUMENTS)
                        .run(
                                Stream.concat(
                                                Stream.of(words),
                                                Stream.of("-o", "table", "--timeout", "1m"))
                                        .toArray(String[]::new));
        assertThat(run.code()).as(run.err()).isEqualTo(code);
        return run.out() + run.err();
    }

    @Test
    void aFolderOfFormatOneGoesOnInFormatTwo() throws Exception {
        String backup = folder.resolve("backup").toString();
        try (RealCluster cluster = new RealCluster(folder)) {
            RealNode node = cluster.add().jvm("-Dhadron.dev.level=13").start();
            assertThat(say(node, 1, "backup", "restore", STORED))
                    .contains("0000000002.manifest.json", "level 14", "hadron cluster upgrade");
            assertThat(say(node, 0, "get", "namespaces")).doesNotContain("shop");

            say(node, 0, "apply", "-f", "-");
            say(node, 0, "pub", "in", "order");
            assertThat(say(node, 1, "backup", "run", backup, "--with-access")).contains("level 14");
            assertThat(say(node, 0, "backup", "run", backup))
                    .contains("It lacks the state of the instances of Pipeline/default/p");

            say(node, 0, "cluster", "upgrade", "--yes");
            assertThat(say(node, 0, "backup", "run", backup))
                    .contains(": full")
                    .doesNotContain("lacks");
            say(node, 0, "backup", "verify", backup);
            JsonNode points =
                    CliRun.at(node.url()).run("backup", "list", backup, "-o", "json").json();
            assertThat(points.findValuesAsText("format")).containsExactly("1", "2");
            for (JsonNode point : points) {
                say(
                        node,
                        0,
                        "delete",
                        "Pipeline/default/p",
                        "Stream/default/in",
                        "--allow-data-loss");
                assertThat(
                                say(
                                                node,
                                                0,
                                                "backup",
                                                "restore",
                                                backup,
                                                "--at",
                                                point.path("time").asText())
                                        .contains("has no saved state"))
                        .isEqualTo(point.path("format").asInt() == 1);
                say(node, 0, "pipeline", "resume", "p");
                say(node, 0, "pipeline", "work", "p", "a", "--count", "1", "--exec", "true");
            }
        }
    }
}
