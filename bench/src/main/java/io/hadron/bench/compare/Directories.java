package io.hadron.bench.compare;

import io.hadron.launch.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/** Handles directories whose files may change at the same time. */
public final class Directories {
    private Directories() {}

    /** Creates the directory of a command; by default in the system's temporary directory. */
    public static Path temporary(@Nullable Path parent, String command) throws IOException {
        Path in = parent == null ? Path.of(System.getProperty("java.io.tmpdir")) : parent;
        return Files.createTempDirectory(Files.createDirectories(in), "hadron-" + command)
                .toRealPath();
    }

    public static Path fresh(Path parent, String name) {
        Path dir = parent.resolve(name);
        delete(dir);
        try {
            return Files.createDirectories(dir);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void delete(Path dir) {
        try {
            FileTrees.delete(dir);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the total size of all files in bytes. */
    public static long bytes(Path dir) {
        long[] sum = new long[1];
        walk(
                dir,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        sum[0] += attributes.size();
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e) {
                        return FileVisitResult.CONTINUE;
                    }
                });
        return sum[0];
    }

    private static void walk(Path dir, SimpleFileVisitor<Path> visitor) {
        try {
            Files.walkFileTree(dir, visitor);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
