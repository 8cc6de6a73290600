package io.hadron.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import io.hadron.gateway.Http;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RunRouteTest {
    private final TestNode node = TestNode.secured();
    private final Http http = node.http();
    private final String shop = node.namespace();
    private final String pipeline = "/pipelines/" + shop + "/p";

    @Test
    void aRunBringsSmallAndLargeOutputsWithinTheCallersRights() {
        node.apply(
                shop,
                """
                {kind: Stream, metadata: {name: in}}
                ---
                {kind: Stream, metadata: {name: out}}
                ---
                kind: Pipeline
                metadata: {name: p}
                spec: {input: in, stages: [{name: a, outputs: [{name: kept}, {name: sent, stream: out}]}, {name: b, dependencies: [a.kept]}]}
                """);
        node.apply(
                "default",
                "{kind: Role, metadata: {name: NS}, spec: {allow: [{namespace: NS, view: ['*'], publish: [in], consume: [in]}]}}"
                        .replace("NS", shop));
        try (var _ =
                        node.client()
                                .stage(shop + "/p", "a")
                                .handle(task ->
                                        StageOutcome.done()
                                                .output(
                                                        "kept",
                                                        Event.record(null, task.root().valueText()))
                                                .output("sent", Event.record(null, "secret")));
                var _ = node.client().stage(shop + "/p", "b").handle(_ -> StageOutcome.done())) {
            for (String value : List.of("small", "x".repeat(40_000))) {
                JsonNode outputs = http.post(pipeline + "/run?wait=60s", value).ok().get("outputs");
                assertThat(outputs.at("/a.kept/value").asText()).isEqualTo(value);
                assertThat(outputs.at("/a.sent/value").asText()).isEqualTo("secret");
                assertThat(outputs.at("/a.sent/offset").asLong(-1)).isNotNegative();
            }
            JsonNode shown =
                    node.http(node.token(shop))
                            .post(pipeline + "/run?wait=60s", "1")
                            .ok()
                            .get("outputs");
            assertThat(shown.at("/a.kept/value").asText()).isEqualTo("1");
            assertThat(shown.get("a.sent").isNull()).isTrue();
        }
    }

    @Test
    void theStatusTellsHowARunEndsAndAParkedOneIsResolved() {
        node.apply(
                shop,
                """
                {kind: Stream, metadata: {name: in}}
                ---
                {kind: Stream, metadata: {name: out}}
                ---
                kind: Pipeline
                metadata: {name: p}
                spec: {input: in, triggers: [made], unique: key, stages: [{name: a, outputs: [{name: o, stream: out}]}]}
                """);
        assertThat(http.post(pipeline + "/run?key=a&wait=1ms", "1").status()).isEqualTo(202);
        assertThat(http.post(pipeline + "/run?key=a&wait=true", "1").error(409).toString())
                .contains("duplicate");
        http.post(pipeline + "/run?type=other", "1").error(400);
        try (var _ =
                node.client()
                        .stage(shop + "/p", "a")
                        .handle(task ->
                                "bad".equals(task.root().valueText())
                                        ? StageOutcome.reject("no")
                                        : StageOutcome.done()
                                                .output(
                                                        "o",
                                                        Event.record(null, task.root().id())))) {
            JsonNode first = http.post(pipeline + "/run?key=b&id=e1&wait=60s", "1").ok();
            assertThat(first.at("/outputs/a.o/value").asText()).isEqualTo("e1");
            JsonNode repeated = http.post(pipeline + "/run?key=b&id=e1&wait=60s", "1").ok();
            assertThat(repeated.path("id").asText()).isEqualTo(first.path("id").asText());
            assertThat(repeated.at("/outputs/a.o/value").asText()).isEqualTo("e1");
            Reply parked = http.post(pipeline + "/run?key=c&wait=60s", "bad");
            parked.error(409);
            assertThat(parked.json().at("/error/outcome").asText()).isEqualTo("UNKNOWN");
            String resolve =
                    pipeline
                            + "/resolve?stage=a&instance="
                            + parked.json().at("/result/id").asText();
            String outputs = "{\"outputs\": {\"o\": {\"value\": \"r\"}}}";
            http.post(resolve).error(400);
            http.post(resolve + "&reject=no", outputs).error(400);
            assertThat(http.post(resolve, outputs).ok().path("resolved").asText())
                    .isEqualTo("done");
        }
    }
}
