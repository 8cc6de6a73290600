package io.hadron.operations.data;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the dates that people write in files. Failures are {@link IllegalArgumentException}. */
public final class WrittenTimes {
    private static final Pattern YEAR_FIRST = Pattern.compile("^([0-9]{4})/([0-9]{2})/");
    private static final Pattern DAY_FIRST =
            Pattern.compile(
                    "([0-9]{1,2})(?:\\.([0-9]{1,2})\\.|[ -]([A-Za-z]{3,9})[ -])([0-9]{4})(?:,? (.*))?");
    private static final Pattern AMBIGUOUS =
            Pattern.compile("[0-9]{1,2}[-/.][0-9]{1,2}[-/.][0-9]{2}.*");
    private static final List<String> MONTHS =
            List.of(
                    "january february march april may june july august september october november december"
                            .split(" "));

    private WrittenTimes() {}

    static long millis(String time, InputWords words) {
        Matcher parts = DAY_FIRST.matcher(time);
        if (parts.matches()) {
            int month =
                    parts.group(2) == null
                            ? month(parts.group(3))
                            : Integer.parseInt(parts.group(2));
            String iso =
                    String.format(
                            Locale.ROOT,
                            "%s-%02d-%02d",
                            parts.group(4),
                            month,
                            Integer.parseInt(parts.group(1)));
            try {
                return EventJson.millis(parts.group(5) == null ? iso : iso + " " + parts.group(5));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        time
                                + " is not a day, month and year; name its form with "
                                + words.timeFormat(),
                        e);
            }
        }
        if (AMBIGUOUS.matcher(time).matches()) {
            throw new IllegalArgumentException(
                    time
                            + " can be read in several ways; name its form, as in "
                            + words.timeFormat()
                            + " d/M/yyyy or M/d/yyyy");
        }
        return EventJson.millis(YEAR_FIRST.matcher(time).replaceFirst("$1-$2-"));
    }

    /** Returns 0 for a name that is no month. */
    private static int month(String name) {
        for (int i = 0; i < MONTHS.size(); i++) {
            if (MONTHS.get(i).startsWith(name.toLowerCase(Locale.ROOT))) {
                return i + 1;
            }
        }
        return 0;
    }

    /** Strict, so that 31 February does not become the 28th. */
    public static DateTimeFormatter format(String pattern) {
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(pattern)
                .parseDefaulting(ChronoField.ERA, 1)
                .toFormatter(Locale.ENGLISH)
                .withResolverStyle(ResolverStyle.STRICT);
    }

    public static Instant instant(String time, DateTimeFormatter format, InputWords words) {
        try {
            TemporalAccessor parsed = format.parse(time);
            LocalTime clock = parsed.query(TemporalQueries.localTime());
            if (clock == null
                    && (parsed.isSupported(ChronoField.HOUR_OF_AMPM)
                            || parsed.isSupported(ChronoField.MINUTE_OF_HOUR))) {
                throw new DateTimeException(
                        "write HH for the hour, MM for the month, mm for the minute");
            }
            ZoneId zone =
                    Objects.requireNonNullElse(
                            parsed.query(TemporalQueries.zone()), ZoneOffset.UTC);
            return LocalDate.from(parsed)
                    .atTime(clock == null ? LocalTime.MIN : clock)
                    .atZone(zone)
                    .toInstant();
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    time + " does not fit " + words.timeFormat() + ": " + e.getMessage(), e);
        }
    }
}
