package io.hadron.operations;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.util.AbstractList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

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

    /** Returns a list of which only one item exists at a time. */
    public static <T extends @Nullable Object> List<T> list(int size, IntFunction<T> item) {
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return item.apply(index);
            }

            @Override
            public int size() {
                return size;
            }
        };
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
