package io.hadron.ddl;

import io.hadron.core.fields.ValueShape;
import io.hadron.core.fields.ValueType;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.TypePattern;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The rules for values of a {@link WorkField}. They throw IllegalArgumentException. */
final class WorkValues {
    static final ValueType<String> TEXT = rule(WorkValues::notBlank);

    /** Patterns of event types, separated by commas. */
    static final ValueType<String> TYPE_PATTERNS =
            rule(text ->
                    Arrays.stream(text.split(",", -1))
                            .map(String::strip)
                            .forEach(TypePattern::parse));

    private WorkValues() {}

    static ValueType<String> rule(Consumer<String> check) {
        return new ValueType<>(
                ValueShape.TEXT,
                text -> {
                    check.accept(text);
                    return text;
                },
                text -> text);
    }

    static ValueType<Duration> duration(String min, String max) {
        return ValueType.duration(
                DurationText.parse(min), DurationText.parse(max), min + " to " + max);
    }

    static ValueType<String> word(String... words) {
        return ValueType.oneOf(words, word -> word);
    }

    static void name(String text) {
        var _ = ObjectName.plain(text);
    }

    private static void notBlank(String text) {
        require(!text.isBlank(), "is empty");
    }

    static void rate(String text) {
        require(
                text.matches("[0-9]{1,7}(\\.[0-9]{1,3})?")
                        && Double.parseDouble(text) > 0
                        && Double.parseDouble(text) <= 1e6,
                "must be 0.001 to 1000000 calls a second, such as 100");
    }

    static void start(String text) {
        require(
                !(StartPosition.parse(text) instanceof StartPosition.AtOffset),
                "must be first, latest or a time");
    }

    static void reset(String text) {
        require(text.matches("[^@]+@[0-9]{1,18}"), "is written by: hadron connector reset");
        start(text.substring(0, text.indexOf('@')));
    }

    static void stage(String text) {
        String[] parts = text.split("/", -1);
        require(parts.length == 2, "must be PIPELINE/STAGE");
        name(parts[0]);
        name(parts[1]);
    }

    static void notEmpty(String text) {
        require(!text.isEmpty(), "is empty");
    }

    static void timeFormat(String text) {
        notBlank(text);
        var _ = DateTimeFormatter.ofPattern(text, Locale.ENGLISH);
    }

    static void charset(String text) {
        require(
                text.equals("bytes") || Charset.forName(text, null) != null,
                "must be a character set such as windows-1252 or UTF-16LE, or bytes");
    }

    static void columns(String text) {
        List<String> names = Stream.of(text.split(",", -1)).map(String::strip).toList();
        require(
                !names.contains("")
                        && names.stream().distinct().count() == names.size()
                        && !text.matches("[^,]*[;|\t][^,]*"),
                "must be different names with commas between them, such as \"sku, price\"");
    }

    static void separator(String text) {
        require(
                text.matches("\\\\t|[\\x01-\\xff&&[^\"\\r\\n]]"),
                "must be one character, or \\t for a tab");
    }

    /** A path with an optional query, which stays below an account's endpoint. */
    static void httpPath(String text) {
        URI uri = uri(text);
        require(
                uri.getScheme() == null
                        && !text.startsWith("//")
                        && uri.getFragment() == null
                        && !List.of(uri.getPath().split("[/\\\\;]", -1)).contains(".."),
                "must stay below the endpoint of the account: no host, no .. and no #");
    }

    static void endpoint(String text) {
        require(text.matches("[!-~]+"), "must be an address in ASCII, without spaces");
        require(
                !text.matches("[^?]*@.*"),
                "must hold no user or password; name their files in spec.secrets");
        require(!text.matches("(?i)https?:.*") || uri(text).getAuthority() != null, "has no host");
    }

    private static URI uri(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(
                    "is not valid in a URL: "
                            + e.getReason()
                            + " at position "
                            + (e.getIndex() + 1),
                    e);
        }
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }
}
