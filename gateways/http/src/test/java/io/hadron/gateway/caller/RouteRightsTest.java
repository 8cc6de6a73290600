package io.hadron.gateway.caller;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.gateway.Http;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** The gateway adds nothing to the rights of its callers. */
class RouteRightsTest {
    private final TestNode node = TestNode.secured();

    @Test
    void onlyLoginsAndTheDescriptionNeedNoToken() {
        Http stranger = node.http("");
        List<String> open = new ArrayList<>();
        for (var route : stranger.get("/openapi.json").ok().get("paths").properties()) {
            String path = route.getKey().replaceAll("\\{\\w+}", "1");
            for (var operation : route.getValue().properties()) {
                String method = operation.getKey().toUpperCase(Locale.ROOT);
                if (stranger.send(method, path, new byte[0]).status() != 401) {
                    open.add(route.getKey());
                }
            }
        }
        assertThat(open)
                .containsOnly(
                        "/openapi.json",
                        "/documents.schema.json",
                        "/session",
                        "/session/oidc/{name}",
                        "/session/callback");
    }

    @Test
    void sharedAnswersAndHintsLeaveHiddenObjectsOut() {
        String shop = node.namespace();
        node.apply(
                shop,
                """
                {kind: Stream, metadata: {name: orders}}
                ---
                {kind: Group, metadata: {name: billing}, spec: {stream: orders}}
                ---
                {kind: Role, metadata: {name: %1$s}, spec: {allow: [{namespace: %1$s, view: [order]}, {topics: [">"]}]}}
                """
                        .formatted(shop));
        Http team = node.http(node.token(shop));
        for (String form :
                List.of(
                        "/streams?namespace=%s",
                        "/groups?namespace=%s", "/objects/Stream/%s/order")) {
            String path = form.formatted(shop);
            TestNode.until(() -> node.http().get(path).text().contains("orders"));
            Reply reply = team.get(path);
            assertThat(reply.text() + reply.headers().map()).doesNotContain("orders", "billing");
        }
        team.post("/topics/_hadron.gateway.1/receive").error(403);
        team.post("/topics/_hadron.gateway.1/request", "[]").error(403);
    }

    @Test
    void thePollsOfAnIdleConsoleStayOutOfTheAuditTrail() {
        String name = node.namespace();
        node.apply(
                name,
                "{kind: Role, metadata: {name: %s}, spec: {allow: [{namespace: _hadron, consume: [metrics]}]}}"
                        .formatted(name));
        Http team = node.http(node.token(name));
        String caller = team.get("/session").ok().get("caller").asText();
        team.get("/findings").ok();
        TestNode.until(() -> node.http().get("/series").status() == 200);
        try (Http.Events samples = team.events("/streams/_hadron/metrics/records")) {
            samples.next();
        }
        team.get("/tokens").error(403); // marks the end in the trail

        String trail =
                "/streams/_hadron/audit/records?last=100&jsonValues=true&contains="
                        + caller
                        + "%22";
        TestNode.until(() -> node.http().get(trail).text().contains("TOKEN_LIST"));
        assertThat(node.http().get(trail).ok().findValuesAsText("method"))
                .containsOnly("HTTP", "HELLO", "TOKEN_LIST");
    }
}
