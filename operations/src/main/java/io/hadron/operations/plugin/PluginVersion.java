package io.hadron.operations.plugin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import org.jspecify.annotations.Nullable;

/**
 * A complete upload, as a record of a Plugin's stream {@code versions}.
 *
 * @param upload the key of its chunks, which may alternate with the chunks of other uploads
 * @param first the offset of its first chunk
 * @param last the offset of its last chunk
 */
public record PluginVersion(
        String sha256,
        long size,
        boolean isJar,
        String upload,
        long first,
        long last,
        long pushedMs) {
    private static final int FORMAT = 1;

    String encode() {
        return Json.compact(
                Json.object()
                        .put("format", FORMAT)
                        .put("sha256", sha256)
                        .put("size", size)
                        .put("jar", isJar)
                        .put("upload", upload)
                        .put("first", first)
                        .put("last", last)
                        .put("pushedMs", pushedMs));
    }

    static PluginVersion decode(String text) {
        JsonNode node;
        try {
            node = Json.parse(text);
        } catch (JsonProcessingException e) {
            throw unreadable(e);
        }
        if (node.path("format").asInt() != FORMAT) {
            throw unreadable(null);
        }
        return new PluginVersion(
                node.path("sha256").asText(),
                node.path("size").asLong(),
                node.path("jar").asBoolean(),
                node.path("upload").asText(),
                node.path("first").asLong(),
                node.path("last").asLong(),
                node.path("pushedMs").asLong());
    }

    private static OperationFailure unreadable(@Nullable Throwable cause) {
        return new OperationFailure(
                FailureKind.FAILED,
                "a version of the plugin is stored in an unknown format",
                "Use the Hadron that pushed it, or a newer one.",
                cause);
    }
}
