package io.hadron.gateway.insight;

import static io.hadron.gateway.TestNode.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.StageOutcome;
import io.hadron.gateway.Http;
import io.hadron.gateway.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@Tag("slow")
class InsightRoutesTest {
    private final TestNode node = TestNode.secured();
    private final Http http = node.http();
    private final String shop = node.namespace();
    private final String pipeline = "/pipelines/" + shop + "/fulfil";

    private void openShop(int orders) {
        node.apply(
                shop,
                """
                {kind: Stream, metadata: {name: orders}, spec: {partitions: 2}}
                ---
                {kind: Group, metadata: {name: billing}, spec: {stream: orders}}
                ---
                kind: Pipeline
                metadata: {name: fulfil}
                spec: {input: orders, stages: [{name: charge}, {name: reserve}, {name: ship, after: [charge]}]}
                """);
        try (Publisher publisher = node.client().publisher(shop + "/orders")) {
            for (int i = 0; i < orders; i++) {
                var _ =
                        publisher.publishAsync(
                                Event.record("k" + i, i < 5 ? "fraud" : "card")
                                        .partition(i == 0 ? 1 : 0));
            }
        }
    }

    private List<String> findings(Http caller) {
        return caller.get("/findings?namespace=" + shop)
                .ok()
                .valueStream()
                .filter(one -> one.path("object").asText().contains(shop))
                .map(one ->
                        (one.path("kind").asText()
                                        + " "
                                        + one.path("count")
                                        + " "
                                        + one.path("stage").asText())
                                .strip())
                .sorted()
                .toList();
    }

    private void allow(String rule) {
        node.apply(
                shop,
                "{kind: Role, metadata: {name: %s}, spec: {allow: [{namespace: %s, %s}]}}"
                        .formatted(shop, shop, rule));
    }

    @Test
    void findingsFollowTheRightsOfEachCaller() {
        openShop(3);
        allow("view: [billing]");
        Http team = node.http(node.token(shop));
        until(() ->
                findings(http)
                        .equals(
                                List.of(
                                        "lag-without-members 3",
                                        "no-worker 3 charge",
                                        "no-worker 3 reserve")));
        assertThat(findings(team)).noneMatch(one -> one.startsWith("no-worker"));
        until(() -> findings(team).size() == 1);
        until(() -> team.get("/findings").header("Hadron-Notes").contains("cluster: view"));
        until(() -> team.get("/series").status() == 403);

        allow("view: [orders]");
        assertThat(findings(team)).isEmpty();
        http.post("/groups/" + shop + "/billing/pause").ok();
        http.post(pipeline + "/pause").ok();
        until(() -> findings(http).isEmpty());
    }

    @Test
    void failuresAndRetriesCoverAllMatches() {
        openShop(230);
        try (var _ =
                node.client()
                        .stage(shop + "/fulfil", "charge")
                        .handle(task -> StageOutcome.reject(task.root().valueText()))) {
            until(() -> http.get(pipeline).ok().path("parked").asInt() == 230);
        }
        try (var _ =
                node.client()
                        .stage(shop + "/fulfil", "reserve")
                        .handle(_ -> StageOutcome.retryLater(Duration.ofHours(1)))) {
            until(() -> http.get(pipeline).ok().findValuesAsText("backingOff").contains("230"));
        }
        until(() -> findings(http).contains("parked-stage 230 charge"));
        JsonNode failures = http.get(pipeline + "/failures").ok();
        assertThat(failures.findValuesAsText("reason")).containsExactly("card", "fraud");
        assertThat(failures.findValuesAsText("count")).containsExactly("225", "5");
        assertThat(keys("newest=true&limit=3")).contains("k229", "k228");
        assertThat(keys("reason=fraud")).containsExactlyInAnyOrder("k0", "k1", "k2", "k3", "k4");
        assertThat(keys("newest=true&key=k7&stage=charge")).containsExactly("k7");
        assertThat(keys("stage=ship")).isEmpty();
        String record = "/streams/" + shop + "/orders/instances?partition=0&offset=";
        assertThat(http.get(record + 20).ok().findValuesAsText("reason")).containsExactly("card");
        assertThat(http.get(record + 999).ok().findValuesAsText("state")).containsExactly("NONE");

        assertThat(
                        http.post(pipeline + "/retry?parked=true&reason=card")
                                .ok()
                                .path("retried")
                                .asInt())
                .isEqualTo(225);
        assertThat(
                        http.post(pipeline + "/cancel?parked=true&reason=fraud")
                                .ok()
                                .path("cancelled")
                                .asInt())
                .isEqualTo(5);
    }

    private List<String> keys(String query) {
        return http.get(pipeline + "/instances?" + query).ok().findValuesAsText("key");
    }

    @Test
    void aPreviewTellsTheLagThatTheSeekLeaves() {
        openShop(6);
        String seek = "/groups/" + shop + "/billing/seek?to=";
        long lag = 6;
        for (String to : List.of("latest", "3&partition=0", "first")) {
            JsonNode preview = http.get(seek + to).ok();
            assertThat(preview.path("lag").asLong()).isEqualTo(lag);
            lag = http.post(seek + to).ok().path("lag").asLong();
            assertThat(preview.path("newLag").asLong()).as(to).isEqualTo(lag);
        }
        http.get(seek + 999).error(400);
        assertThat(http.get("/groups?stream=" + shop + "/orders").ok()).hasSize(1);
        assertThat(http.get("/groups?stream=" + shop + "/other").ok()).isEmpty();
    }

    @Test
    void aViewerGetsTheChartsOfAllSubjects() {
        openShop(4);
        Http viewer = node.http(node.token("viewer"));
        Map.of(
                        "",
                        "p99Ms",
                        "Node/1",
                        "diskBytes",
                        "Stream/%/orders",
                        "lag",
                        "Group/%/billing",
                        "lag",
                        "Pipeline/%/fulfil",
                        "open")
                .forEach((object, line) ->
                        until(() ->
                                viewer.get("/series?from=15m&object=" + object.replace("%", shop))
                                        .json()
                                        .path("series")
                                        .path(line)
                                        .valueStream()
                                        .anyMatch(point ->
                                                object.contains("%")
                                                        ? point.asDouble() == 4
                                                        : point.asDouble() > 0)));
        until(() -> viewer.get("/series?object=Stream/" + shop + "/typo").status() == 404);
        until(() -> viewer.get("/series?object=Node/9").status() == 404);
        viewer.get("/series?from=42").error(400);
    }

    @Test
    void aLargeListIsSentAgainOnlyAfterAChange() {
        String labels =
                IntStream.range(0, 64)
                        .mapToObj(i -> "l" + i + ": " + "x".repeat(255))
                        .collect(Collectors.joining(", "));
        for (String name : List.of("a", "b")) {
            node.apply(
                    shop,
                    "{kind: Stream, metadata: {name: %s, labels: {%s}}}".formatted(name, labels));
        }
        String streams = "/streams?namespace=" + shop;
        allow("view: [a]");
        Http again = http.with("If-None-Match", http.get(streams).header("ETag"));
        assertThat(again.get(streams).status()).isEqualTo(304);
        assertThat(node.http(node.token(shop)).get(streams).ok()).hasSize(1);
        http.put("/streams/" + shop + "/c", "").ok();
        assertThat(again.get(streams).ok()).hasSize(3);
    }
}
