package io.hadron.operations.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.Names;
import io.hadron.operations.OperationFailure;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@code spec} of a Job from flags or parameters. The cluster checks the values. A null
 * value is left out.
 */
public final class NewJob {
    private final ObjectNode spec;

    /** The fields of {@code base} stay, unless they are set here. */
    public NewJob(ObjectNode base) {
        spec = base;
    }

    public NewJob text(String field, @Nullable String value) {
        if (value != null) {
            spec.put(field, value);
        }
        return this;
    }

    public NewJob number(String field, @Nullable Number value) {
        if (value != null) {
            spec.put(field, new BigDecimal(value.toString()));
        }
        return this;
    }

    public NewJob duration(String field, @Nullable Duration value) {
        return text(field, value == null ? null : DurationText.format(value));
    }

    public NewJob config(String name, @Nullable String value) {
        if (value != null) {
            section("config").put(name, value);
        }
        return this;
    }

    /** Adds {@code NAME=VALUE} pairs to a map of the spec. */
    public NewJob pairs(String field, String flag, List<String> pairs) {
        for (String pair : pairs) {
            int equals = pair.indexOf('=');
            if (equals < 1) {
                throw OperationFailure.usage(
                        flag + ": " + Names.quoted(pair) + " has no name and value",
                        "write " + flag + " NAME=VALUE");
            }
            section(field).put(pair.substring(0, equals), pair.substring(equals + 1));
        }
        return this;
    }

    private ObjectNode section(String field) {
        if (spec.hasNonNull(field) && !spec.path(field).isObject()) {
            throw OperationFailure.usage(field + " is no map", "write it as {\"name\": \"value\"}");
        }
        return spec.withObjectProperty(field);
    }

    /** Without a {@code source}, the settings in {@code config} choose a built-in one. */
    public ObjectNode spec() {
        if (!spec.has("run")) {
            throw OperationFailure.usage(
                    "the job names no code", "add --run wordcount, or the name of a plugin");
        }
        return spec.has("source") ? spec : spec.put("source", sourceFor(spec.path("config")));
    }

    private static String sourceFor(JsonNode config) {
        if (config.has("stream")) {
            return "stream";
        }
        if (config.has("bucket")) {
            return "s3";
        }
        if (config.has("path")) {
            return "directory";
        }
        throw OperationFailure.usage(
                "the job names no input", "add --path, --stream, --bucket or --source");
    }
}
