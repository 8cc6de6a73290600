package io.hadron.rules.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * Routes with their parameters, media types, headers and JSON fields, from the OpenAPI document.
 */
final class RouteFacts {
    private final Facts facts = new Facts();

    private final JsonNode document;

    private RouteFacts(JsonNode document) {
        this.document = document;
    }

    static Facts of(JsonNode document) {
        RouteFacts routes = new RouteFacts(document);
        String prefix = document.at("/servers/0/url").asText();
        for (var path : document.required("paths").properties()) {
            for (var method : path.getValue().properties()) {
                routes.add(
                        "route/"
                                + method.getKey().toUpperCase(Locale.ROOT)
                                + " "
                                + prefix
                                + path.getKey(),
                        method.getValue());
            }
        }
        routes.addFields("route/failure ", document.at("/components/schemas/Error"));
        document.at("/components/schemas")
                .forEachEntry((name, _) -> routes.facts.add("route/schema " + name));
        return routes.facts;
    }

    private void add(String route, JsonNode operation) {
        facts.add(route, operation.path("operationId").asText());
        Set<String> needed = new TreeSet<>();
        for (JsonNode parameter : operation.path("parameters")) {
            if (parameter.path("in").asText().equals("query")) {
                String name = parameter.path("name").asText();
                addParameter(route + "?" + name, parameter.path("schema"));
                if (parameter.path("required").asBoolean()) {
                    needed.add(name);
                }
            }
        }
        facts.add(route + " needs", needed.isEmpty() ? "no parameter" : String.join(" ", needed));
        operation
                .at("/requestBody/content")
                .forEachEntry((type, _) -> facts.add(route + " takes " + type));
        JsonNode answer = operation.at("/responses/200");
        answer.path("content").forEachEntry((type, _) -> facts.add(route + " answers " + type));
        answer.path("headers")
                .forEachEntry((name, header) ->
                        facts.add((header.has("$ref") ? "route/any" : route) + " header " + name));
        addFields(
                route + " field ", answer.path("content").path("application/json").path("schema"));
    }

    private void addParameter(String name, JsonNode schema) {
        facts.add(name, schema.path("type").asText());
        if (schema.has("default")) {
            facts.add(name + "/default", schema.path("default").asText());
        }
        schema.path("enum").forEach(word -> facts.add(name + "/" + word.asText()));
    }

    private void addFields(String name, JsonNode schema) {
        schema.path("allOf").forEach(part -> addFields(name, part));
        schema.path("anyOf").forEach(form -> addFields(name, form));
        if (schema.has("$ref")) {
            addFields(name, document.requiredAt(schema.path("$ref").asText().substring(1)));
        } else if (schema.has("items")) {
            addFields(name + "[]", schema.path("items"));
        } else if (schema.has("properties")) {
            schema.path("properties")
                    .forEachEntry((field, inner) -> addFields(name + "." + field, inner));
        } else if (schema.has("type") && !schema.path("type").asText().equals("object")) {
            // Of several forms, the first is the promised one.
            if (!facts.all().containsKey(name)) {
                facts.add(name, schema.path("type").asText());
            }
        }
    }
}
