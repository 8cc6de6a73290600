package io.hadron.client.admin;

import java.util.List;

/**
 * A change of one schema object.
 *
 * @param action create, change, replace, delete or none
 * @param object the changed object
 * @param fields the changed fields
 * @param losesData whether the change deletes data
 * @param loss description of the deleted data; empty = none
 * @param warnings for people: the promises that the change breaks, such as the order of keys
 */
public record Change(
        String action,
        ObjectRef object,
        List<FieldChange> fields,
        boolean losesData,
        String loss,
        List<String> warnings) {
    public Change {
        fields = List.copyOf(fields);
        warnings = List.copyOf(warnings);
    }

    /** A change without warnings. */
    public Change(
            String action,
            ObjectRef object,
            List<FieldChange> fields,
            boolean losesData,
            String loss) {
        this(action, object, fields, losesData, loss, List.of());
    }

    /** The old and new value of a field, as text. */
    public record FieldChange(String field, String from, String to) {}
}
