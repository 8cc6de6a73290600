package io.hadron.ddl;

import io.hadron.core.fields.ValueShape;
import io.hadron.core.fields.ValueType;
import io.hadron.core.model.WorkerLevel;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Checks the fields of a mapping, and copies them to the texts of a {@link WorkSpec}. */
final class TextFields {
    private final FieldReader reader;
    private final String prefix;
    private final Map<String, String> texts;

    TextFields(FieldReader reader, String prefix, Map<String, String> texts) {
        this.reader = reader;
        this.prefix = prefix;
        this.texts = texts;
    }

    TextFields section(WorkField field) {
        String name = field.name();
        return new TextFields(reader.mapping(name).flat(), name + ".", texts);
    }

    /** Reads a field, without asking whether it is required. */
    void read(WorkField field) {
        optional(field.name(), field.type());
    }

    private void optional(String name, ValueType<?> type) {
        // A wrong word gets a hint. Other values are first searched for secrets.
        if (!(type.shape() instanceof ValueShape.Words) || reader.value(name, type).isPresent()) {
            reader.text(name).ifPresent(value -> copy(name, value, type));
        }
    }

    void read(List<WorkField> settings) {
        for (WorkField setting : settings) {
            if (setting.required()) {
                reader.require(setting.name());
            }
            read(setting);
            if (setting.recent() && reader.has(setting.name())) {
                texts.put(WorkerLevel.FIELD, WorkerLevel.VALUE);
            }
        }
    }

    /** Reads settings whose names only a plugin knows. The known ones keep their rules. */
    void readFree(List<WorkField> known) {
        read(known);
        for (String name : reader.names()) {
            if (known.stream().anyMatch(setting -> setting.name().equals(name))) {
                continue;
            }
            if (SecretText.isSecretName(name)) {
                refuseSecret(name);
            } else {
                optional(name, WorkValues.rule(_ -> WorkValues.name(name)));
            }
        }
    }

    /** Reads all fields, each with the rule for its name. */
    void readEach(Function<String, Consumer<String>> rules) {
        reader.names().forEach(name -> optional(name, WorkValues.rule(rules.apply(name))));
    }

    void problem(String name, String message, String advice) {
        reader.problem(name, message, advice);
    }

    void finish() {
        reader.finish();
    }

    private void copy(String name, String value, ValueType<?> type) {
        if (SecretText.holdsSecret(value)) {
            refuseSecret(name);
        } else if (value.length() > DdlLimits.MAX_SCALAR) {
            reader.problem(name, "has more than " + DdlLimits.MAX_SCALAR + " characters");
        } else {
            try {
                var _ = type.parser().apply(value);
                texts.put(prefix + name, value);
            } catch (IllegalArgumentException e) {
                reader.problem(name, String.valueOf(e.getMessage()));
            }
        }
    }

    private void refuseSecret(String name) {
        reader.problem(
                name,
                "a document must not hold a secret",
                "put it into a file in the workers' --secrets, and name the file in spec.secrets of an Account");
    }
}
