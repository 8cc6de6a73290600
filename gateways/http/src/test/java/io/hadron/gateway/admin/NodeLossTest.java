package io.hadron.gateway.admin;

import static io.hadron.gateway.TestNode.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.gateway.Http;
import io.hadron.gateway.TestNode;
import io.hadron.operations.Json;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(600)
class NodeLossTest {

    @AutoClose private final TestNode first = start("first", "");
    private final Http http = first.http();
    private final JsonNode document = http.get("/openapi.json").ok();

    @Test
    void aNodeIsDrainedLostAndRemoved() {
        try (TestNode _ = start("second", first.address())) {
            until(() -> state().equals("up"));
            assertDescribed(http.post("/nodes/2/drain").ok(), schema("/nodes/{id}/drain"));
            http.post("/nodes/2/uncordon").ok();
            http.post("/nodes/1/cordon").ok();
            http.put("/streams/default/far?replicas=1").ok();
            http.post("/nodes/1/uncordon").ok();
            http.put("/streams/default/orders?partitions=2&replicas=2").ok();
            http.post("/streams/default/orders/records", "kept").ok();
            until(() -> http.get("/cluster").ok().at("/groups/troubles").isEmpty());
        }
        until(() -> state().equals("down"));

        assertThat(http.get("/streams/default/far/records?timeout=100ms").error(503).toString())
                .as("the client's own limit is 30 s")
                .containsPattern("gave up .* in (?!(29|30)\\d{3} )\\d+ ms");
        http.post("/delete?object=Stream/default/far&allowDataLoss=true").ok();

        String recover = "/cluster/recover?leader=1&";
        JsonNode forms = schema("/cluster/recover").path("anyOf");
        http.post(recover + "allLost=true").error(409);
        assertDescribed(
                http.post(recover + "acceptLoss=true&partition=default/orders/0").ok(),
                forms.path(0));
        assertDescribed(
                http.post(recover + "acceptLoss=true&allLost=true").ok().path(0),
                forms.at("/1/items"));
        assertDescribed(http.post("/nodes/2/remove").ok(), schema("/nodes/{id}/remove"));

        http.get("/nodes/2").error(404);
        until(() -> http.get("/streams/default/orders/records?from=first").text().contains("kept"));
        assertThat(http.get("/cluster/audit?all=true").ok()).isNotEmpty();
        assertThat(http.get("/streams?namespace=_hadron").text()).doesNotContain("audit");
    }

    private static TestNode start(String id, String join) {
        return new TestNode(
                "node.id=" + id,
                "cluster.secret=the secret of two nodes",
                "cluster.join=" + join,
                "peer.timeout=30s");
    }

    private String state() {
        return http.get("/nodes/2").json().path("state").asText();
    }

    private JsonNode schema(String path) {
        return document.path("paths")
                .path(path)
                .at("/post/responses/200/content/application~1json/schema");
    }

    private void assertDescribed(JsonNode answer, JsonNode reference) {
        JsonNode schema = document.at(reference.path("$ref").asText().substring(1));
        assertThat(answer.propertyStream().map(Map.Entry::getKey))
                .isNotEmpty()
                .containsAll(Json.texts(schema.path("required")))
                .isSubsetOf(
                        schema.path("properties").propertyStream().map(Map.Entry::getKey).toList());
    }
}
