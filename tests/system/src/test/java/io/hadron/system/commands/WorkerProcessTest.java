package io.hadron.system.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.cli.CliRun;
import io.hadron.launch.Jvm;
import io.hadron.launch.NodeCommand;
import io.hadron.launch.NodeProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(600)
@Tag("campaign")
class WorkerProcessTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @Test
    void theGuidesWorkersRunAndEndOnSigtermOrWithTheirKilledNode(@TempDir Path folder)
            throws Exception {
        NodeProcess node =
                NodeCommand.java(Jvm.frugalFlags(), Jvm.ownClasses())
                        .clearSettings()
                        .dev(folder.resolve("dev"), 0, 0)
                        .arguments("--worker")
                        .start("dev");
        List<ProcessHandle> children = List.of();
        try {
            String url = node.awaitReady(PATIENCE).url();
            children = node.process().children().toList();
            assertThat(children).hasSize(1);
            assertThat(node.log()).contains("--files " + folder.resolve("dev-worker/files"));
            runSecondWorker(url, folder.resolve("dev-worker"));
            node.process().toHandle().destroyForcibly();
            ProcessHandle child = children.getFirst();
            // An orphan that nobody reaps stays "alive", but has no command.
            await().atMost(PATIENCE).until(() -> child.info().command().isEmpty());
        } finally {
            node.kill();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static void runSecondWorker(String url, Path folder) throws Exception {
        String example =
                Files.readAllLines(Path.of("../../docs/guide/workers.md")).stream()
                        .filter(line -> line.startsWith("hadron worker run"))
                        .findFirst()
                        .orElseThrow();
        String words = example.substring("hadron ".length()) + " --metrics-port 0 --url " + url;
        Path log = folder.resolve("log");
        Process worker =
                new ProcessBuilder(
                                Jvm.command(
                                        Jvm.frugalFlags(),
                                        Jvm.ownClasses(),
                                        "io.hadron.cli.HadronCli",
                                        words.split(" ")))
                        .directory(folder.toFile())
                        .redirectError(log.toFile())
                        .start();
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertThat(worker.inputReader(UTF_8).readLine()).isEqualTo("ready w1");
            await().atMost(PATIENCE).until(() -> Files.readString(log).contains("/metrics"));
            URI metrics =
                    URI.create(
                            Files.readString(log).replaceFirst("(?s).*Metrics at (\\S+).*", "$1"));
            assertThat(metrics).hasHost("127.0.0.1");
            assertThat(get(http, metrics)).contains("hadron_worker_slots 2\n");
            assertThat(get(http, metrics.resolve("/ready"))).isEqualTo("ok\n");
            worker.toHandle().destroy();
            assertThat(worker.waitFor()).isZero();
            assertThat(CliRun.at(url).run("peek", "workers~reports", "--values").out())
                    .containsPattern("w1.*STOPPED");
        } finally {
            worker.destroyForcibly();
        }
    }

    private static String get(HttpClient http, URI page) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
