package io.hadron.bench.cost.count;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.bench.compare.Child;
import io.hadron.launch.Jvm;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class LibraryCallsTest {
    @Test
    void aSyncedWriteIsASyncAndAPlainWriteIsNot(@TempDir Path dir) throws IOException {
        Path library = new Instruments(dir, false).library();
        assumeTrue(library != null, "needs gcc");
        List<String> command =
                List.of(
                        Jvm.program("java"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Writer.class.getName(),
                        Files.createFile(dir.resolve("data")).toString());
        try (LibraryCalls calls = new LibraryCalls(dir.resolve("counts"));
                Child writer =
                        Child.start(command, calls.environment(library), dir.resolve("log"))) {
            int thread = Integer.parseInt(writer.line());
            assumeTrue(calls.isLoaded(), "the temporary directory allows no programs");

            assertThat(calls.syncs(thread)).isEqualTo(3);
        }
    }

    static final class Writer {
        public static void main(String[] args) throws IOException {
            Path file = Path.of(args[0]);
            try (var synced =
                    FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.DSYNC)) {
                synced.write(ByteBuffer.allocate(1));
                synced.write(ByteBuffer.allocate(1), 1);
            }
            try (var plain = FileChannel.open(file, StandardOpenOption.WRITE)) {
                plain.write(ByteBuffer.allocate(1));
                plain.force(false);
            }
            System.out.println(Path.of("/proc/thread-self").toRealPath().getFileName());
        }
    }
}
