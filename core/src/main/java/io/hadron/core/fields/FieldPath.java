package io.hadron.core.fields;

import java.util.List;

/** The place of a field below {@code spec}, or in an item of a list. */
public interface FieldPath {
    /** The names of the enclosing mappings, followed by the field's own. */
    List<String> path();

    default String name() {
        return path().getLast();
    }
}
