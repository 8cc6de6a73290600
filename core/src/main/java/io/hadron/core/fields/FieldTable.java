package io.hadron.core.fields;

import io.hadron.core.model.LevelNeed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one mapping, in the order in which they are written. Rows are added only while the
 * class that declares the table is initialized.
 *
 * @param <S> the record that holds the values
 */
public final class FieldTable<S> implements FieldPath {
    interface Getter<S, T> {
        @Nullable T get(S spec);
    }

    private final List<String> path;
    private final List<FieldRow<S, ?>> rows = new ArrayList<>();

    /** Creates the table of a spec, or of the items of a list. */
    FieldTable() {
        this(List.of());
    }

    private FieldTable(List<String> path) {
        this.path = path;
    }

    @Override
    public List<String> path() {
        return path;
    }

    <T> FieldRow<S, Field<T>> required(String name, ValueType<T> type, Getter<S, T> getter) {
        return single(new Field<>(below(name), type, true, null), getter).required();
    }

    <T> FieldRow<S, Field<T>> optional(String name, ValueType<T> type, Getter<S, T> getter) {
        return single(new Field<>(below(name), type, false, null), getter);
    }

    /** A field with a default. It is always written. */
    <T> FieldRow<S, Field<T>> defaulted(
            String name, ValueType<T> type, Getter<S, T> getter, T fallback) {
        return single(new Field<>(below(name), type, false, fallback), getter)
                .byDefault(type.writer().apply(fallback));
    }

    /** A field whose absence is stored as a value, such as 0 or an empty text. */
    <T> FieldRow<S, Field<T>> sparse(
            String name, ValueType<T> type, Getter<S, T> getter, T absent) {
        return single(new Field<>(below(name), type, false, absent), getter)
                .onlyIf(spec -> !absent.equals(getter.get(spec)));
    }

    /** A field that is false by default, and written only if it is true. */
    FieldRow<S, Field<Boolean>> flag(String name, Getter<S, Boolean> getter) {
        return sparse(name, ValueType.FLAG, getter, false).byDefault(false);
    }

    /** A flag with other words than true and false. */
    FieldRow<S, Field<Boolean>> choice(
            String name, String special, String usual, Getter<S, Boolean> getter) {
        return sparse(name, ValueType.choice(special, usual), getter, false).byDefault(usual);
    }

    <T> FieldRow<S, Field.Values<T>> values(
            String name, ValueType<T> type, Function<S, List<T>> getter) {
        return add(new Field.Values<>(below(name), type), new FieldContent.Values<>(type, getter));
    }

    <T> FieldRow<S, Field.Values<T>> optionalValues(
            String name, ValueType<T> type, Getter<S, List<T>> getter) {
        return add(
                new Field.Values<>(below(name), type),
                new FieldContent.OptionalValues<>(type, getter));
    }

    <N> FieldRow<S, Field.Items> items(
            String name, FieldTable<N> table, Function<S, List<N>> getter) {
        return add(new Field.Items(below(name)), new FieldContent.Items<>(table, getter));
    }

    <N> FieldRow<S, FieldTable<N>> section(String name, Getter<S, N> getter) {
        FieldTable<N> table = new FieldTable<>(below(name));
        return add(table, new FieldContent.Section<>(table, getter));
    }

    public ValueShape.Mapping shape() {
        return new ValueShape.Mapping(rows.stream().map(FieldRow::property).toList(), null);
    }

    /** Returns the fields as nested maps and lists, for a document in the given namespace. */
    Map<String, Object> write(S spec, String namespace) {
        Map<String, Object> fields = new LinkedHashMap<>();
        rows.forEach(row -> row.write(spec, namespace, fields));
        return fields;
    }

    /** Adds the texts that a plan compares, by their paths below the prefix. */
    void flatten(S spec, String prefix, Map<String, String> texts) {
        rows.stream()
                .sorted(Comparator.comparing(FieldRow::isLastInPlans))
                .forEachOrdered(row -> row.flatten(spec, prefix, texts));
    }

    void addNeeds(S spec, String prefix, List<LevelNeed> needs) {
        rows.forEach(row -> row.addNeeds(spec, prefix, needs));
    }

    private <T> FieldRow<S, Field<T>> single(Field<T> field, Getter<S, T> getter) {
        return add(field, new FieldContent.Single<>(field.type(), getter));
    }

    private <F extends FieldPath> FieldRow<S, F> add(F field, FieldContent<S> content) {
        FieldRow<S, F> row = new FieldRow<>(field, content);
        rows.add(row);
        return row;
    }

    private List<String> below(String name) {
        return Stream.concat(path.stream(), Stream.of(name)).toList();
    }
}
