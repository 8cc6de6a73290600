package io.hadron.operations.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.operations.Absent;
import io.hadron.operations.Json;
import io.hadron.operations.OneOf;
import io.hadron.operations.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The time, key, value and headers of a record or a topic message.
 *
 * @param timestamp milliseconds since 1970
 * @param key null = none
 * @param keyEncoding present if the key is not UTF-8
 * @param valueEncoding present if the value is not UTF-8
 * @param valueText the exact text of an embedded value, if embedding has changed it
 * @param headers by name; a repeated name has a list of values
 * @param headerOrder the name of each header, if the object cannot show their order
 */
public record RecordContents(
        long timestamp,
        @Schema("RecordKey") JsonNode key,
        @Absent @Nullable @OneOf("base64") String keyEncoding,
        @Schema("RecordValue") JsonNode value,
        @Absent @Nullable @OneOf("base64") String valueEncoding,
        @Absent @Nullable @Schema("string") JsonNode valueText,
        @Schema("RecordHeaders") ObjectNode headers,
        @Absent @Nullable List<String> headerOrder) {
    /** Returns null without a key. Not for the rows of {@link RecordJson#forWriting}. */
    public @Nullable String keyText() {
        return key.textValue();
    }

    /** Returns the value for people. Not for the rows of {@link RecordJson#forWriting}. */
    public String shownValue() {
        return value.isContainerNode() || value.isPojo() ? Json.compact(value) : value.asText();
    }
}
