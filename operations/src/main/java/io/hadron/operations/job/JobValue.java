package io.hadron.operations.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.operations.Absent;
import io.hadron.operations.OneOf;
import org.jspecify.annotations.Nullable;

/**
 * The result of a job or of a task.
 *
 * @param value JSON, text or Base64
 * @param valueEncoding present if the result is neither JSON nor text
 */
public record JobValue(JsonNode value, @Absent @OneOf("base64") @Nullable String valueEncoding) {}
