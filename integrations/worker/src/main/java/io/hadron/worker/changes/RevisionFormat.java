package io.hadron.worker.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.plugin.Fatal;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The orders of revisions. A revision is stored in the form that {@link #normal} gives. */
enum RevisionFormat {
    /** A decimal number of any precision. */
    NUMBER,
    /** Any text, by its code points. */
    TEXT,
    /** An ISO 8601 time with an offset. */
    TIME,
    /** Numbers with dots and an optional {@code v}, so that v1.10 follows v1.9. */
    VERSION;

    private static final int MAX_LENGTH = 64;
    private static final Pattern DOTTED = Pattern.compile("[vV]?[0-9]+(\\.[0-9]+)*");

    static RevisionFormat of(String name) {
        return Stream.of(values())
                .filter(format -> format.label().equals(name))
                .findAny()
                .orElseThrow(() ->
                        new Fatal(
                                "config.format is '"
                                        + name
                                        + "'. Use number, text, time or version."));
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns null if the text is no revision of this format. */
    @Nullable String normal(String text) {
        if (text.length() > MAX_LENGTH) {
            return null;
        }
        try {
            return switch (this) {
                case NUMBER -> new BigDecimal(text).toString();
                case TEXT -> text;
                case TIME -> OffsetDateTime.parse(text.replace(' ', 'T')).toInstant().toString();
                case VERSION ->
                        DOTTED.matcher(text).matches()
                                ? text.replaceAll("^[vV]|(\\.0+)+$", "")
                                : null;
            };
        } catch (NumberFormatException | DateTimeException e) {
            return null;
        }
    }

    int compare(String left, String right) {
        return switch (this) {
            case NUMBER -> new BigDecimal(left).compareTo(new BigDecimal(right));
            case TEXT -> Arrays.compareUnsigned(left.getBytes(UTF_8), right.getBytes(UTF_8));
            case TIME -> Instant.parse(left).compareTo(Instant.parse(right));
            case VERSION -> Arrays.compare(numbers(left), numbers(right));
        };
    }

    private static BigInteger[] numbers(String version) {
        return Stream.of(version.split("\\.", -1)).map(BigInteger::new).toArray(BigInteger[]::new);
    }
}
