package io.hadron.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the curl examples of each HTTP guide, from top to bottom, on an empty node. */
@Tag("slow")
@Timeout(300)
class HttpGuidesTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\n(.*?)^```$");

    /**
     * Notes every call, since a pipe or a substitution hides its failure. An event stream ends by
     * curl's time limit: 28.
     */
    private static final String PRELUDE =
            """
            curl() {
              command curl -q --noproxy '*' --silent --show-error --fail-with-body "$@" && code=0 || code=$?
              case $code in 0 | 28) echo passed ;; *) echo "exit $code: $*" ;; esac >>calls
            }
            """;

    @TempDir private Path folder;

    static List<Path> guides() throws IOException {
        try (Stream<Path> pages = Files.list(Path.of("../../docs/guide"))) {
            return pages.filter(page -> page.getFileName().toString().startsWith("http"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("guides")
    void theExamplesWork(Path guide) throws Exception {
        String examples =
                BLOCK.matcher(Files.readString(guide))
                        .results()
                        .map(block -> block.group(1))
                        .filter(block -> block.contains("curl "))
                        .collect(Collectors.joining());
        assertThat(examples).doesNotContainPattern("https?://(?!localhost:7480/)");
        try (TestNode node = TestNode.start(Map.of())) {
            String output = run(PRELUDE + examples.replace("http://localhost:7480", node.base()));

            assertThat(Files.readAllLines(folder.resolve("calls")))
                    .as(output)
                    .containsOnly("passed");
            assertThat(output)
                    .doesNotContain("event: failure")
                    .doesNotContainPattern("\"result\":\"(?!OK)");
        }
    }

    private String run(String script) throws Exception {
        Files.writeString(folder.resolve("guide.sh"), script);
        Path output = folder.resolve("output");
        Process shell =
                new ProcessBuilder("sh", "-e", "guide.sh")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(shell.waitFor()).as(Files.readString(output)).isZero();
            return Files.readString(output);
        } finally {
            shell.destroy();
        }
    }
}
