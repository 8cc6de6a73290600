package io.hadron.cli.plugin;

import io.hadron.operations.OperationFailure;
import io.hadron.operations.plugin.PluginFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Yields each version of a file once it is complete. Not thread-safe. */
final class WatchedFile {
    private final Path file;
    private final Consumer<String> say;
    private Map<String, Object> seen = Map.of();
    private Map<String, Object> handled = Map.of();
    private boolean waits;

    WatchedFile(Path file, Consumer<String> say) {
        this.file = file;
        this.say = say;
    }

    /** Returns a copy of a new, valid version that has not changed since the previous call. */
    @Nullable PluginFile poll() {
        Map<String, Object> before = seen;
        seen = stamp();
        if (seen.isEmpty() && !before.isEmpty()) {
            say.accept("Waiting for " + file + ", which is gone.");
        }
        if (seen.isEmpty() || !seen.equals(before) || seen.equals(handled)) {
            return null;
        }
        boolean waited = waits;
        waits = isOpenForWriting();
        if (waits) {
            if (!waited) {
                say.accept("Waiting for the program that writes " + file + ".");
            }
            return null;
        }
        handled = seen;
        try {
            PluginFile copy = PluginFile.copyOf(file, say);
            if (stamp().equals(seen)) {
                return copy;
            }
            copy.close();
        } catch (OperationFailure e) {
            say.accept("warning: not pushed: " + e.text() + ". " + e.advice());
        }
        return null;
    }

    /** Lets the present version come again. */
    void forget() {
        handled = Map.of();
    }

    /** Reproducible builds keep the time of modification, but cannot keep {@code ctime}. */
    private Map<String, Object> stamp() {
        try {
            return Files.readAttributes(file, "unix:size,lastModifiedTime,ctime,ino");
        } catch (IOException e) {
            return Map.of();
        }
    }

    /** A writer may pause for any time. Linux shows the open files of this user's processes. */
    private boolean isOpenForWriting() {
        Path real;
        try {
            real = file.toRealPath();
        } catch (IOException e) {
            return true;
        }
        return entries(new File("/proc"))
                .flatMap(process -> entries(new File(process, "fd")))
                .anyMatch(link -> writes(link.toPath(), real));
    }

    private static Stream<File> entries(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    private static boolean writes(Path link, Path target) {
        try {
            return Files.readSymbolicLink(link).equals(target)
                    && Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
                            .contains(PosixFilePermission.OWNER_WRITE);
        } catch (IOException e) {
            return false; // the file has just been closed
        }
    }
}
