package io.hadron.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.HadronCli;
import io.hadron.launch.Jvm;
import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import io.hadron.launch.ReadyLine;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of docs/guide/kafka.md. */
@Tag("slow")
@Tag("campaign")
class GuideTest {
    @TempDir Path folder;

    private NodeProcess node;
    private ReadyLine ready;

    @Test
    void bothKindsOfClientReadEachOther() throws Exception {
        start();

        assertThat(shell(block("sh", "-G billing"))).endsWith(block("text", "alice").repeat(2));
        assertThat(shell("hadron group list")).contains("kafka:billing");
    }

    @Test
    void javaAndKcatLogInOverTls() throws Exception {
        start("--secure");
        Properties settings = new Properties();
        String text = block("properties", "bootstrap") + block("properties", "SASL_SSL");
        settings.load(new StringReader(shell("cat <<END\n" + text + "END")));

        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic("secured", 1, (short) 1))).all().get();
        }
        assertThat(shell(block("sh", "SASL_SSL"))).contains("topic \"secured\"");
    }

    @AfterEach
    void stop() {
        if (node != null) {
            node.kill();
        }
    }

    private void start(String... flags) throws IOException, InterruptedException {
        Client.need("kcat", "kcat", "-V");
        node =
                NodeCommand.java(Jvm.frugalFlags("-Xmx256m"), Jvm.ownClasses())
                        .dev(folder.resolve("data"), 0, 0)
                        .arguments("--kafka-port", "0")
                        .arguments(flags)
                        .clearSettings()
                        .start("guide");
        ready = node.awaitReady(Scene.PATIENCE);
    }

    /**
     * Returns the first code block of a language that contains a text, with this node's address.
     */
    private String block(String language, String text) throws IOException {
        return Pattern.compile("```" + language + "\n([^`]*)```")
                .matcher(Files.readString(Path.of("../../docs/guide/kafka.md")))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow()
                .replace("127.0.0.1:9092", ready.kafka());
    }

    private String shell(String script) throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        lines.add("export HADRON_URL=" + ready.url());
        node.log().lines().filter(line -> line.startsWith("export ")).forEach(lines::add);
        lines.add(
                "hadron() { '"
                        + String.join("' '", Jvm.command(Jvm.frugalFlags(), HadronCli.class))
                        + "' \"$@\"; }");
        // On a busy machine, metadata can take longer than kcat's five seconds.
        lines.add("kcat() { command kcat -m 60 \"$@\"; }");
        lines.add(script);
        Program shell =
                new Program(
                        folder.resolve("shell"), List.of("sh", "-ec", String.join("\n", lines)));
        try {
            return shell.finish();
        } finally {
            shell.kill();
        }
    }
}
