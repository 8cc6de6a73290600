package io.hadron.operations.decode;

import io.hadron.client.Message;
import org.jspecify.annotations.Nullable;

/** A record that knows the schemas of its key and value; null = it names none. */
public interface SchemaNotes {
    @Nullable SchemaNote keySchema();

    @Nullable SchemaNote valueSchema();

    static @Nullable SchemaNote ofKey(Message message) {
        return message instanceof SchemaNotes notes ? notes.keySchema() : null;
    }

    static @Nullable SchemaNote ofValue(Message message) {
        return message instanceof SchemaNotes notes ? notes.valueSchema() : null;
    }
}
