package io.hadron.core.fields;

import io.hadron.core.model.LevelNeed;
import io.hadron.core.model.NamespaceName;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Takes the value of a field from its record. Empty lists and mappings count as absent. */
sealed interface FieldContent<S> {
    ValueShape shape();

    /** Returns the value for a document in the given namespace, or null to leave the field out. */
    @Nullable Object write(S spec, String namespace);

    void flatten(S spec, String path, Map<String, String> texts);

    /** Adds the needs of the fields below this one, which must be present. */
    default void addNeeds(S spec, String path, List<LevelNeed> needs) {}

    record Single<S, T>(ValueType<T> type, FieldTable.Getter<S, T> getter)
            implements FieldContent<S> {
        @Override
        public ValueShape shape() {
            return type.shape();
        }

        @Override
        public @Nullable Object write(S spec, String namespace) {
            T value = getter.get(spec);
            boolean implied =
                    value instanceof NamespaceName(String named) && named.equals(namespace);
            return value == null || implied ? null : type.writer().apply(value);
        }

        @Override
        public void flatten(S spec, String path, Map<String, String> texts) {
            T value = getter.get(spec);
            if (value != null) {
                texts.put(path, type.writer().apply(value).toString());
            }
        }
    }

    record Values<S, T>(ValueType<T> type, Function<S, List<T>> getter) implements FieldContent<S> {
        @Override
        public ValueShape shape() {
            return new ValueShape.ListOf(type.shape());
        }

        @Override
        public @Nullable Object write(S spec, String namespace) {
            List<T> values = getter.apply(spec);
            return values.isEmpty() ? null : values.stream().map(type.writer()).toList();
        }

        @Override
        public void flatten(S spec, String path, Map<String, String> texts) {
            List<T> values = getter.apply(spec);
            if (!values.isEmpty()) {
                texts.put(path, joined(values, type.writer()));
            }
        }
    }

    /** A list whose absence differs from its being empty. */
    record OptionalValues<S, T>(ValueType<T> type, FieldTable.Getter<S, List<T>> getter)
            implements FieldContent<S> {
        @Override
        public ValueShape shape() {
            return new ValueShape.ListOf(type.shape());
        }

        @Override
        public @Nullable Object write(S spec, String namespace) {
            List<T> values = getter.get(spec);
            return values == null ? null : values.stream().map(type.writer()).toList();
        }

        @Override
        public void flatten(S spec, String path, Map<String, String> texts) {
            List<T> values = getter.get(spec);
            if (values != null) {
                texts.put(path, values.isEmpty() ? "[]" : joined(values, type.writer()));
            }
        }
    }

    record Section<S, N>(FieldTable<N> table, FieldTable.Getter<S, N> getter)
            implements FieldContent<S> {
        @Override
        public ValueShape shape() {
            return table.shape();
        }

        @Override
        public @Nullable Object write(S spec, String namespace) {
            N section = getter.get(spec);
            Map<String, Object> fields =
                    section == null ? Map.of() : table.write(section, namespace);
            return fields.isEmpty() ? null : fields;
        }

        @Override
        public void flatten(S spec, String path, Map<String, String> texts) {
            N section = getter.get(spec);
            if (section != null) {
                table.flatten(section, path, texts);
            }
        }

        @Override
        public void addNeeds(S spec, String path, List<LevelNeed> needs) {
            table.addNeeds(Objects.requireNonNull(getter.get(spec)), path, needs);
        }
    }

    record Items<S, N>(FieldTable<N> table, Function<S, List<N>> getter)
            implements FieldContent<S> {
        @Override
        public ValueShape shape() {
            return new ValueShape.ListOf(table.shape());
        }

        @Override
        public @Nullable Object write(S spec, String namespace) {
            List<N> items = getter.apply(spec);
            return items.isEmpty()
                    ? null
                    : items.stream().map(item -> table.write(item, namespace)).toList();
        }

        @Override
        public void flatten(S spec, String path, Map<String, String> texts) {
            List<N> items = getter.apply(spec);
            for (int i = 0; i < items.size(); i++) {
                table.flatten(items.get(i), path + "[" + i + "]", texts);
            }
        }

        @Override
        public void addNeeds(S spec, String path, List<LevelNeed> needs) {
            List<N> items = getter.apply(spec);
            for (int i = 0; i < items.size(); i++) {
                table.addNeeds(items.get(i), path + "[" + i + "]", needs);
            }
        }
    }

    static <T> String joined(List<T> items, Function<T, ?> text) {
        return items.stream().map(text).map(Object::toString).collect(Collectors.joining(", "));
    }
}
