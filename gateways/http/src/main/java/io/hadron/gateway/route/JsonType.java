package io.hadron.gateway.route;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The declared form of a body or an answer.
 *
 * @param name the name of its schema in the OpenAPI document; empty = any JSON
 * @param isList whether the JSON is a list of such values
 */
public record JsonType(Class<?> type, String name, boolean isList) {
    static JsonType of(Class<?> type, boolean isList) {
        return new JsonType(
                type, JsonNode.class.isAssignableFrom(type) ? "" : nameOf(type), isList);
    }

    /** The name of a nested type begins with that of the outer one. */
    public static String nameOf(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return (outer == null ? "" : nameOf(outer)) + type.getSimpleName();
    }
}
