package io.hadron.system.commands;

import static io.hadron.fixtures.time.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.cli.session.ExitCode;
import io.hadron.operations.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands for pipelines and topics against a real node. */
@Tag("e2e")
@Timeout(120)
class PipelinesTest {
    private final TestNode node = TestNode.shared();
    private final String namespace = node.namespace();

    @BeforeEach
    void apply() {
        apply("5m");
    }

    private void apply(String limitOfB) {
        node.apply(
                TestNode.stream(namespace, "in", 1)
                        + "---\n"
                        + TestNode.stream(namespace, "out", 1)
                        + """
                        ---
                        kind: Pipeline
                        metadata: {namespace: %s, name: p}
                        spec:
                          input: in
                          triggers: [order.*]
                          stages:
                            - {name: a, retry: {maxAttempts: 1}, outputs: [{name: o, stream: out}]}
                            - {name: b, dependencies: [a.o], timeout: %s, retry: {maxAttempts: 1}}
                        """
                                .formatted(namespace, limitOfB));
    }

    private CliRun attempt(String... arguments) {
        return node.run(
                Stream.concat(Stream.of(arguments), Stream.of("-n", namespace))
                        .toArray(String[]::new));
    }

    private CliRun run(String... arguments) {
        CliRun run = attempt(arguments);
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    private String order(String value) {
        run("pub", "in", "--type", "order.created", "--key", "k", value);
        await().until(() -> run("pipeline", "list", "p").json().path(0).path("lag").asInt() == 0);
        JsonNode all = run("pipeline", "instances", "p").json();
        return all.path(all.size() - 1).path("id").asText();
    }

    private void work(String stage, String command) {
        run("pipeline", "work", "p", stage, "--count", "1", "--name", "shell", "--exec", command);
    }

    private JsonNode show(String id) {
        return run("pipeline", "show", "p", id).json();
    }

    @Test
    void aProgramGetsItsTaskAndReturnsOutputs(@TempDir Path folder) throws IOException {
        String id = order("seat");
        work(
                "a",
                "echo '{\"outputs\": {\"o\": {\"value\": {\"row\": 1.50}, \"headers\": {\"ce_type\": \"done\"}}}}'");
        Path task = folder.resolve("task");
        work("b", "cat > " + task);
        JsonNode got = Json.parse(Files.readString(task));
        assertThat(CliRun.fields(got))
                .containsExactly(
                        "pipeline",
                        "stage",
                        "instance",
                        "revision",
                        "declaredOutputs",
                        "attempt",
                        "round",
                        "idempotencyKey",
                        "deadline",
                        "cancelling",
                        "root",
                        "inputs");
        assertThat(got.path("root").path("value").asText()).isEqualTo("seat");
        assertThat(got.path("inputs").path("a.o").path("value").asText())
                .isEqualTo("{\"row\":1.50}");
        assertThat(got.path("inputs").path("a.o").path("headers").path("ce_id").asText())
                .startsWith(id + "/a.o@");
        assertThat(show(id).path("state").asText()).isEqualTo("DONE");
        assertThat(run("pipeline", "rerun", "p", id, "--from", "b").json().path("id").asText())
                .isEqualTo(id + "#2");
        assertThat(run("pipeline", "show", "p", id, "-o", "table").out())
                .contains(
                        "RUNNING at b",
                        "-> o " + namespace + "/out/0/",
                        "run 2 ordered by hadron-cli",
                        "waits for a worker; none is connected");
    }

    @Test
    void theTimelineTellsWhyAProgramHasFailed() {
        String id = order("v");
        Map.of(
                        "echo 'card service: 503' >&2; exit 3",
                        "exit code 3: card service: 503",
                        "echo hello",
                        "not a JSON object",
                        "printf '{\"reject\": \"\\374\"}'",
                        "not UTF-8",
                        "echo '{\"idempotencyKey\": \"other\"}'",
                        "names another task",
                        "true",
                        "OUTPUTS_MISMATCH",
                        "echo '{\"reject\": \"stolen\"}'",
                        "stolen")
                .forEach((command, reason) -> {
                    work("a", command);
                    assertThat(
                                    run(
                                                    "pipeline",
                                                    "instances",
                                                    "p",
                                                    "--parked",
                                                    "--stage",
                                                    "a",
                                                    "--key",
                                                    "k")
                                            .json()
                                            .path(0)
                                            .path("reason")
                                            .asText())
                            .contains(reason);
                    assertThat(run("pipeline", "show", "p", id, "-o", "table").out())
                            .contains(
                                    "PARKED at a",
                                    "attempt 1 by shell",
                                    reason,
                                    "b  waits for a.o",
                                    "Next: hadron pipeline retry");
                    assertThat(
                                    run("pipeline", "retry", "p", "--parked")
                                            .json()
                                            .path("retried")
                                            .asInt())
                            .isEqualTo(1);
                });
        assertThat(attempt("pipeline", "retry", "p", id).err()).contains("is not parked");
        run("pipeline", "cancel", "p", id);
        assertThat(show(id).path("state").asText()).isEqualTo("CANCELLED");
    }

    @Test
    @Tag("slow")
    void oneProgramAnswersManyLinesAndAnOverrunIsKilled() throws IOException, InterruptedException {
        apply("1s");
        String first = order("1");
        order("2");
        run(
                "pipeline",
                "work",
                "p",
                "a",
                "--count",
                "2",
                "--lines",
                "--exec",
                "n=0; while read -r task; do n=$((n + 1)); echo '{\"extend\": \"1m\"}'; echo '{\"outputs\": {\"o\": {\"value\": '$n'}}}'; done");
        assertThat(run("sub", "out", "--from", "first", "--count", "2", "--values").out())
                .isEqualTo("1\n2\n");
        work("b", "sleep 600");
        await().until(() -> show(first).path("reason").asText().contains("time limit"));
        try (HttpClient http = HttpClient.newHttpClient()) {
            String labels = "{namespace=\"" + namespace + "\",pipeline=\"p\",stage=\"b\"}";
            assertThat(
                            http.send(
                                            HttpRequest.newBuilder(
                                                            URI.create(
                                                                    "http://127.0.0.1:"
                                                                            + node.httpPort()
                                                                            + "/metrics"))
                                                    .build(),
                                            HttpResponse.BodyHandlers.ofString())
                                    .body())
                    .contains(
                            "hadron_stage_parked" + labels + " 1.0",
                            "hadron_stage_waiting" + labels + " 1.0",
                            "hadron_stage_duration_seconds_count{namespace=\""
                                    + namespace
                                    + "\",outcome=\"done\",pipeline=\"p\",stage=\"a\"} 2");
        }
    }

    @Test
    void aCancellationRefundsUnlessItAbandons() {
        node.apply(
                """
                kind: Pipeline
                metadata: {namespace: %s, name: p}
                spec:
                  input: in
                  triggers: [order.*]
                  stages:
                    - {name: charge}
                    - {name: ship, after: [charge]}
                    - {name: refund, onFailure: [ship]}
                """
                        .formatted(namespace));
        String refunded = order("1");
        work("charge", "true");
        run("pipeline", "cancel", "p", refunded);
        work("refund", "true");
        await().until(() -> show(refunded).path("state").asText().equals("CANCELLED"));

        String abandoned = order("2");
        work("charge", "true");
        assertThat(
                        attempt("pipeline", "cancel", "p", abandoned, "--abandon", "--compensate")
                                .code())
                .isEqualTo(ExitCode.USAGE);
        run("pipeline", "cancel", "p", abandoned, "--abandon");
        assertThat(show(abandoned).path("state").asText()).isEqualTo("CANCELLED");
    }

    @Test
    void eventsThatMatchNoTriggerAreCounted() {
        run("pub", "in", "--type", "invoice.sent", "v");
        order("v");
        assertThat(run("pipeline", "list", "p", "-o", "table").out())
                .contains("1 open", "1 matched no trigger");
    }

    @Test
    void aPipelineIsAnObjectLikeTheOthers() {
        JsonNode described = run("describe", "pipeline", "p").json();
        assertThat(described.path("spec").path("triggers").path(0).asText()).isEqualTo("order.*");
        assertThat(
                        described
                                .path("spec")
                                .path("stages")
                                .path(0)
                                .path("outputs")
                                .path(0)
                                .path("stream")
                                .asText())
                .isEqualTo("out");
        assertThat(
                        described
                                .path("spec")
                                .path("stages")
                                .path(1)
                                .path("retry")
                                .path("maxAttempts")
                                .asInt())
                .isEqualTo(1);
        run("pipeline", "pause", "p");
        assertThat(run("describe", "pipeline", "p", "-o", "table").out())
                .contains("stages.b.dependencies: [\"a.o\"]", "PAUSED");
        assertThat(attempt("pipeline", "show", "q", "0/1").code()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(attempt("pipeline", "work", "p", "c", "--exec", "true").err())
                .contains("has no stage c; it has a, b");
    }

    @Test
    void topicsArePublishedAndAsked() throws IOException, InterruptedException {
        assertThat(attempt("topic", "request", namespace + ".price", "x").err())
                .contains("NO_RESPONDER");
        try (CliProcess sub =
                        new CliProcess(
                                node.url(),
                                "topic",
                                "sub",
                                namespace + ".>",
                                "--count",
                                "2",
                                "--values");
                CliProcess reply =
                        new CliProcess(
                                node.url(),
                                "topic",
                                "reply",
                                namespace + ".*",
                                "--count",
                                "1",
                                "--exec",
                                "tr a-z A-Z")) {
            sub.awaitMessage("Listening");
            reply.awaitMessage("Answering");
            assertThat(
                            run("topic", "request", namespace + ".price", "seat")
                                    .json()
                                    .path("value")
                                    .asText())
                    .isEqualTo("SEAT");
            assertThat(node.runWith("one\r\ntwo\r\n", "topic", "pub", namespace + ".a.b").code())
                    .isZero();
            assertThat(List.of(sub.line(), sub.line())).containsExactly("one", "two");
            assertThat(List.of(sub.exitCode(), reply.exitCode())).containsOnly(0);
        }
    }

    @Test
    void aStoppedResponderFinishesItsRequest(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path go = folder.resolve("go");
        String topic = namespace + ".slow";
        try (CliProcess reply =
                new CliProcess(
                        node.url(),
                        "topic",
                        "reply",
                        topic,
                        "--timeout",
                        "60s",
                        "--exec",
                        "echo begun >&2; until [ -e " + go + " ]; do sleep 0.05; done; cat")) {
            reply.awaitMessage("Answering");
            CompletableFuture<CliRun> request =
                    CompletableFuture.supplyAsync(() -> run("topic", "request", topic, "seat"));
            reply.awaitMessage("begun");
            reply.interrupt();
            reply.awaitMessage("Stopping");
            Files.createFile(go);
            assertThat(request.join().json().path("value").asText()).isEqualTo("seat");
            assertThat(reply.exitCode()).isZero();
        }
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void theDemoFindsEveryStepOnce() {
        CliRun demo = CliRun.offline().run("demo", "pipeline", "--orders", "1001");
        assertThat(demo.code()).as(demo.err()).isZero();
        assertThat(demo.json().path("shop/payments").path("records").asInt()).isEqualTo(1_001);
        assertThat(demo.err()).contains("kill -9", "PARKED at charge", "2 retried");
    }
}
