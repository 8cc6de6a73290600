package io.hadron.operations.decode;

import io.hadron.operations.Absent;
import io.hadron.operations.OneOf;
import org.jspecify.annotations.Nullable;

/**
 * The schema that a key or value names.
 *
 * @param id the schema's id in the registry
 * @param format present if the key or value is shown as JSON
 * @param error present if it is shown as bytes: the cause
 */
public record SchemaNote(
        int id,
        @Absent @Nullable @OneOf({"avro", "protobuf", "json"}) String format,
        @Absent @Nullable String error) {
    public static boolean hasFailed(@Nullable SchemaNote note) {
        return note != null && note.error != null;
    }

    public static boolean isDecoded(@Nullable SchemaNote note) {
        return note != null && note.error == null;
    }
}
