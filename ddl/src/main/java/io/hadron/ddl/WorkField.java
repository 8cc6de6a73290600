package io.hadron.ddl;

import io.hadron.core.fields.FieldPath;
import io.hadron.core.fields.ValueShape;
import io.hadron.core.fields.ValueType;
import java.util.List;
import java.util.stream.Stream;

/**
 * A field of a connector, job, account or plugin, or a setting of a built-in type. Its type only
 * checks the value, which is stored as it is written.
 *
 * @param recent whether older workers would ignore it; see {@link io.hadron.core.model.WorkerLevel}
 */
public record WorkField(
        List<String> path, ValueType<?> type, boolean required, boolean recent, String doc)
        implements FieldPath {
    static WorkField required(String name, ValueType<?> type, String doc) {
        return new WorkField(List.of(name), type, true, false, doc);
    }

    static WorkField optional(String name, ValueType<?> type, String doc) {
        return new WorkField(List.of(name), type, false, false, doc);
    }

    static WorkField recent(String name, ValueType<?> type, String doc) {
        return new WorkField(List.of(name), type, false, true, doc);
    }

    /** Returns a field of this section, such as one label of {@code workers}. */
    public WorkField entry(String name) {
        return optional(name, ValueType.TEXT, doc).in(this);
    }

    /** Returns this field inside a section, such as the job of a sink. */
    public WorkField in(WorkField section) {
        return new WorkField(
                Stream.concat(section.path.stream(), path.stream()).toList(),
                type,
                required,
                recent,
                doc);
    }

    ValueShape.Property property() {
        return property(type.shape());
    }

    ValueShape.Property property(ValueShape shape) {
        return new ValueShape.Property(name(), shape, required, null, doc);
    }
}
