package io.hadron.storage.images;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A second name of a payload file outside the store, as {@code cp -l} makes it. */
record LinkedFile(Path link, String payload) {
    /** Links the payload file that holds these bytes. Returns null if there is none. */
    static @Nullable LinkedFile holding(byte[] bytes, List<Path> files, Path link)
            throws IOException {
        var linked = new LinkedFile(link, new String(bytes, StandardCharsets.ISO_8859_1));
        Files.deleteIfExists(link);
        for (Path file : files) {
            try {
                if (linked.isIn(file)) {
                    Files.createLink(link, file);
                    return linked;
                }
            } catch (NoSuchFileException _) {
                // The store has just reclaimed it.
            }
        }
        return null;
    }

    private boolean isIn(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1).contains(payload);
    }

    /** Checks that the bytes are still there. Returns true if the store has given the file up. */
    boolean checkAndDelete() throws IOException {
        assertThat(isIn(link)).as("a file with a second name keeps its batches").isTrue();
        boolean last = Files.getAttribute(link, "unix:nlink").equals(1);
        Files.delete(link);
        return last;
    }
}
