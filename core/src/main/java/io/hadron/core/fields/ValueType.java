package io.hadron.core.fields;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.Names;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.TypePattern;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How a single value is read and written.
 *
 * @param parser throws IllegalArgumentException with a description of the error
 * @param writer returns a String, an Integer or a Boolean
 */
public record ValueType<T>(
        ValueShape shape, Function<String, T> parser, Function<T, Object> writer) {
    private static final String NAME_PATTERN = "[-A-Za-z0-9_.]";

    public static final ValueType<String> TEXT = text(text -> text);
    public static final ValueType<Boolean> FLAG =
            new ValueType<>(new ValueShape.Flag(), ValueType::flag, flag -> flag);
    public static final ValueType<Duration> DURATION =
            new ValueType<Duration>(ValueShape.TEXT, DurationText::parse, DurationText::format)
                    .matching(
                            "\\s*(0|([0-9]+\\s*([uUmM]?[sS]|[mhHdDwW]))+)\\s*", "30s", "5m", "7d");
    public static final ValueType<DataSize> SIZE =
            text(DataSize::parse)
                    .matching(
                            "\\s*[0-9]+\\s*([KMGTP]i?|([KMGTPkmgtp][iI]?)?[bB])?\\s*",
                            "1MiB",
                            "10GiB");
    public static final ValueType<String> NAME =
            text(text -> ObjectName.plain(text).value())
                    .matching(NAME_PATTERN + "{1," + Names.MAX_LONG + "}");
    public static final ValueType<ObjectName> STREAM_NAME =
            text(ObjectName::ofStream).matching(NAME_PATTERN + "{1," + Names.MAX_STREAM + "}");
    public static final ValueType<NamespaceName> NAMESPACE_NAME =
            text(NamespaceName::new).matching("_hadron|[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
    public static final ValueType<String> ZONE =
            checkedText(ValueType::zone).suchAs("UTC", "Europe/Berlin", "+05:30");
    static final ValueType<String> TYPE_PATTERN = checkedText(TypePattern::parse);
    static final ValueType<StartPosition> POSITION =
            text(StartPosition::parse).suchAs("first", "latest", "2026-01-31T08:00:00Z");

    /** A value whose {@code toString} is its text. */
    static <T> ValueType<T> text(Function<String, T> parser) {
        return new ValueType<>(ValueShape.TEXT, parser, Object::toString);
    }

    /** A text that is kept as it is written, if the parser takes it. */
    static ValueType<String> checkedText(Function<String, ?> parser) {
        return text(text -> {
            var _ = parser.apply(text);
            return text;
        });
    }

    public static ValueType<Integer> number(int min, int max) {
        return new ValueType<>(
                new ValueShape.Whole(min, max), text -> whole(text, min, max), number -> number);
    }

    public static <T> ValueType<T> oneOf(T[] values, Function<T, String> word) {
        List<String> words = Arrays.stream(values).map(word).toList();
        return new ValueType<>(
                new ValueShape.Words(words), text -> values[indexOf(text, words)], word::apply);
    }

    /** One of two words, of which the special one means true. */
    static ValueType<Boolean> choice(String special, String usual) {
        List<String> words = Stream.of(special, usual).sorted().toList();
        return new ValueType<>(
                new ValueShape.Words(words), special::equals, chosen -> chosen ? special : usual);
    }

    /**
     * @param range the bounds as the message names them
     */
    public static ValueType<Duration> duration(Duration min, Duration max, String range) {
        return DURATION.checked(time -> {
            if (time.compareTo(min) < 0 || time.compareTo(max) > 0) {
                throw new IllegalArgumentException("must be " + range);
            }
            return time;
        });
    }

    /** Adds a check that throws as a parser does. Its result is ignored. */
    ValueType<T> checked(Function<T, ?> check) {
        return new ValueType<>(
                shape,
                text -> {
                    T value = parser.apply(text);
                    var _ = check.apply(value);
                    return value;
                },
                writer);
    }

    ValueType<T> matching(String pattern, String... examples) {
        return shaped(new ValueShape.Text(pattern, List.of(examples)));
    }

    ValueType<T> suchAs(String... examples) {
        return shaped(new ValueShape.Text(null, List.of(examples)));
    }

    public ValueType<T> shaped(ValueShape other) {
        return new ValueType<>(other, parser, writer);
    }

    private static int whole(String text, int min, int max) {
        if (!text.matches("[0-9]{1,10}")
                || Long.parseLong(text) < min
                || Long.parseLong(text) > max) {
            throw new IllegalArgumentException(
                    "must be a whole number from "
                            + min
                            + " to "
                            + max
                            + ", found "
                            + Names.quoted(text));
        }
        return Integer.parseInt(text);
    }

    private static boolean flag(String text) {
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw new IllegalArgumentException(
                    "must be true or false, found " + Names.quoted(text));
        }
        return Boolean.parseBoolean(text);
    }

    private static int indexOf(String text, List<String> words) {
        if (!words.contains(text)) {
            throw new IllegalArgumentException(
                    Names.quoted(text) + " is not one of " + String.join(", ", words));
        }
        return words.indexOf(text);
    }

    private static ZoneId zone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("must be a zone such as UTC or Europe/Berlin", e);
        }
    }
}
