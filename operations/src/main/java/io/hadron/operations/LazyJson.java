package io.hadron.operations;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;

/**
 * A value that is made while {@link Json#write} writes it, since its tree would take too much
 * memory.
 */
public final class LazyJson extends JsonSerializable.Base {
    /** Writes exactly one value. */
    public interface Content {
        void write(JsonGenerator out, SerializerProvider trees) throws IOException;
    }

    private final Content content;

    private LazyJson(Content content) {
        this.content = content;
    }

    public static JsonNode of(Content content) {
        return JsonNodeFactory.instance.pojoNode(new LazyJson(content));
    }

    @Override
    public void serialize(JsonGenerator out, SerializerProvider trees) throws IOException {
        content.write(out, trees);
    }

    @Override
    public void serializeWithType(JsonGenerator out, SerializerProvider trees, TypeSerializer type)
            throws IOException {
        serialize(out, trees);
    }
}
