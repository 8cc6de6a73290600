package io.hadron.gateway.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.ddl.DocumentSchema;
import io.hadron.gateway.DeclaredRoutes;
import io.hadron.gateway.route.FailureBody;
import io.hadron.gateway.route.JsonType;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The generated files follow the records. {@code -Dhadron.rewrite=true} writes them anew. */
class ApiTypesTest {
    private static final String ROUTES_OF_CLIENTS =
            ".*/records|/(groups|pipelines)/.*/receive|/settle|/apply"
                    + "|/pipelines/.*/(run|retry|cancel|instances/.+)";

    private static final Map<String, JsonNode> GENERATED = new TreeMap<>();
    private static final Map<String, JsonNode> ALL = new TreeMap<>();
    private static List<Route> routes;

    @BeforeAll
    static void generate() throws IOException {
        routes = DeclaredRoutes.all();
        RecordSchemas records = new RecordSchemas();
        records.add(FailureBody.class);
        typesOf(".*")
                .map(JsonType::type)
                .filter(type -> !JsonNode.class.isAssignableFrom(type))
                .forEach(records::add);
        GENERATED.putAll(records.schemas);
        ObjectNode anySpec =
                Json.object()
                        .put("description", "The spec of a document. Its kind decides the form.");
        addNew(GENERATED, "Spec", anySpec);
        DocumentSchema.writtenSpecs()
                .forEach((name, schema) -> {
                    addNew(GENERATED, name, Json.tree(schema));
                    anySpec.withArrayProperty("anyOf").add(RecordSchemas.reference(name));
                });
        ALL.putAll(GENERATED);
        OpenApi.resource("frame.json")
                .at("/components/schemas")
                .forEachEntry((name, schema) -> addNew(ALL, name, schema));
        // This older name of FailureBody would hide the Error of JavaScript.
        ALL.remove("Error");
    }

    @Test
    void theSchemasAreCurrent() throws IOException {
        assertCurrent(
                "gateways/http/src/main/resources/io/hadron/gateway/openapi/schemas.json",
                lines(Json.tree(GENERATED), 3) + "\n");
    }

    @Test
    void theTypesOfTheConsoleAreCurrent() throws IOException {
        assertCurrent("tests/lint/api.d.ts", new TypeScriptSource().file(ALL));
    }

    @Test
    void theTypesOfTheClientsAreCurrent() throws IOException {
        Map<String, JsonNode> used = new LinkedHashMap<>();
        addWithParts(used, "FailureBody");
        typesOf(ROUTES_OF_CLIENTS)
                .map(JsonType::name)
                .filter(name -> !name.isEmpty())
                .forEach(name -> addWithParts(used, name));
        assertCurrent("integrations/typescript/src/wire.ts", new TypeScriptSource().file(used));
        assertCurrent("integrations/python/src/hadron/wire.py", new PythonSource().file(used));
    }

    @Test
    void everyTypeIsDescribed() {
        assertThat(ALL.keySet())
                .filteredOn(name -> ALL.get(name).path("description").asText().isEmpty())
                .as("types without Javadoc")
                .isEmpty();
    }

    private static Stream<JsonType> typesOf(String paths) {
        return routes.stream()
                .filter(route -> route.path().matches(paths))
                .flatMap(route ->
                        Stream.concat(
                                Stream.ofNullable(route.bodyType()), route.answerTypes().stream()));
    }

    private static void addNew(Map<String, JsonNode> schemas, String name, JsonNode schema) {
        assertThat(schemas.put(name, schema)).as("another schema named %s", name).isNull();
    }

    private static void addWithParts(Map<String, JsonNode> used, String name) {
        JsonNode schema = ALL.get(name);
        for (String part : schema.findValuesAsText("$ref")) {
            addWithParts(used, part.substring(RecordSchemas.PREFIX.length()));
        }
        used.put(name, schema);
    }

    /** Gives each field one line, so that a change is easy to review. */
    private static String lines(JsonNode node, int depth) {
        if (depth == 0 || !node.isObject() || node.isEmpty()) {
            return Json.compact(node);
        }
        String fields =
                node.propertyStream()
                        .map(field ->
                                Json.quoted(field.getKey())
                                        + ": "
                                        + lines(field.getValue(), depth - 1))
                        .collect(Collectors.joining(",\n"));
        return "{\n" + fields.indent(2) + "}";
    }

    private static void assertCurrent(String name, String text) throws IOException {
        Path file = Path.of("../..", name);
        if (Boolean.getBoolean("hadron.rewrite")) {
            Files.writeString(file, text);
        }
        assertThat(file).as("-Dhadron.rewrite=true writes it anew").hasContent(text);
    }
}
