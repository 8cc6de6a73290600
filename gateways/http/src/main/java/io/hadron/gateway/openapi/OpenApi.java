package io.hadron.gateway.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.ddl.DocumentSchema;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.JsonType;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Describes routes in OpenAPI 3.0. The schemas of JSON are in {@code schemas.json}, which a test
 * generates from the records that the routes declare: their Javadoc is not there at run time.
 */
public final class OpenApi {
    private static final String JSON = "application/json";
    private static final String COMPONENTS = "#/components/";

    private OpenApi() {}

    /**
     * Returns the routes of the API's own descriptions. The table may grow until the first request.
     */
    public static List<Route> routes(List<Route> table, String publicUrl) {
        return List.of(
                constant("/openapi.json", "Get this document.", () -> document(table, publicUrl)),
                constant(
                        "/documents.schema.json",
                        "Get the JSON Schema of documents, for editors.",
                        DocumentSchema::forEditors));
    }

    private static Route constant(String path, String summary, Supplier<Object> json) {
        return Route.get(path, summary)
                .anonymous()
                .answers(
                        JsonNode.class,
                        new Route.Answering<>() {
                            private byte @Nullable [] bytes;

                            @Override
                            public synchronized HttpAnswer<JsonNode> answer(Request request) {
                                if (bytes == null) {
                                    bytes =
                                            Json.compact(json.get())
                                                    .getBytes(StandardCharsets.UTF_8);
                                }
                                return HttpAnswer.shared(JSON, bytes);
                            }
                        });
    }

    private static ObjectNode document(List<Route> table, String publicUrl) {
        ObjectNode document = (ObjectNode) resource("frame.json");
        if (!publicUrl.isEmpty()) {
            document.withArrayProperty("servers")
                    .insertObject(0)
                    .put("url", publicUrl + Route.PREFIX);
        }
        document.withObject("/components/schemas").setAll((ObjectNode) resource("schemas.json"));
        for (Route route : table) {
            document.withObjectProperty("paths")
                    .withObjectProperty(route.path())
                    .set(route.method().toLowerCase(Locale.ROOT), operation(route));
        }
        return document;
    }

    private static ObjectNode operation(Route route) {
        ObjectNode operation =
                Json.object().put("operationId", id(route)).put("summary", route.summary());
        operation.putArray("tags").add(route.segments().getFirst());
        route.commands().forEach(operation.putArray("x-commands")::add);
        if (route.is(Route.Trait.ANONYMOUS)) {
            operation.putArray("security");
        }
        ArrayNode parameters = operation.putArray("parameters");
        for (String variable : route.variables()) {
            parameters
                    .addObject()
                    .put("name", variable)
                    .put("in", "path")
                    .put("required", true)
                    .set("schema", text());
        }
        route.params().forEach(param -> parameters.add(parameter(param)));
        if (route.params().stream().noneMatch(param -> param.name().equals(Param.TIMEOUT.name()))) {
            parameters.add(parameter(Param.TIMEOUT));
        }
        if (!route.bodies().isEmpty()) {
            operation.set("requestBody", body(route));
        }
        ObjectNode responses = operation.putObject("responses");
        responses.set(redirects(route) ? "302" : "200", answer(route));
        responses.putObject("default").put("$ref", COMPONENTS + "responses/Failure");
        return operation;
    }

    /**
     * Generators name methods after it, so it depends only on method and path: {@code
     * getGroupsByNamespaceAndName}.
     */
    private static String id(Route route) {
        String words =
                route.path().replaceAll("\\{\\w+}", "")
                        + (route.path().endsWith("}")
                                ? " by " + String.join(" and ", route.variables())
                                : "");
        return route.method().toLowerCase(Locale.ROOT)
                + Pattern.compile("\\W+(\\w)")
                        .matcher(words)
                        .replaceAll(first -> first.group(1).toUpperCase(Locale.ROOT));
    }

    private static ObjectNode parameter(Param<?> param) {
        ObjectNode schema = param.schema().deepCopy();
        String fallback = param.fallback();
        if (fallback != null && !fallback.isEmpty() && !param.isRequired()) {
            boolean isText = schema.path("type").asText().equals("string");
            schema.set("default", isText ? schema.textNode(fallback) : Json.raw(fallback));
        }
        return Json.object()
                .put("name", param.name())
                .put("in", "query")
                .put("description", param.description())
                .put("required", param.isRequired())
                .set(
                        "schema",
                        param.isRepeated()
                                ? Json.object().put("type", "array").set("items", schema)
                                : schema);
    }

    private static ObjectNode body(Route route) {
        JsonType json = route.bodyType();
        ObjectNode body = Json.object().put("required", true);
        route.bodies()
                .forEach((type, description) -> {
                    ObjectNode schema =
                            type.equals(JSON) && json != null
                                    ? bodySchema(json)
                                    : type.endsWith("+json")
                                            ? Json.object()
                                            : text().put("format", "binary");
                    body.withObjectProperty("content")
                            .putObject(type)
                            .set("schema", schema.put("description", description));
                });
        return body;
    }

    /** A spec in a request is looser than a stored one: parameters and defaults complete it. */
    private static ObjectNode bodySchema(JsonType type) {
        if (type.type() != JsonNode.class || type.name().isEmpty()) {
            return Json.object().set("allOf", Json.array().add(schema(type)));
        }
        ObjectNode spec = (ObjectNode) resource("schemas.json").required(type.name());
        spec.remove("required");
        // Maps also take flags and fractions, and store them as texts.
        for (JsonNode field : spec.path("properties")) {
            if (field.has("additionalProperties")) {
                ((ObjectNode) field).putObject("additionalProperties");
            }
        }
        return spec;
    }

    private static ObjectNode answer(Route route) {
        ObjectNode answer = Json.object().put("description", "Success.");
        ObjectNode headers = answer.putObject("headers");
        for (String name : List.of("Hadron-Notes", "Hadron-Shortfall")) {
            headers.putObject(name).put("$ref", COMPONENTS + "headers/" + name);
        }
        route.answerHeaders()
                .forEach((name, description) ->
                        headers.putObject(name)
                                .put("description", description)
                                .set("schema", text()));
        if (redirects(route)) {
            return answer;
        }
        ObjectNode content = answer.putObject("content");
        if (!route.answerTypes().isEmpty()) {
            content.putObject(JSON).set("schema", answerSchema(route));
        }
        route.otherAnswers().forEach(type -> content.putObject(type).set("schema", text()));
        return answer;
    }

    /** A route may answer with one object, or with a list for several. */
    private static ObjectNode answerSchema(Route route) {
        List<ObjectNode> forms = route.answerTypes().stream().map(OpenApi::schema).toList();
        return forms.size() == 1
                ? forms.getFirst()
                : Json.object().set("anyOf", Json.array().addAll(forms));
    }

    private static boolean redirects(Route route) {
        return route.answerHeaders().containsKey("Location");
    }

    private static ObjectNode schema(JsonType type) {
        ObjectNode one = Json.object();
        if (!type.name().isEmpty()) {
            one.put("$ref", COMPONENTS + "schemas/" + type.name());
        }
        return type.isList() ? Json.object().put("type", "array").set("items", one) : one;
    }

    private static ObjectNode text() {
        return Json.object().put("type", "string");
    }

    static JsonNode resource(String name) {
        try (InputStream in =
                Objects.requireNonNull(OpenApi.class.getResourceAsStream(name), name)) {
            return Json.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
