package io.hadron.gateway.work;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.operations.Absent;
import io.hadron.operations.OneOf;
import io.hadron.operations.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record that a worker sends.
 *
 * @param value a text, or any other JSON, which is sent as its text
 * @param valueText the exact text of a JSON value
 * @param headers by name; a list of values repeats the name
 * @param headerOrder the name of each header, in their order
 * @param timestamp milliseconds since 1970
 * @param id the id for a stream that drops duplicates: a text or a number
 * @param type makes the record a CloudEvent of this type
 */
record NewRecord(
        @Absent @Nullable @Schema("RecordKey") JsonNode key,
        @Absent @Nullable @OneOf("base64") String keyEncoding,
        @Absent @Nullable JsonNode value,
        @Absent @Nullable @OneOf("base64") String valueEncoding,
        @Absent @Nullable String valueText,
        @Absent @Nullable @Schema("RecordHeaders") ObjectNode headers,
        @Absent @Nullable List<String> headerOrder,
        @Absent @Nullable Long timestamp,
        @Absent @Nullable JsonNode id,
        @Absent @Nullable String type) {}
