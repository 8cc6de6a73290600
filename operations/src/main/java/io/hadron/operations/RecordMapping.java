package io.hadron.operations;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Maps records to JSON objects, and back. Jackson's own mapping would also write methods such as
 * {@code isEmpty}, so a new helper could change a public answer.
 */
final class RecordMapping extends JsonSerializer<Record> {
    interface Fields<E extends Exception> {
        void add(String name, @Nullable Object value) throws E;
    }

    @Override
    public void serialize(Record record, JsonGenerator out, SerializerProvider values)
            throws IOException {
        out.writeStartObject();
        forEachField(record, (name, value) -> values.defaultSerializeField(name, value, out));
        out.writeEndObject();
    }

    static <E extends Exception> void forEachField(Object record, Fields<E> fields) throws E {
        for (JsonComponent component : JsonComponent.allOf(record.getClass())) {
            Object value = component.valueIn(record);
            if (component.omits(value)) {
                continue;
            }
            if (component.unwrapped() && value instanceof Map<?, ?> others) {
                for (Map.Entry<?, ?> other : others.entrySet()) {
                    fields.add(other.getKey().toString(), other.getValue());
                }
            } else if (component.unwrapped()) {
                forEachField(Objects.requireNonNull(value), fields);
            } else {
                fields.add(component.name(), value);
            }
        }
    }

    static <R extends Record> R read(JsonNode object, Class<R> type) {
        List<JsonComponent> components = JsonComponent.allOf(type);
        Class<?>[] types = new Class<?>[components.size()];
        @Nullable Object[] values = new Object[types.length];
        for (int i = 0; i < types.length; i++) {
            types[i] = components.get(i).source().getType();
            values[i] = value(object.path(components.get(i).name()), types[i]);
        }
        try {
            Constructor<R> canonical = type.getDeclaredConstructor(types);
            canonical.setAccessible(true);
            return canonical.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static @Nullable Object value(JsonNode field, Class<?> type) {
        if (type == String.class) {
            return field.textValue();
        }
        if (type == boolean.class || type == Boolean.class) {
            return (type.isPrimitive() || field.isBoolean()) ? field.booleanValue() : null;
        }
        if (!JsonNode.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException("cannot read a component of " + type);
        }
        return field.isMissingNode() || !type.isInstance(field) ? null : field;
    }
}
