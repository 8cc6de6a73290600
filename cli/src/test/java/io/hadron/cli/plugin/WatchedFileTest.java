package io.hadron.cli.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.operations.plugin.PluginFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class WatchedFileTest {
    @TempDir Path folder;
    private final List<String> said = new ArrayList<>();

    private static List<String> polls(WatchedFile watched, int count) throws IOException {
        List<String> versions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            try (PluginFile copy = watched.poll()) {
                if (copy != null) {
                    versions.add(Files.readString(copy.path()));
                }
            }
        }
        return versions;
    }

    @Test
    void eachVersionComesOnceAfterItHasRested() throws IOException {
        Path file = Files.writeString(folder.resolve("script"), "a");
        WatchedFile watched = new WatchedFile(file, said::add);
        assertThat(polls(watched, 1)).isEmpty();
        Files.writeString(file, "ab");
        assertThat(polls(watched, 1)).isEmpty();
        assertThat(polls(watched, 3)).containsExactly("ab");
        Files.delete(file);
        assertThat(polls(watched, 3)).isEmpty();
        Files.writeString(file, "PK\3\4 half a jar");
        assertThat(polls(watched, 3)).isEmpty();
        Files.writeString(file, "abc");
        assertThat(polls(watched, 3)).containsExactly("abc");
        assertThat(said).hasSize(2).last().asString().contains("incomplete");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aWriterThatPausesIsAwaited() throws IOException {
        Path file = folder.resolve("script");
        WatchedFile watched = new WatchedFile(file, said::add);
        try (OutputStream out = Files.newOutputStream(file)) {
            out.write('a');
            assertThat(polls(watched, 3)).isEmpty();
            out.write('b');
        }
        assertThat(polls(watched, 2)).containsExactly("ab");
    }
}
