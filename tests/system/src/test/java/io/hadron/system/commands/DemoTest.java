package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the demo on a small file. It kills a node in the middle, and no record may be lost. */
@Tag("e2e")
@Tag("slow")
class DemoTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void nothingIsLostAndTheTableIsRight(int nodes) throws IOException {
        String lines =
                IntStream.range(0, 600)
                        .mapToObj(i -> "{\"origin\":\"A" + i % 7 + "\",\"delay\":" + i % 11 + "}")
                        .collect(Collectors.joining("\n"));
        Path file = Files.writeString(folder.resolve("flights.ndjson"), lines);
        CliRun run =
                CliRun.offline()
                        .run(
                                "demo",
                                "--nodes",
                                String.valueOf(nodes),
                                "--input",
                                file.toString(),
                                "--rate",
                                "600",
                                "-o",
                                "json");
        assertThat(run.code()).as(run.err()).isZero();
        JsonNode result = run.json();
        assertThat(CliRun.fields(result))
                .containsExactly(
                        "in",
                        "out",
                        "lost",
                        "duplicates",
                        "verified",
                        "outageMs",
                        "restartMs",
                        "recordsPerSecond",
                        "publishMs",
                        "endToEndMs",
                        "airports",
                        "problems");
        assertThat(result.path("in").asInt()).isEqualTo(600);
        assertThat(result.path("out").asInt()).isEqualTo(600);
        assertThat(result.path("verified").asBoolean()).isTrue();
        assertThat(result.path("airports").path(0).path("flights").asInt()).isEqualTo(86);
        assertThat(run.err()).contains("kill -9");
    }
}
