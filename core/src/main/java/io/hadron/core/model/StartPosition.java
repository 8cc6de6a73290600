package io.hadron.core.model;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;

/** The position at which a new consumer group begins, or to which a seek moves a group. */
public sealed interface StartPosition {
    /**
     * The lowest offset that is refused, as the user probably meant milliseconds since 1970. No
     * partition reaches it.
     */
    long FIRST_NEVER_REACHED = 1_000_000_000_000L;

    /** The first record that still exists. */
    record First() implements StartPosition {
        @Override
        public String toString() {
            return "first";
        }
    }

    /** The end of the partition: only records written from now on. */
    record Latest() implements StartPosition {
        @Override
        public String toString() {
            return "latest";
        }
    }

    /** The same offset in every partition. */
    record AtOffset(long offset) implements StartPosition {
        public AtOffset {
            Range.check("offset", offset, 0, Long.MAX_VALUE);
        }

        @Override
        public String toString() {
            return Long.toString(offset);
        }
    }

    /** The first record with this timestamp or a later one, in milliseconds since 1970. */
    record AtTime(long timeMs) implements StartPosition {
        /** The end of year 9999. The text form of a later time could not be parsed again. */
        private static final long LAST_MS = 253_402_300_799_999L;

        public AtTime {
            Range.check("time", timeMs, 0, LAST_MS);
        }

        @Override
        public String toString() {
            return Instant.ofEpochMilli(timeMs).toString();
        }
    }

    /**
     * Parses {@code first}, {@code latest}, an offset, or a time in a form of {@link TimeText}. A
     * time without a zone is UTC.
     */
    static StartPosition parse(String text) {
        return switch (text) {
            case "first" -> new First();
            case "latest" -> new Latest();
            default -> parseNumberOrTime(text);
        };
    }

    private static StartPosition parseNumberOrTime(String text) {
        try {
            if (text.matches("[0-9]{1,19}")) {
                return offset(Long.parseLong(text));
            }
            return new AtTime(time(text).toEpochMilli());
        } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
            throw refused(text, e);
        }
    }

    private static Instant time(String text) {
        if (text.matches("-?([0-9]{1,9} ?(ms|s|m|h|d)){1,5}")) {
            throw new IllegalArgumentException(
                    Names.quoted(text)
                            + " is relative to now, so the document would differ at each apply;"
                            + " write a time such as 2026-01-31T08:00:00Z, or move the group with"
                            + " hadron group seek GROUP --to "
                            + text);
        }
        try {
            return TimeText.parse(text, ZoneOffset.UTC);
        } catch (IllegalArgumentException e) {
            throw refused(text, e);
        }
    }

    private static IllegalArgumentException refused(String text, Exception cause) {
        return new IllegalArgumentException(
                Names.quoted(text)
                        + " is not a start position; use first, latest, an offset or a time such as"
                        + " 2026-01-31T08:00:00Z",
                cause);
    }

    /** Refuses an offset that looks like milliseconds since 1970. */
    private static StartPosition offset(long number) {
        if (number >= FIRST_NEVER_REACHED && TimeText.looksLikeTime(number)) {
            throw new IllegalArgumentException(
                    number
                            + " is too large for an offset; if you mean a time, write "
                            + Instant.ofEpochMilli(number));
        }
        return new AtOffset(number);
    }
}
