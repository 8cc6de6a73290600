package io.hadron.system.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.server.fixture.InProcessNode;
import io.hadron.server.node.VirtualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the guides of the clients, and the programs in examples/http. */
class ClientGuidesTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(?:python|ts)\n(.*?)^```$");

    @TempDir private Path folder;

    @Test
    void thePackagesHaveTheVersionOfTheProject() throws IOException {
        String version =
                Files.readString(Client.ROOT.resolve("pom.xml")).split("</?version>", 3)[1];
        assertThat(Client.ROOT.resolve("integrations/python/pyproject.toml"))
                .content()
                .contains("\nversion = \"" + version.replace("-SNAPSHOT", ".dev0") + '"');
        assertThat(Client.ROOT.resolve("integrations/typescript/package.json"))
                .content()
                .contains("\"version\": \"" + version + '"');
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"PYTHON", "TYPESCRIPT"})
    void theGuideAndTheExamplesWork(Client client) throws IOException {
        try (var node = new InProcessNode()) {
            writeGuide(client, node.base());
            var variables = Map.of("HADRON_HTTP", node.base());
            try (Program publish = client.start(folder, variables, "publish")) {
                publish.awaitSuccess();
            }
            try (Program guide = client.start(folder, variables, "guide");
                    Program consume = client.start(folder, variables, "consume");
                    Program work = client.start(folder, variables, "work")) {
                guide.await("read", "c7", "mailed", "shipped", "300");
                guide.await(() -> guide.toString().split("mailed|shipped", -1).length > 6);
                consume.await("billed order 1", "billed order 2", "billed order 3");
                work.await("charged order 1", "charged order 2", "charged order 3");
                for (Program program :
                        List.of(guide.terminate(), consume.terminate(), work.terminate())) {
                    program.awaitSuccess();
                    assertThat(program.toString()).doesNotContain("has failed");
                }
            }
        }
    }

    @Tag("slow")
    @Test
    void theSubscriptionOfTheRecipesPassesItsTests(@TempDir Path data) throws IOException {
        Path home = Client.PYTHON.home();
        List<String> documents = blocks("recipes", "yaml");
        Files.writeString(
                folder.resolve("subscription.yaml"), documents.get(0) + "---\n" + documents.get(1));
        Files.writeString(
                folder.resolve("subscription.py"), blocks("recipes", "python").getFirst());
        Files.writeString(
                folder.resolve("test_subscription.py"), blocks("testing", "python").getFirst());
        VirtualTime.useIn(data);
        try (var node = new InProcessNode(data);
                var tests =
                        new Program(
                                folder,
                                Map.of(
                                        "HADRON_HTTP",
                                        node.base(),
                                        "PYTHONPATH",
                                        home.resolve("packages").toString()),
                                List.of("python3", "-m", "unittest"))) {
            tests.awaitSuccess();
            assertThat(tests.toString()).contains("Ran 2 tests");
        }
    }

    private static List<String> blocks(String guide, String language) throws IOException {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
                .matcher(Files.readString(Client.ROOT.resolve("docs/guide/" + guide + ".md")))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    private static void writeGuide(Client client, String url) throws IOException {
        String page =
                Files.readString(Client.ROOT.resolve("docs/guide/" + client.language + ".md"));
        String code =
                BLOCK.matcher(page)
                        .results()
                        .map(block -> block.group(1))
                        .collect(Collectors.joining())
                        .replace("http://localhost:7480", url);
        Files.writeString(
                client.home().resolve(client == Client.PYTHON ? "guide.py" : "guide.mts"), code);
        if (client == Client.TYPESCRIPT) {
            // This also checks the package's declarations, without the types of Node.js.
            Path compiler = Client.ROOT.resolve("integrations/typescript/node_modules/.bin/tsc");
            assumeTrue(Files.exists(compiler), "needs npm ci --prefix integrations/typescript");
            try (var tsc =
                    new Program(
                            client.home(),
                            Map.of(),
                            List.of(
                                    compiler.toString(),
                                    "--strict",
                                    "--skipDefaultLibCheck",
                                    "--module",
                                    "nodenext",
                                    "guide.mts"))) {
                tsc.awaitSuccess();
            }
        }
    }
}
