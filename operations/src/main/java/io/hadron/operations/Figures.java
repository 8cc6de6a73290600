package io.hadron.operations;

import java.time.Duration;
import java.util.Locale;

/** Formats numbers for messages and tables. */
public final class Figures {

    private Figures() {}

    /** Formats a count, for instance {@code 20,000}. */
    public static String count(long value) {
        return value < 0 ? "-" : String.format(Locale.ROOT, "%,d", value);
    }

    /** Formats a size, for instance {@code 1.5 MiB}. */
    public static String size(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= 1024 && unit < 4) {
            value /= 1024;
            unit++;
        }
        String name = new String[] {"B", "KiB", "MiB", "GiB", "TiB"}[unit];
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", value, name);
    }

    /**
     * Formats a duration: {@code 250ms}, {@code 12s}, {@code 3m12s}, {@code 5h03m}, {@code 3d4h}.
     */
    public static String age(long millis) {
        Duration d = Duration.ofMillis(Math.max(0, millis));
        if (d.toSeconds() < 1) {
            return d.toMillis() + "ms";
        }
        if (d.toMinutes() < 1) {
            return d.toSeconds() + "s";
        }
        if (d.toHours() < 1) {
            return String.format(Locale.ROOT, "%dm%02ds", d.toMinutes(), d.toSecondsPart());
        }
        return d.toDays() < 1
                ? String.format(Locale.ROOT, "%dh%02dm", d.toHours(), d.toMinutesPart())
                : String.format(Locale.ROOT, "%dd%dh", d.toDays(), d.toHoursPart());
    }
}
