package io.hadron.ddl;

import io.hadron.core.fields.ValueShape;
import io.hadron.core.fields.ValueType;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.Names;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.Spelling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of one mapping. Each requested field becomes a known field, and {@link
 * #finish()} reports all others as unknown. A field with a problem is treated as absent after the
 * problem is reported.
 */
public final class FieldReader {
    private final String path;
    private final Place place;
    private final Problems problems;
    private final SortedMap<String, Place> places;
    private final Map<String, YamlNode.Entry> fields = new LinkedHashMap<>();
    private final Set<String> known = new LinkedHashSet<>();

    /**
     * Fields with a problem. Missing fields below them are not reported, because they are a
     * consequence of that problem.
     */
    private final Set<String> wrong = new HashSet<>();

    /** The reports of missing fields in the whole document, by the field's name. */
    private Map<String, Problem> missing = new TreeMap<>();

    private boolean followsFromOther;

    /**
     * @param path the path of the mapping, empty for a document
     * @param places receives the place of every field
     */
    FieldReader(
            String path,
            YamlNode.@Nullable Mapping mapping,
            Place place,
            Problems problems,
            SortedMap<String, Place> places) {
        this.path = path;
        this.place = place;
        this.problems = problems;
        this.places = places;
        if (mapping != null) {
            mapping.entries().forEach(this::add);
        }
    }

    private void add(YamlNode.Entry entry) {
        String name = entry.key().text();
        YamlNode.Entry first = fields.putIfAbsent(name, entry);
        if (first == null) {
            places.put(pathOf(name), entry.key().place());
            return;
        }
        problems.add(
                ProblemCode.DUPLICATE_FIELD,
                entry.key().place(),
                pathOf(name) + " appears twice, first in line " + first.key().place().line(),
                "keep one of them");
    }

    Place place() {
        return place;
    }

    /** Returns the place of the field, or of the mapping if the field is absent. */
    Place placeOf(String name) {
        YamlNode.Entry entry = fields.get(name);
        return entry == null ? place : entry.key().place();
    }

    Set<String> names() {
        return fields.keySet();
    }

    int count() {
        return fields.size();
    }

    public boolean has(String name) {
        return fields.containsKey(name);
    }

    /** Returns the text of a field, whether it is quoted or not. */
    public Optional<String> text(String name) {
        return scalar(name).map(YamlNode.Scalar::text);
    }

    public Optional<String> requiredText(String name) {
        require(name);
        return text(name);
    }

    public Optional<Integer> integer(String name, int min, int max) {
        return value(name, ValueType.number(min, max));
    }

    public Optional<Duration> duration(String name) {
        return parsed(name, DurationText::parse);
    }

    /**
     * Reads a value whether it is quoted or not, because templates and spreadsheets quote numbers.
     */
    <T> Optional<T> value(String name, ValueType<T> type) {
        return type.shape() instanceof ValueShape.Words(List<String> words)
                ? word(
                        name,
                        text -> Optional.of(text).filter(words::contains).map(type.parser()),
                        new LinkedHashSet<>(words))
                : parsed(name, type.parser());
    }

    /**
     * Returns a parsed value. The parser must throw IllegalArgumentException with a description of
     * the error.
     */
    public <T> Optional<T> parsed(String name, Function<String, T> parser) {
        return text(name).flatMap(text -> valid(name, () -> parser.apply(text)));
    }

    /** Returns a value that must be one of the given words. */
    public <T> Optional<T> word(
            String name, Function<String, Optional<T>> parser, Set<String> words) {
        Optional<String> text = text(name);
        Optional<T> value = text.flatMap(parser);
        if (text.isPresent() && value.isEmpty()) {
            String hint = hint(text.get(), words);
            problems.add(
                    ProblemCode.INVALID_VALUE,
                    placeOf(name),
                    pathOf(name)
                            + ": "
                            + Names.quoted(text.get())
                            + " is not one of "
                            + String.join(", ", words),
                    hint.isEmpty() ? "use one of these" : hint);
        }
        return value;
    }

    /**
     * Returns the value of a constructor call, or reports its IllegalArgumentException as a problem
     * of the field.
     */
    <T> Optional<T> valid(String name, Supplier<T> value) {
        try {
            return Optional.of(value.get());
        } catch (IllegalArgumentException wrong) {
            problem(name, String.valueOf(wrong.getMessage()));
            return Optional.empty();
        }
    }

    /** Returns a reader for a nested mapping, which is empty if the field is absent. */
    public FieldReader mapping(String name) {
        known.add(name);
        YamlNode.Entry entry = fields.get(name);
        if (entry == null) {
            return below(name, null, place);
        }
        YamlNode value = entry.value();
        if (value instanceof YamlNode.Mapping mapping) {
            return below(name, mapping, entry.key().place());
        }
        if (!(value instanceof YamlNode.Scalar scalar && scalar.isNothing())) {
            problem(name, "must be a mapping, with fields below it");
        }
        return below(name, null, entry.key().place());
    }

    /** Returns a reader of a {@link FlatMapping} of this mapping. */
    FieldReader flat() {
        var reader =
                new FieldReader(
                        path, FlatMapping.of(fields.values(), place), place, problems, places);
        reader.missing = missing;
        reader.followsFromOther = followsFromOther;
        return reader;
    }

    private FieldReader below(String name, YamlNode.@Nullable Mapping mapping, Place at) {
        FieldReader reader = new FieldReader(pathOf(name), mapping, at, problems, places);
        reader.missing = missing;
        reader.followsFromOther = wrong.contains(name);
        return reader;
    }

    /**
     * Reads the mappings of a list, and reports their unknown fields. Items with a problem are left
     * out.
     */
    <T> List<T> mappings(String name, Function<FieldReader, Optional<T>> reader) {
        List<T> values = new ArrayList<>();
        eachItem(
                name,
                (itemPath, item) -> {
                    if (item instanceof YamlNode.Mapping mapping) {
                        FieldReader fields =
                                new FieldReader(itemPath, mapping, item.place(), problems, places);
                        reader.apply(fields).ifPresent(values::add);
                        fields.finish();
                    } else {
                        problems.add(
                                ProblemCode.INVALID_VALUE,
                                item.place(),
                                itemPath + ": must be a mapping, such as {name: ...}",
                                "correct it");
                    }
                });
        return values;
    }

    /**
     * Reads a list of single values. The parser must throw IllegalArgumentException with a
     * description of the error.
     */
    <T> List<T> values(String name, Function<String, T> parser) {
        List<T> values = new ArrayList<>();
        eachItem(
                name,
                (itemPath, item) -> {
                    try {
                        if (!(item instanceof YamlNode.Scalar scalar) || scalar.isNothing()) {
                            throw new IllegalArgumentException("must be a single value");
                        }
                        values.add(parser.apply(scalar.text()));
                    } catch (IllegalArgumentException e) {
                        problems.add(
                                ProblemCode.INVALID_VALUE,
                                item.place(),
                                itemPath + ": " + e.getMessage(),
                                "correct it");
                    }
                });
        return values;
    }

    /** Returns a value of any shape. The parser must throw IllegalArgumentException. */
    <T> Optional<T> tree(String name, Function<YamlNode, T> parser) {
        known.add(name);
        return Optional.ofNullable(fields.get(name))
                .flatMap(entry -> valid(name, () -> parser.apply(entry.value())));
    }

    boolean isList(String name) {
        YamlNode.Entry entry = fields.get(name);
        return entry != null && entry.value() instanceof YamlNode.Items;
    }

    /** Whether the field is a list without items. */
    boolean isEmptyList(String name) {
        YamlNode.Entry entry = fields.get(name);
        return entry != null
                && entry.value() instanceof YamlNode.Items items
                && items.values().isEmpty();
    }

    private void eachItem(String name, BiConsumer<String, YamlNode> action) {
        known.add(name);
        YamlNode.Entry entry = fields.get(name);
        if (entry == null) {
            return;
        }
        if (!(entry.value() instanceof YamlNode.Items items)) {
            problem(name, "must be a list, such as [a, b]");
            return;
        }
        for (int i = 0; i < items.values().size(); i++) {
            String itemPath = pathOf(name) + "[" + i + "]";
            places.put(itemPath, items.values().get(i).place());
            action.accept(itemPath, items.values().get(i));
        }
    }

    /** Returns all fields as texts, for a mapping with arbitrary keys. */
    Map<String, String> freeTexts() {
        Map<String, String> texts = new LinkedHashMap<>();
        fields.keySet().forEach(name -> text(name).ifPresent(text -> texts.put(name, text)));
        return texts;
    }

    public void require(String name) {
        if (!fields.containsKey(name)) {
            known.add(name);
            wrong.add(name);
            if (!followsFromOther) {
                missing.put(
                        name,
                        problems.add(
                                ProblemCode.MISSING_FIELD,
                                place,
                                pathOf(name) + " is missing",
                                "add it"));
            }
        }
    }

    public void problem(String name, String message) {
        problem(name, message, "correct it");
    }

    void problem(String name, String message, String advice) {
        wrong.add(name);
        problems.add(
                ProblemCode.INVALID_VALUE, placeOf(name), pathOf(name) + ": " + message, advice);
    }

    /** Returns whether a problem with the value of the field was reported. */
    boolean isWrong(String name) {
        return wrong.contains(name);
    }

    /** Reports all fields that were not requested. */
    public void finish() {
        fields.forEach((name, entry) -> {
            if (!known.contains(name)) {
                unknown(name, entry);
            }
        });
    }

    private void unknown(String name, YamlNode.Entry entry) {
        String hint = hint(name, known);
        // A misspelled or misplaced field is one mistake, although it is also missing.
        Problem same = nearest(name, missing.keySet()).map(missing::remove).orElse(null);
        if (same != null) {
            problems.withdraw(same);
            hint = hint.isEmpty() ? same.message() + ": check the indentation" : hint;
        }
        String all = "known here: " + String.join(", ", known);
        problems.add(
                ProblemCode.UNKNOWN_FIELD,
                entry.key().place(),
                "unknown field " + Names.quoted(name) + (path.isEmpty() ? "" : " in " + path),
                hint.isEmpty() ? (known.isEmpty() ? "remove it" : all) : hint);
    }

    private Optional<YamlNode.Scalar> scalar(String name) {
        known.add(name);
        YamlNode.Entry entry = fields.get(name);
        if (entry == null) {
            return Optional.empty();
        }
        if (!(entry.value() instanceof YamlNode.Scalar scalar)) {
            problem(name, "must be a single value");
            return Optional.empty();
        }
        if (scalar.isNothing()) {
            problem(name, "has no value");
            return Optional.empty();
        }
        return Optional.of(scalar);
    }

    private String pathOf(String name) {
        String shown = Names.objectProblem(name) == null ? name : Names.quoted(name);
        return path.isEmpty() ? shown : path + "." + shown;
    }

    /** Returns a hint for the end of a message, or an empty text if no known word is similar. */
    private static String hint(String word, Collection<String> known) {
        return nearest(word, known).map(near -> "did you mean '" + near + "'?").orElse("");
    }

    private static Optional<String> nearest(String word, Collection<String> known) {
        return Spelling.bestWithin(word.length() < 3 ? 1 : 2, word, known).stream().findFirst();
    }
}
