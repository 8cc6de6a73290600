package io.hadron.core.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations as text: {@code 7d}, {@code 1h30m}, {@code 30 s}, {@code 250ms}, {@code 0}. */
public final class DurationText {
    /** Units may be capitals, except M: a retention of 6M must not end after six minutes. */
    private static final Pattern PART =
            Pattern.compile("\\G([0-9]{1,18})\\s*((?i:us|ms|s|h|d|w)|m)");

    private static final String[] WRITTEN_UNITS = {"d", "h", "m", "s", "ms"};

    /** 100 years. A longer duration is refused as a typing error. */
    private static final Duration LONGEST = Duration.ofDays(36_525);

    private DurationText() {}

    /**
     * Parses a duration that the broker can store: whole milliseconds, and at most 100 years.
     *
     * @throws IllegalArgumentException if the text is not such a duration; the message shows the
     *     accepted forms
     */
    public static Duration parse(String text) {
        Duration duration = parseExact(text);
        if (duration.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(Names.quoted(text) + " is longer than 100 years");
        }
        if (!duration.equals(duration.truncatedTo(ChronoUnit.MILLIS))) {
            throw notADuration(text);
        }
        return duration;
    }

    /** Like {@link #parse}, for the option of a command: a number without a unit is seconds. */
    public static Duration parseOption(String text) {
        return parse(text.matches("[0-9]+") ? text + "s" : text);
    }

    /** Like {@link #parse}, for an option that deletes data: a bare 7 may mean seconds or days. */
    public static Duration parseRetention(String text) {
        if (text.matches("[1-9][0-9]{0,17}")) {
            throw new IllegalArgumentException(
                    "'%1$s' has no unit; write %1$sd for days, %1$sh for hours or %1$ss for seconds"
                            .formatted(text));
        }
        return parse(text);
    }

    /** Like {@link #parse}, but keeps microseconds ({@code 250us}) and allows over 100 years. */
    public static Duration parseExact(String text) {
        String parts = text.strip();
        if (parts.equals("0")) {
            return Duration.ZERO;
        }
        Duration sum = Duration.ZERO;
        Matcher part = PART.matcher(parts);
        try {
            while (part.find()) {
                sum = sum.plus(unit(part.group(2)).multipliedBy(Long.parseLong(part.group(1))));
                if (part.end() == parts.length()) {
                    return sum;
                }
            }
        } catch (ArithmeticException tooLong) {
            throw new IllegalArgumentException(Names.quoted(text) + " is too long", tooLong);
        }
        throw notADuration(text);
    }

    /** Returns the exact form in milliseconds precision, such as {@code 1m30s}. */
    public static String format(Duration duration) {
        long ms = duration.toMillis();
        StringBuilder out = new StringBuilder();
        for (String name : WRITTEN_UNITS) {
            long unitMs = unit(name).toMillis();
            if (ms >= unitMs) {
                out.append(ms / unitMs).append(name);
                ms %= unitMs;
            }
        }
        return out.isEmpty() ? "0s" : out.toString();
    }

    /** Returns the duration in the largest unit that divides it, such as {@code 90s}. */
    public static String formatInOneUnit(Duration duration) {
        long ms = duration.toMillis();
        for (String name : WRITTEN_UNITS) {
            long unitMs = unit(name).toMillis();
            if (ms >= unitMs && ms % unitMs == 0) {
                return ms / unitMs + name;
            }
        }
        return ms + "ms";
    }

    private static Duration unit(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "us" -> Duration.ofNanos(1_000);
            case "ms" -> Duration.ofMillis(1);
            case "s" -> Duration.ofSeconds(1);
            case "m" -> Duration.ofMinutes(1);
            case "h" -> Duration.ofHours(1);
            case "d" -> Duration.ofDays(1);
            case "w" -> Duration.ofDays(7);
            default -> throw new IllegalArgumentException("unknown unit " + name);
        };
    }

    private static IllegalArgumentException notADuration(String text) {
        return new IllegalArgumentException(
                Names.quoted(text) + " is not a duration; write it as 7d, 1h30m, 30s or 250ms");
    }
}
