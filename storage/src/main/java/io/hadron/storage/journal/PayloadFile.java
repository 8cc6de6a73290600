package io.hadron.storage.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A payload file.
 *
 * @param number grows with each new file
 * @param end size of the part with acknowledged payloads; the data after it is not used
 */
public record PayloadFile(long number, long end) {
    private static final String SUFFIX = ".payload";

    public static Path path(Path dir, long number) {
        return dir.resolve(String.format("%016x", number) + SUFFIX);
    }

    /** The payload files in a directory, in no particular order. */
    public static List<Path> list(Path dir) throws IOException {
        if (!Files.isDirectory(dir)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(dir)) {
            return files.filter(file -> number(file) >= 0 && !Files.isDirectory(file)).toList();
        }
    }

    /** The number in the name of a payload file, or -1 for other files. */
    public static long number(Path file) {
        String name = String.valueOf(file.getFileName());
        if (!name.matches("[0-9a-f]{16}\\.payload")) {
            return -1;
        }
        try {
            return Long.parseLong(name.substring(0, name.length() - SUFFIX.length()), 16);
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
