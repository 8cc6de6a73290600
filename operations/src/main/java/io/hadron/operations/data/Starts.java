package io.hadron.operations.data;

import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.TimeText;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Parses {@code --from} and {@code --to}: first, latest, an offset, a time, or how long ago. */
public final class Starts {

    private static final long FIRST_MICROS = 1_000_000_000_000_000L;

    private Starts() {}

    /**
     * Parses a start position. If the text is a time without a time zone, tells the user which time
     * was assumed.
     */
    public static StartAt parse(Call call, String option, String text) {
        try {
            return StartAt.parse(text);
        } catch (IllegalArgumentException notPlain) {
            Instant time = time(call, option, text);
            if (!TimeText.namesZone(text)) {
                call.say(option + " " + text + " is " + time + ", " + call.zoneReason() + ".");
            }
            return StartAt.time(time);
        }
    }

    /** Parses and checks an option that may be absent. */
    public static @Nullable StartAt checked(
            Call call, String option, @Nullable String text, String stream) {
        if (text == null) {
            return null;
        }
        StartAt start = parse(call, option, text);
        if (start instanceof StartAt.Time(Instant time)
                && Math.abs(time.getEpochSecond()) >= Long.MAX_VALUE / 1_000) {
            throw OperationFailure.usage(
                    option + " " + text + " is too far away", "write the year with four digits");
        }
        check(call, option, start, stream);
        return start;
    }

    private static Instant time(Call call, String option, String text) {
        try {
            String ago = text.startsWith("-") ? text.substring(1) : text;
            return Instant.now().minus(DurationText.parse(ago));
        } catch (IllegalArgumentException noDuration) {
            try {
                return TimeText.parse(text, call.zone());
            } catch (IllegalArgumentException e) {
                throw new OperationFailure(
                        FailureKind.USAGE,
                        option + ": " + e.getMessage(),
                        "or use first, latest, an offset, or a duration: 15m is fifteen minutes ago",
                        e);
            }
        }
    }

    /**
     * Refuses an offset that looks like a time: reading would silently start at the end of the
     * stream.
     *
     * @throws OperationFailure with the correct spellings of both meanings
     */
    public static void check(Call call, String option, StartAt start, String stream) {
        if (!mayBeTime(start)) {
            return;
        }
        long end =
                call.admin().offsets(stream, StartAt.latest()).stream()
                        .mapToLong(PartitionOffsets::committedEnd)
                        .max()
                        .orElse(0);
        check(option, start, stream, end);
    }

    /** Refuses an offset that looks like a time and lies beyond the given end of the stream. */
    public static void check(String option, StartAt start, String stream, long end) {
        if (start instanceof StartAt.Offset(long number) && number > end && mayBeTime(start)) {
            long time = coarse(number);
            throw OperationFailure.usage(
                    option + " " + number + " is an offset, and " + stream + " ends at " + end,
                    "for that time write "
                            + (isDate(number)
                                    ? Long.toString(number).replaceAll("(....)(..)(..)", "$1-$2-$3")
                                    : "@"
                                            + time
                                            + " or "
                                            + Instant.ofEpochMilli(TimeText.epochMs(time)))
                            + "; for an offset, a number up to "
                            + end);
        }
    }

    /** Returns whether the start is an offset that could also be a date or a time since 1970. */
    public static boolean mayBeTime(StartAt start) {
        return start instanceof StartAt.Offset(long number)
                && (isDate(number) || TimeText.looksLikeTime(coarse(number)));
    }

    private static boolean isDate(long number) {
        return Long.toString(number).matches("20[0-9]{2}(0[1-9]|1[0-2])(0[1-9]|[12][0-9]|3[01])");
    }

    /**
     * Converts microseconds and nanoseconds since 1970 to milliseconds. Leaves smaller numbers
     * unchanged.
     */
    private static long coarse(long time) {
        return time >= FIRST_MICROS ? coarse(time / 1_000) : time;
    }
}
