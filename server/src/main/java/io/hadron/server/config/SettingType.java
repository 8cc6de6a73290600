package io.hadron.server.config;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.DurationText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Parses values of settings, and names their types. */
final class SettingType {
    private SettingType() {}

    /**
     * Reads a value.
     *
     * @throws IllegalArgumentException with the correct form
     */
    static Object parse(Class<?> type, String text) {
        if (type == String.class) {
            return text;
        }
        if (type == int.class || type == Integer.class) {
            return parseInt(text);
        }
        if (type == boolean.class) {
            return parseBoolean(text);
        }
        if (type == Duration.class) {
            return parseDuration(text);
        }
        if (type == DataSize.class) {
            return parseSize(text);
        }
        if (type == Path.class) {
            return parsePath(text);
        }
        if (type.isEnum()) {
            return parseEnum(type, text);
        }
        throw new IllegalStateException("settings cannot have the type " + type);
    }

    /** The name of a type on the reference page. */
    static String name(Class<?> type) {
        if (type == Duration.class) {
            return "duration";
        }
        if (type == DataSize.class) {
            return "size";
        }
        if (type == Path.class) {
            return "path";
        }
        if (type == int.class || type == Integer.class) {
            return "number";
        }
        if (type == boolean.class) {
            return "true or false";
        }
        return type.isEnum() ? choices(type) : "text";
    }

    private static Object parseDuration(String text) {
        try {
            return DurationText.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "not a duration: write for example 250ms, 5s, 10m, 2h or 7d", e);
        }
    }

    private static Object parseSize(String text) {
        try {
            return DataSize.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    e.getCause() instanceof ArithmeticException
                            ? "larger than any disk"
                            : "not a size: write for example 64KiB, 8MiB or 10GiB",
                    e);
        }
    }

    private static Object parseInt(String text) {
        try {
            return Integer.valueOf(text.strip());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("not a whole number", e);
        }
    }

    private static Object parseBoolean(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("neither true nor false");
        };
    }

    private static Object parsePath(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException("not a path", e);
        }
    }

    private static Object parseEnum(Class<?> type, String text) {
        for (Object constant : type.getEnumConstants()) {
            if (text.strip().equalsIgnoreCase(constant.toString().toLowerCase(Locale.ROOT))) {
                return constant;
            }
        }
        throw new IllegalArgumentException("none of " + choices(type));
    }

    private static String choices(Class<?> type) {
        return Arrays.stream(type.getEnumConstants())
                .map(constant -> constant.toString().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
    }
}
