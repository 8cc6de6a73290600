package io.hadron.core.model;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The code that a connector or job runs: a built-in type or a plugin.
 *
 * @param sha256 a version of the plugin; null = its current version
 */
public record CodeRef(String name, @Nullable String sha256) {
    private static final Pattern SHA256 = Pattern.compile("[0-9a-f]{64}");

    public CodeRef {
        name = ObjectName.plain(name).value();
        if (sha256 != null) {
            checkVersion(sha256);
        }
    }

    /** Parses {@code NAME} or {@code NAME@SHA256}. */
    public static CodeRef parse(String text) {
        int at = text.indexOf('@');
        return at < 0
                ? new CodeRef(text, null)
                : new CodeRef(text.substring(0, at), text.substring(at + 1));
    }

    /** Throws IllegalArgumentException unless the text is a whole SHA-256. */
    public static void checkVersion(String text) {
        if (!SHA256.matcher(text).matches()) {
            throw new IllegalArgumentException("a version is a SHA-256: 64 of 0-9 and a-f");
        }
    }

    @Override
    public String toString() {
        return sha256 == null ? name : name + "@" + sha256;
    }
}
