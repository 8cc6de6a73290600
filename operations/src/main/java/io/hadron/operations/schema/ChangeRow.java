package io.hadron.operations.schema;

import io.hadron.client.admin.Change;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.Absent;
import io.hadron.operations.OneOf;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The change of one object.
 *
 * @param action {@code replace} deletes the object, and creates it again
 * @param object such as {@code Stream/shop/orders}
 * @param kind the kind of the object
 * @param namespace its namespace; empty for a kind outside namespaces
 * @param name its name
 * @param losesData whether the change deletes data, and so must be allowed by name
 * @param loss the data that is deleted, for people; empty = none
 * @param fields the fields that differ
 * @param warnings the promises that the change breaks, such as the order of keys; missing if there
 *     are none
 */
public record ChangeRow(
        @OneOf({"create", "change", "replace", "delete", "none"}) String action,
        String object,
        String kind,
        String namespace,
        String name,
        boolean losesData,
        String loss,
        List<Field> fields,
        @Absent @Nullable List<String> warnings) {
    /**
     * The old and the new value of a field.
     *
     * @param field its path, such as {@code spec.retention.time}
     * @param from the old value; empty = it was not set
     * @param to the new value; empty = it is removed
     */
    public record Field(String field, String from, String to) {}

    static ChangeRow of(Change change) {
        ObjectRef ref = change.object();
        return new ChangeRow(
                change.action(),
                ref.toString(),
                ref.kind(),
                ref.namespace(),
                ref.name(),
                change.losesData(),
                change.loss(),
                change.fields().stream()
                        .map(one -> new Field(one.field(), one.from(), one.to()))
                        .toList(),
                change.warnings().isEmpty() ? null : change.warnings());
    }
}
