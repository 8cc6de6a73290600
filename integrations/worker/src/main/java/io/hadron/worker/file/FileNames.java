package io.hadron.worker.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Converts file names as UTF-8. The JDK uses the locale, so workers could differ in the id of a
 * file.
 */
final class FileNames {
    private FileNames() {}

    static String of(Path file) {
        String name = String.valueOf(file.getFileName());
        if (isAscii(name)) {
            return name;
        }
        String[] parts = file.toUri().getPath().split("/");
        return parts[parts.length - 1];
    }

    static Path resolve(Path folder, String path) {
        if (isAscii(path)) {
            return folder.resolve(path);
        }
        String escaped =
                HexFormat.of().withPrefix("%").formatHex(path.getBytes(UTF_8)).replace("%2f", "/");
        String base =
                path.startsWith("/") ? "" : folder.toUri().getRawPath().replaceFirst("/?$", "/");
        return Path.of(URI.create("file://" + base + escaped));
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < 0x80 && c != '?');
    }
}
