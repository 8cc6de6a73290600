package io.hadron.core.fields;

import io.hadron.core.model.Cron;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One mapping of a document that is being read. A field with a problem is reported, and then counts
 * as absent. Messages list the known fields in the order in which they were asked for.
 */
public interface FieldSource {
    /** Reads a field, and reports it if it is required and missing. */
    <T> Optional<T> find(Field<T> field);

    /** Reads a field that has a default. */
    default <T> T get(Field<T> field) {
        return find(field).orElse(Objects.requireNonNull(field.fallback()));
    }

    <T> List<T> get(Field.Values<T> field);

    /** Reads the mappings of a list, and reports their unknown fields. */
    <T> List<T> items(Field.Items field, Function<FieldSource, Optional<T>> reader);

    /** Returns a nested mapping, which is empty if it is absent. */
    FieldSource section(FieldTable<?> section);

    /**
     * Reads a cron text. This parser and the next two need libraries that the core does not see.
     */
    Optional<Cron> cron(Field<String> field);

    Optional<String> keySet(Field<String> field);

    Optional<String> certificates(Field<String> field);

    /** Calls a constructor, and reports its IllegalArgumentException as a problem of the field. */
    <T> Optional<T> valid(FieldPath field, Supplier<T> value);

    int count();

    boolean has(FieldPath field);

    boolean isList(FieldPath field);

    boolean isEmptyList(FieldPath field);

    /** Whether a problem with the value of the field was reported. */
    boolean isWrong(FieldPath field);

    void require(FieldPath field);

    void problem(FieldPath field, String message, String advice);

    default void problem(FieldPath field, String message) {
        problem(field, message, "correct it");
    }

    /** Reports all fields that were not asked for. */
    void finish();
}
