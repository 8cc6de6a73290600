package io.hadron.gateway.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.gateway.Http;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import io.hadron.operations.Json;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class OpenApiTest {
    private final Http stranger = TestNode.secured().http("");
    private final Reply document = stranger.get("/openapi.json");

    @Test
    void aPublicValidatorAcceptsTheDocument() {
        SwaggerParseResult result = new OpenAPIV3Parser().readContents(document.text(), null, null);

        assertThat(result.getMessages()).isEmpty();
        assertThat(result.getOpenAPI().getPaths().values())
                .flatExtracting(path -> path.readOperations())
                .extracting(Operation::getOperationId)
                .doesNotHaveDuplicates()
                .contains("getGroupsByNamespaceAndName");
        assertThat(
                        new OpenAPIV3Parser()
                                .readContents(
                                        document.text().replace("{id}", "{other}"), null, null)
                                .getMessages())
                .isNotEmpty();
    }

    @Test
    void theBodyOfANewJobNeedsNoFieldThatTheNodeInfers() {
        var body =
                document.ok()
                        .path("paths")
                        .path("/jobs/{namespace}/{name}")
                        .at("/post/requestBody/content/application~1json/schema");
        assertThat(body.path("properties").has("source")).isTrue();
        assertThat(body.has("required")).isFalse();
    }

    @Test
    void anEditorGetsTheSchemaOfDocumentsWithoutAToken() {
        assertThat(
                        Json.texts(
                                stranger.get("/documents.schema.json")
                                        .ok()
                                        .at("/properties/kind/enum")))
                .contains("Stream", "Job");
    }

    @Test
    void everyRouteRefusesStrangersAndOtherSites() {
        Http foreign = stranger.with("Sec-Fetch-Site", "cross-site");
        for (var path : document.ok().path("paths").properties()) {
            String address = path.getKey().replaceAll("[{}]", "");
            for (var operation : path.getValue().properties()) {
                String method = operation.getKey().toUpperCase(Locale.ROOT);
                if (!address.startsWith("/session")
                        && !List.of("/openapi.json", "/documents.schema.json").contains(address)) {
                    stranger.send(method, address, new byte[0]).error(401);
                }
                if (!address.equals("/session/callback")) {
                    foreign.send(method, address, new byte[0]).error(403);
                }
            }
        }
    }
}
