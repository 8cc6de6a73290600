package io.hadron.gateway.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.Names;
import io.hadron.core.model.NamespaceName;
import io.hadron.operations.Json;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A query parameter.
 *
 * @param schema its JSON schema, for the OpenAPI document
 * @param parser throws {@link IllegalArgumentException} for a wrong value
 * @param fallback the default, as a caller would write it
 */
public record Param<T>(
        String name,
        String description,
        ObjectNode schema,
        Function<String, T> parser,
        @Nullable String fallback,
        boolean isRequired,
        boolean isRepeated) {

    /** Limits a list. Empty = all namespaces. */
    public static final Param<String> NAMESPACE =
            of("namespace", "Only this namespace.", Param::namespace).orElse("");

    /** All routes take it. */
    public static final Param<Duration> TIMEOUT =
            of(
                            "timeout",
                            "Longest wait for each answer of the cluster. At most 5m.",
                            Param::timeout)
                    .orElse("30s");

    static final Param<String> OUTPUT =
            choice("o", "The form of the answer.", "json").orElse("json");

    public static <T> Param<T> of(String name, String description, Function<String, T> parser) {
        return of(name, description, type("string"), parser);
    }

    private static <T> Param<T> of(
            String name, String description, ObjectNode schema, Function<String, T> parser) {
        return new Param<>(name, description, schema, parser, null, false, false);
    }

    public static Param<String> text(String name, String description) {
        return of(name, description, text -> text);
    }

    public static Param<Boolean> flag(String name, String description) {
        return of(
                        name,
                        description,
                        type("boolean"),
                        text -> oneOf(text, "true", "false").equals("true"))
                .orElse("false");
    }

    public static Param<Integer> integer(String name, int least, int most, String description) {
        return of(name, description, range(least, most), text -> (int) within(text, least, most));
    }

    public static Param<Long> number(String name, long least, long most, String description) {
        return of(
                name,
                description,
                range(least, most).put("format", "int64"),
                text -> within(text, least, most));
    }

    /** A duration such as {@code 1m30s}. A number without a unit is seconds. */
    public static Param<Duration> duration(String name, String description) {
        return of(
                name, description, type("string").put("example", "30s"), DurationText::parseOption);
    }

    /** A time after which data is deleted. It needs its unit. */
    public static Param<Duration> retention(String name, String description) {
        return of(
                name,
                description,
                type("string").put("example", "7d"),
                DurationText::parseRetention);
    }

    public static Param<Duration> duration(String name, Duration most, String description) {
        String limit = DurationText.format(most);
        return of(
                name,
                description + " At most " + limit + ".",
                text -> {
                    Duration value = DurationText.parseOption(text);
                    require(value.compareTo(most) <= 0, text, "is longer than " + limit);
                    return value;
                });
    }

    /** One of some words, in any case. */
    public static Param<String> choice(String name, String description, String... words) {
        ObjectNode schema = type("string");
        List.of(words).forEach(schema.putArray("enum")::add);
        return of(name, description, schema, text -> oneOf(text, words));
    }

    public Param<T> orElse(String value) {
        return new Param<>(name, description, schema, parser, value, isRequired, isRepeated);
    }

    public Param<T> required() {
        return new Param<>(name, description, schema, parser, fallback, true, isRepeated);
    }

    public Param<T> repeated() {
        return new Param<>(name, description, schema, parser, fallback, isRequired, true);
    }

    boolean isFlag() {
        return schema.path("type").asText().equals("boolean");
    }

    T parse(String text) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw OperationFailure.usage(
                    name + ": " + e.getMessage(),
                    "Correct the parameter " + name + ": " + description);
        }
    }

    private static String namespace(String text) {
        if (!text.isEmpty() && !text.equals(NamespaceName.SYSTEM.value())) {
            ObjectNames.check("namespace", text, Names.namespaceProblem(text));
        }
        return text;
    }

    private static ObjectNode type(String type) {
        return Json.object().put("type", type);
    }

    private static ObjectNode range(long least, long most) {
        ObjectNode schema = type("integer").put("minimum", least);
        return most == Long.MAX_VALUE ? schema : schema.put("maximum", most);
    }

    private static String oneOf(String text, String... words) {
        return Stream.of(words)
                .filter(text::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                Names.quoted(text) + " is not " + String.join(" or ", words)));
    }

    private static long within(String text, long least, long most) {
        String problem = "is not a whole number from " + least + " to " + most;
        try {
            long value = Long.parseLong(text);
            require(value >= least && value <= most, text, problem);
            return value;
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(Names.quoted(text) + " " + problem, e);
        }
    }

    private static void require(boolean holds, String text, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(Names.quoted(text) + " " + problem);
        }
    }

    private static Duration timeout(String text) {
        Duration value = DurationText.parseOption(text);
        require(
                value.toMillis() > 0 && value.compareTo(Duration.ofMinutes(5)) <= 0,
                text,
                "is not between 1ms and 5m");
        return value;
    }
}
