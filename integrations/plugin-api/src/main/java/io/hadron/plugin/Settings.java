package io.hadron.plugin;

import java.time.Duration;
import java.util.Map;

/**
 * A map of a document. A value that is missing or malformed throws a {@link Fatal} that names the
 * setting.
 */
public interface Settings {
    /** All values as text. The names of nested values are joined with dots. */
    Map<String, String> all();

    /** A required value. */
    String text(String name);

    /** An optional value. */
    default String text(String name, String fallback) {
        return all().getOrDefault(name, fallback);
    }

    /** An optional whole number. */
    long number(String name, long fallback);

    /** An optional duration, such as {@code 10s}. */
    Duration duration(String name, Duration fallback);
}
