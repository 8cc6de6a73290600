package io.hadron.operations.data;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.operations.Absent;
import io.hadron.operations.decode.SchemaNote;
import org.jspecify.annotations.Nullable;

/**
 * A record of a stream, or its beginning.
 *
 * @param cut true if a part of key, value or headers is left out
 * @param valueBytes the size of the whole value, if the record is cut; -1 = unknown
 * @param tooLarge true if the record is too large to be read over HTTP
 * @param keySchema present if decoding was asked for, and the key names a schema
 * @param valueSchema the same for the value
 */
public record RecordPreview(
        @JsonUnwrapped RecordRow record,
        @Absent boolean cut,
        @Absent @Nullable Integer valueBytes,
        @Absent boolean tooLarge,
        @Absent @Nullable SchemaNote keySchema,
        @Absent @Nullable SchemaNote valueSchema) {
    public static RecordPreview whole(RecordRow record) {
        return new RecordPreview(record, false, null, false, null, null);
    }
}
