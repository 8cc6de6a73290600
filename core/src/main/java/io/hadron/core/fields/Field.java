package io.hadron.core.fields;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A field with a single value.
 *
 * @param fallback the value of an absent field; null = none
 */
public record Field<T>(List<String> path, ValueType<T> type, boolean required, @Nullable T fallback)
        implements FieldPath {
    /** A field with a list of single values. */
    public record Values<T>(List<String> path, ValueType<T> type) implements FieldPath {}

    /** A field with a list of mappings. */
    public record Items(List<String> path) implements FieldPath {}
}
