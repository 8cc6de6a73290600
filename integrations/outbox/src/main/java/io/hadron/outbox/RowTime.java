package io.hadron.outbox;

import io.hadron.outbox.Column.Kind;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Reads the time of a row from its column. The zone of the connector's machine never matters. */
final class RowTime {
    /** CloudEvents have years of four digits. */
    private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");

    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59Z");

    /** From 1990 to 2200 a number is a time in only one unit. */
    private static final BigDecimal FIRST_SECONDS = BigDecimal.valueOf(631_152_000L);

    private static final BigDecimal LAST_SECONDS = BigDecimal.valueOf(7_258_118_400L);
    private static final int NANO_DIGITS = 9;
    private static final int MAX_TEXT = 64;

    private final Column column;
    private final @Nullable ZoneId setting;
    private final String databaseZone;
    private final ZoneId zoneOfTexts;

    /**
     * @param setting the zone of times without one; null = the zone of the database
     */
    RowTime(Column column, @Nullable ZoneId setting, DatabaseZone databaseZone) {
        this.column = column;
        this.setting = setting;
        this.databaseZone = databaseZone.name();
        this.zoneOfTexts = setting == null ? databaseZone.id() : setting;
    }

    /** Returns the guess that the operator should check, or null. */
    @Nullable String note() {
        if (setting != null || !(column.kind() == Kind.LOCAL_TIME || column.kind() == Kind.TEXT)) {
            return null;
        }
        return "Times without a zone in "
                + column.name()
                + " are read as "
                + (column.kind() == Kind.TEXT ? zoneOfTexts.getId() : databaseZone)
                + ". Set timeZone if the application writes them in another zone";
    }

    /** Turns a value of the column into the text that {@link #parse} takes. */
    String sql(Dialect dialect, String value) {
        if (!column.isTime()) {
            return text(dialect, value);
        }
        return isShifted() ? dialect.wallSeconds(value) : dialect.epochSeconds(value);
    }

    /** Returns the expression for a value as the database prints it. */
    static String text(Dialect dialect, String value) {
        return "left(" + dialect.text(value) + ", " + MAX_TEXT + ")";
    }

    private boolean isShifted() {
        return column.kind() == Kind.LOCAL_TIME && setting != null;
    }

    /** Returns null for a value that is no time, such as infinity or MySQL's zero date. */
    @Nullable Instant parse(String text) {
        try {
            Instant time =
                    column.isTime()
                            ? ofSeconds(new BigDecimal(text))
                            : text.matches("[0-9.]+")
                                    ? ofNumber(new BigDecimal(text))
                                    : ofText(text);
            return time == null || time.isBefore(FIRST) || time.isAfter(LAST)
                    ? null
                    : time.truncatedTo(ChronoUnit.MILLIS);
        } catch (NumberFormatException | DateTimeException noTime) {
            return null;
        }
    }

    private @Nullable Instant ofSeconds(BigDecimal seconds) {
        if (seconds.signum() == 0) {
            return null;
        }
        Instant time = instant(seconds);
        return setting != null && isShifted()
                ? LocalDateTime.ofInstant(time, ZoneOffset.UTC).atZone(setting).toInstant()
                : time;
    }

    private static @Nullable Instant ofNumber(BigDecimal number) {
        for (int digits = 0; digits <= NANO_DIGITS; digits += 3) {
            BigDecimal seconds = number.movePointLeft(digits);
            if (seconds.compareTo(FIRST_SECONDS) >= 0 && seconds.compareTo(LAST_SECONDS) < 0) {
                return instant(seconds);
            }
        }
        return null;
    }

    private Instant ofText(String text) {
        String iso = text.strip().replaceFirst(" ", "T").replace(" ", "").replace("UTC", "Z");
        iso = iso.replaceFirst("(T.*[+-][0-9]{2})([0-9]{2})$", "$1:$2");
        return iso.matches(".*T.*[Z+-].*")
                ? OffsetDateTime.parse(iso).toInstant()
                : LocalDateTime.parse(iso.contains("T") ? iso : iso + "T00:00")
                        .atZone(zoneOfTexts)
                        .toInstant();
    }

    private static Instant instant(BigDecimal seconds) {
        return Instant.ofEpochMilli(seconds.movePointRight(3).longValue());
    }
}
