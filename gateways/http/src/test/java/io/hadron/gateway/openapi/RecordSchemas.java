package io.hadron.gateway.openapi;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.gateway.route.JsonType;
import io.hadron.operations.Json;
import io.hadron.operations.JsonComponent;
import io.hadron.operations.OneOf;
import io.hadron.operations.Schema;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the OpenAPI schemas of records, and of all types that they name. */
final class RecordSchemas {
    static final String PREFIX = "#/components/schemas/";

    final Map<String, JsonNode> schemas = new TreeMap<>();
    private final Map<String, Class<?>> owners = new HashMap<>();
    private final SourceComments comments = new SourceComments();

    static ObjectNode reference(String name) {
        return Json.object().put("$ref", PREFIX + name);
    }

    /** Adds a record, an enum or a sealed interface. Returns a reference to it. */
    ObjectNode add(Class<?> type) {
        String name = JsonType.nameOf(type);
        Class<?> owner = owners.putIfAbsent(name, type);
        if (owner == null) {
            ObjectNode definition = define(type);
            schemas.put(
                    name, Json.object().put("description", comments.of(type)).setAll(definition));
        } else if (owner != type) {
            throw new IllegalStateException(owner + " and " + type + " have the same name");
        }
        return reference(name);
    }

    private ObjectNode define(Class<?> type) {
        if (type.isEnum()) {
            return words(type.getEnumConstants());
        }
        if (type.isSealed()) {
            return Json.object()
                    .set(
                            "anyOf",
                            Json.array()
                                    .addAll(
                                            Stream.of(type.getPermittedSubclasses())
                                                    .map(this::add)
                                                    .toList()));
        }
        if (!type.isRecord()) {
            throw new IllegalStateException(type + " has no form in JSON");
        }
        ObjectNode schema = typed("object");
        addFields(schema, schema.putObject("properties"), type, true);
        return schema;
    }

    private void addFields(ObjectNode schema, ObjectNode fields, Class<?> record, boolean always) {
        for (JsonComponent component : JsonComponent.allOf(record)) {
            RecordComponent source = component.source();
            boolean nullable = source.getAnnotatedType().isAnnotationPresent(Nullable.class);
            if (component.unwrapped() && source.getType() == Map.class) {
                continue; // fields that only newer nodes know
            }
            if (component.unwrapped()) {
                addFields(schema, fields, source.getType(), always && !nullable);
                continue;
            }
            JsonProperty property = source.getAccessor().getAnnotation(JsonProperty.class);
            boolean demanded = property != null && property.required();
            ObjectNode field = schemaOf(source.getAnnotatedType());
            if (nullable && !component.absent() && !demanded) {
                field = orNull(field);
            }
            String description = comments.of(source);
            if (!description.isEmpty()) {
                field = open(field).put("description", description);
            }
            fields.set(component.name(), field);
            if (always && !component.absent()) {
                schema.withArrayProperty("required").add(component.name());
            }
        }
    }

    private ObjectNode schemaOf(AnnotatedType use) {
        Schema named = use.getAnnotation(Schema.class);
        if (named != null) {
            return named.value().equals("string") ? typed("string") : reference(named.value());
        }
        OneOf known = use.getAnnotation(OneOf.class);
        if (known != null) {
            return words(known.value());
        }
        if (use instanceof AnnotatedParameterizedType generic) {
            AnnotatedType last = List.of(generic.getAnnotatedActualTypeArguments()).getLast();
            ObjectNode item =
                    last.isAnnotationPresent(Nullable.class)
                            ? orNull(schemaOf(last))
                            : schemaOf(last);
            Class<?> raw = (Class<?>) ((ParameterizedType) use.getType()).getRawType();
            if (Map.class.isAssignableFrom(raw)) {
                return typed("object").set("additionalProperties", item);
            }
            return Collection.class.isAssignableFrom(raw)
                    ? typed("array").set("items", item)
                    : add(raw);
        }
        Class<?> type = (Class<?>) use.getType();
        return switch (type.getSimpleName()) {
            case "String" -> typed("string");
            case "Instant" -> typed("string").put("format", "date-time");
            case "boolean", "Boolean" -> typed("boolean");
            // One width for all, so that a counter may grow without a change of generated clients.
            case "int", "Integer", "long", "Long" -> typed("integer").put("format", "int64");
            case "double", "Double", "BigDecimal", "Number" -> typed("number");
            case "ObjectNode" -> typed("object").set("additionalProperties", Json.object());
            case "JsonNode", "Object" -> Json.object();
            case "Void" -> words(new String[0]);
            default -> type.isEnum() && type.isMemberClass() ? define(type) : add(type);
        };
    }

    private static ObjectNode orNull(ObjectNode schema) {
        if (schema.get("enum") instanceof ArrayNode words) {
            words.addNull();
        }
        return schema.isEmpty() ? schema : open(schema).put("nullable", true);
    }

    /** OpenAPI 3.0 ignores all that stands beside a reference. */
    private static ObjectNode open(ObjectNode schema) {
        return schema.has("$ref") ? Json.object().set("allOf", Json.array().add(schema)) : schema;
    }

    private static ObjectNode words(Object[] words) {
        return typed("string").set("enum", Json.tree(List.of(words)));
    }

    private static ObjectNode typed(String type) {
        return Json.object().put("type", type);
    }
}
