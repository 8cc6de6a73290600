package io.hadron.core.fields;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form of a value, as far as a JSON Schema can state it. The parser may refuse more. */
public sealed interface ValueShape {
    ValueShape TEXT = new Text(null, List.of());

    /**
     * @param pattern matches each whole valid text, in Java and in JavaScript; null = any text
     * @param examples values that an editor offers
     */
    record Text(@Nullable String pattern, List<String> examples) implements ValueShape {}

    record Whole(int min, int max) implements ValueShape {}

    record Flag() implements ValueShape {}

    record Words(List<String> words) implements ValueShape {}

    record ListOf(ValueShape item) implements ValueShape {}

    /**
     * @param others the form of the fields that are not listed; null = there are none
     */
    record Mapping(List<Property> properties, @Nullable ValueShape others) implements ValueShape {}

    /** A value that nodes write in the first form, and also read in the second. */
    record Either(ValueShape written, ValueShape accepted) implements ValueShape {}

    record Anything() implements ValueShape {}

    /** A mapping in which some fields depend on others. */
    record Cases(Mapping fields, List<Case> cases) implements ValueShape {}

    /** Further rules for a mapping that has a field whose whole text matches the pattern. */
    record Case(String field, String pattern, List<String> required, List<Property> properties) {}

    /**
     * @param fallback the default, as a document would state it
     */
    record Property(
            String name,
            ValueShape shape,
            boolean required,
            @Nullable Object fallback,
            String doc) {}
}
