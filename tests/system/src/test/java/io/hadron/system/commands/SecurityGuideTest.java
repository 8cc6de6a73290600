package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.launch.Jvm;
import io.hadron.launch.LocalPorts;
import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.fixture.InProcessNode;
import io.hadron.server.node.HadronNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/guide/security.md: saves its files, and runs its commands in their order. Nodes and
 * most commands run in this process, on a free port. A comment may state the expected result.
 */
@Tag("e2e")
@Tag("slow")
class SecurityGuideTest {
    private static final Pattern PART = Pattern.compile("(?s)`{3}(\\w*)\n(.*?)`{3}");

    private final int port = LocalPorts.free();
    @TempDir private Path home;
    private @Nullable HadronNode node;

    @Test
    void everyCommandDoesWhatThePageSays() throws Exception {
        String page =
                Files.readString(Path.of("../../docs/guide/security.md"))
                        .replace("~/", home + "/")
                        .replace(":7400", ":" + port);
        for (MatchResult part : PART.matcher(page).results().toList()) {
            List<String> lines = part.group(2).lines().toList();
            if (part.group(1).equals("yaml")) {
                Path file = Path.of(lines.getFirst().substring("# ".length()));
                Files.createDirectories(file.getParent());
                Files.write(file, lines);
            } else {
                for (String line : lines) {
                    run(line);
                }
            }
        }
        assertThat(shell().run("peek", "orders", "--values", "--timeout", "1m").out().lines())
                .containsExactly("first", "second", "third", "fourth");
    }

    private void run(String line) throws Exception {
        String[] parts = line.split(" +# ", 2);
        String[] words = parts[0].split(" ");
        if (line.equals("kill $!; wait $!")) {
            stopNode();
        } else if (line.matches("hadron server start --(config|data) \\S+ &")) {
            startNode(words[3], words[4]);
        } else if (line.startsWith("hadron server ")) {
            NodeProcess command =
                    NodeCommand.java(Jvm.frugalFlags(), Jvm.ownClasses())
                            .clearSettings()
                            .arguments(Arrays.copyOfRange(words, 2, words.length))
                            .start("command");
            assertThat(command.awaitExit(Duration.ofMinutes(2))).as(command.log()).isZero();
        } else if (line.startsWith("hadron ")) {
            String patient = line.contains("--timeout") ? parts[0] : parts[0] + " --timeout 1m";
            CliRun run = shell().run(patient.substring("hadron ".length()).split(" "));
            String[] result = parts.length == 1 ? new String[] {""} : parts[1].split(": ", 2);
            assertThat(run.code())
                    .as("%s: %s%s", line, run.out(), run.err())
                    .isEqualTo(result[0].equals("fails") ? 1 : 0);
            if (result.length == 2) {
                assertThat(run.out() + run.err()).contains(result[1]);
            }
        } else {
            runProcess(List.of("sh", "-c", line));
        }
    }

    private CliRun.Setup shell() {
        CliRun.Setup shell =
                new CliRun.Setup()
                        .variable("XDG_CONFIG_HOME", home.toString())
                        .input("a password of this test\n");
        // Before the first context, the variable stands in for the default port.
        return Files.exists(home.resolve("hadron/contexts.json"))
                ? shell
                : shell.variable("HADRON_URL", "hadron://localhost:" + port);
    }

    private static void runProcess(List<String> command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private void startNode(String option, String path) throws Exception {
        Map<String, String> settings =
                new HashMap<>(
                        Map.of(
                                "HADRON_LISTEN_PORT",
                                "" + port,
                                "HADRON_ADMIN_PORT",
                                "0",
                                "HADRON_PEER_PORT",
                                "0",
                                "HADRON_CONTROLLER_PORT",
                                "0"));
        if (option.equals("--data")) {
            settings.put("HADRON_NODE_DATA", path);
        }
        node =
                InProcessNode.startFrom(
                        option.equals("--data")
                                ? ConfigLoader.fromEnvironment(settings)
                                : ConfigLoader.load(Path.of(path), settings));
    }

    @AfterEach
    void stopNode() {
        if (node != null) {
            node.close();
            node = null;
        }
    }
}
