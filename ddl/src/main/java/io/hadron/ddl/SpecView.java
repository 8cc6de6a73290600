package io.hadron.ddl;

import io.hadron.core.fields.Field;
import io.hadron.core.fields.FieldPath;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a spec as a node has written them, or of one item of a list in it. A value is
 * parsed only when it is asked for, and unknown fields are kept, since the node may be newer.
 * Immutable.
 *
 * @param fields nested maps and lists of texts, numbers and booleans, in the document's order
 */
public record SpecView(Map<String, Object> fields) {
    public static final SpecView EMPTY = new SpecView(Map.of());

    public boolean has(FieldPath field) {
        return at(field.path()) != null;
    }

    /**
     * Returns a single value as it is written, or an empty text. Unlike {@link #find}, it takes
     * words of newer nodes and the names of owned streams.
     */
    public String text(FieldPath field) {
        return text(at(field.path()));
    }

    /**
     * @throws IllegalArgumentException if this build would refuse the value in a document
     */
    public <T> Optional<T> find(Field<T> field) {
        return has(field)
                ? Optional.of(field.type().parser().apply(text(field)))
                : Optional.empty();
    }

    /** As {@link #find}, for a field that is required or has a default. */
    public <T> T get(Field<T> field) {
        return find(field).orElseGet(() -> Objects.requireNonNull(field.fallback(), field.name()));
    }

    /** Compares without parsing. An absent field has its default. */
    public <T> boolean is(Field<T> field, T value) {
        return has(field)
                ? text(field).equals(field.type().writer().apply(value).toString())
                : value.equals(field.fallback());
    }

    public List<String> texts(Field.Values<?> field) {
        return list(field).stream().map(SpecView::text).toList();
    }

    public List<SpecView> items(Field.Items field) {
        return list(field).stream().map(SpecView::of).toList();
    }

    /** Returns all single values by their paths, such as {@code config.path}. */
    public SortedMap<String, String> flat() {
        SortedMap<String, String> texts = new TreeMap<>();
        fields.forEach((name, value) -> {
            if (value instanceof Map) {
                of(value).flat().forEach((path, text) -> texts.put(name + "." + path, text));
            } else {
                texts.put(name, text(value));
            }
        });
        return texts;
    }

    public <T> SpecView with(Field<T> field, T value) {
        return with(field.path(), field.type().writer().apply(value));
    }

    /**
     * @param value a text or a number
     */
    public SpecView with(WorkField field, Object value) {
        return with(field.path(), value);
    }

    /** Replaces a section by an empty one at the same place. */
    public SpecView cleared(FieldPath section) {
        return with(section.path(), Map.of());
    }

    public SpecView without(FieldPath field) {
        return with(field.path(), null);
    }

    /** Sets a field, with the mappings around it. Null removes the field. */
    SpecView with(List<String> path, @Nullable Object value) {
        if (value == null && at(path) == null) {
            return this;
        }
        String name = path.getFirst();
        Map<String, Object> next = new LinkedHashMap<>(fields);
        if (path.size() > 1) {
            next.put(name, of(fields.get(name)).with(path.subList(1, path.size()), value).fields);
        } else if (value == null) {
            next.remove(name);
        } else {
            next.put(name, value instanceof Long number ? narrowed(number) : value);
        }
        return new SpecView(Collections.unmodifiableMap(next));
    }

    @Nullable Object at(List<String> path) {
        Object value = fields;
        for (String name : path) {
            value = value instanceof Map<?, ?> mapping ? mapping.get(name) : null;
        }
        return value;
    }

    /** Equal numbers must have the same class. */
    static Number narrowed(long number) {
        if (number == (int) number) {
            return (int) number;
        }
        return number;
    }

    @SuppressWarnings("unchecked") // The names of fields are texts.
    static SpecView of(@Nullable Object value) {
        return value instanceof Map<?, ?> fields
                ? new SpecView((Map<String, Object>) fields)
                : EMPTY;
    }

    static String text(@Nullable Object value) {
        return value == null || value instanceof Map || value instanceof List
                ? ""
                : value.toString();
    }

    private List<?> list(FieldPath field) {
        return at(field.path()) instanceof List<?> items ? items : List.of();
    }
}
