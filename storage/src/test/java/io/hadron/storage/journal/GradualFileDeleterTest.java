package io.hadron.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GradualFileDeleterTest {
    @TempDir Path dir;

    @Test
    void aDeletedFileShrinksToItsLastStep() throws IOException {
        Path file = Files.write(dir.resolve("a"), new byte[9 << 20]);
        try (FileChannel witness = FileChannel.open(file);
                GradualFileDeleter slow = GradualFileDeleter.prepare(file)) {
            Files.delete(file);
            slow.shrink();

            assertThat(witness.size()).isEqualTo(1 << 20);
        }
    }

    @Test
    void aFileWithASecondNameStaysWhole() throws IOException {
        Path file = Files.write(dir.resolve("a"), new byte[1]);
        assertThat(GradualFileDeleter.prepare(Files.createSymbolicLink(dir.resolve("b"), file)))
                .isNull();

        Files.createLink(dir.resolve("copy"), file);
        assertThat(GradualFileDeleter.prepare(file)).isNull();
    }

    @Test
    void aMissingFileIsNotCreated() {
        assertThat(GradualFileDeleter.prepare(dir.resolve("a"))).isNull();
        assertThat(dir).isEmptyDirectory();
    }
}
