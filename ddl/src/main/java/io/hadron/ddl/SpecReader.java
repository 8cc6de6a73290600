package io.hadron.ddl;

import io.hadron.core.fields.Field;
import io.hadron.core.fields.FieldPath;
import io.hadron.core.fields.FieldSource;
import io.hadron.core.fields.FieldTable;
import io.hadron.core.model.Cron;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Lets the definition of a kind read a mapping of YAML. */
record SpecReader(FieldReader reader) implements FieldSource {
    @Override
    public <T> Optional<T> find(Field<T> field) {
        if (field.required()) {
            require(field);
        }
        return reader.value(field.name(), field.type());
    }

    @Override
    public <T> List<T> get(Field.Values<T> field) {
        return reader.values(field.name(), field.type().parser());
    }

    @Override
    public <T> List<T> items(Field.Items field, Function<FieldSource, Optional<T>> item) {
        return reader.mappings(field.name(), fields -> item.apply(new SpecReader(fields)));
    }

    @Override
    public FieldSource section(FieldTable<?> section) {
        return new SpecReader(reader.mapping(section.name()));
    }

    @Override
    public Optional<Cron> cron(Field<String> field) {
        return find(field).flatMap(text -> valid(field, () -> CronText.parse(text)));
    }

    @Override
    public Optional<String> keySet(Field<String> field) {
        return reader.tree(field.name(), KeysField::read);
    }

    @Override
    public Optional<String> certificates(Field<String> field) {
        return reader.parsed(field.name(), CertificateText::parse);
    }

    @Override
    public <T> Optional<T> valid(FieldPath field, Supplier<T> value) {
        return reader.valid(field.name(), value);
    }

    @Override
    public int count() {
        return reader.count();
    }

    @Override
    public boolean has(FieldPath field) {
        return reader.has(field.name());
    }

    @Override
    public boolean isList(FieldPath field) {
        return reader.isList(field.name());
    }

    @Override
    public boolean isEmptyList(FieldPath field) {
        return reader.isEmptyList(field.name());
    }

    @Override
    public boolean isWrong(FieldPath field) {
        return reader.isWrong(field.name());
    }

    @Override
    public void require(FieldPath field) {
        if (!isWrong(field)) {
            reader.require(field.name());
        }
    }

    @Override
    public void problem(FieldPath field, String message, String advice) {
        reader.problem(field.name(), message, advice);
    }

    @Override
    public void finish() {
        reader.finish();
    }
}
