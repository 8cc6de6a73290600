package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Takes the key, id and time of a record from its value. Failures are {@link
 * IllegalArgumentException}.
 *
 * @param times the form of the time; null = the usual forms
 * @param csv whether the fields are columns, which match in any letter case
 */
public record RecordFields(
        @Nullable String keyField,
        @Nullable String idField,
        @Nullable String timeField,
        @Nullable DateTimeFormatter times,
        boolean csv,
        InputWords words) {
    /** Numbers that are too small for a time since 1970, or that are a date without separators. */
    private static final Pattern NO_EPOCH =
            Pattern.compile("[0-9]{1,8}|20[0-9]{2}(0[1-9]|1[0-2])([0-9]{2}){2,4}");

    public static @Nullable DateTimeFormatter timeFormat(@Nullable String pattern) {
        return pattern == null ? null : WrittenTimes.format(pattern);
    }

    public boolean isEmpty() {
        return keyField == null && idField == null && timeField == null;
    }

    /** Removes the comma from a line of a JSON array that has one element in each line. */
    public static byte[] element(byte[] line) {
        boolean comma =
                line.length > 1 && line[line.length - 2] == '}' && line[line.length - 1] == ',';
        return comma ? Arrays.copyOf(line, line.length - 1) : line;
    }

    /** Divides a line into key and value. */
    public static Event split(byte[] line, String at) {
        byte[] mark = at.replace("\\t", "\t").getBytes(UTF_8);
        for (int i = 0; i + mark.length <= line.length; i++) {
            if (Arrays.equals(line, i, i + mark.length, mark, 0, mark.length)) {
                return Event.record(
                        Arrays.copyOf(line, i),
                        Arrays.copyOfRange(line, i + mark.length, line.length));
            }
        }
        throw new IllegalArgumentException("the key separator '" + at + "' is missing");
    }

    /** Sets the fields. The text is the message for a value that is not UTF-8. */
    public Event apply(Event plain, String notText) {
        String json = RecordJson.text(Objects.requireNonNullElse(plain.value(), new byte[0]));
        if (json == null) {
            throw new IllegalArgumentException(notText);
        }
        Event event = plain;
        if (keyField != null) {
            String found = field(keyField, json);
            event = event.key(found == null ? null : EventJson.utf8(keyField, found));
        }
        if (idField != null) {
            String found = field(idField, json);
            if (found == null) {
                throw new IllegalArgumentException(
                        "the field " + idField + " is null, which is no id");
            }
            event = event.id(found);
        }
        if (timeField != null) {
            String time = String.valueOf(field(timeField, json)).strip();
            if (times != null) {
                return event.timestamp(WrittenTimes.instant(time, times, words).toEpochMilli());
            }
            if (NO_EPOCH.matcher(time).matches()) {
                throw new IllegalArgumentException(
                        "the field "
                                + timeField
                                + " is "
                                + time
                                + ", which does not look like seconds or milliseconds since 1970; write a date as 2026-01-31");
            }
            event = event.timestamp(WrittenTimes.millis(time, words));
        }
        return event;
    }

    /** A column of exactly this name goes before one in other letter case. */
    private @Nullable String field(String name, String json) {
        try {
            return new JsonField(name, false, words).of(json);
        } catch (IllegalArgumentException e) {
            if (!csv) {
                throw e;
            }
            return new JsonField(name, true, words).of(json);
        }
    }
}
