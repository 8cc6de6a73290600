package io.hadron.objectstore;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Changes of directories that survive a power cut. */
final class DurableFolders {
    private DurableFolders() {}

    static void create(Path folder) throws IOException {
        Path parent = folder.getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            create(parent);
            Files.createDirectories(folder);
            sync(parent);
        }
    }

    /** Creates a folder that only its owner can enter. An existing folder keeps its mode. */
    static void createPrivate(Path folder) throws IOException {
        Path parent = folder.getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            create(parent);
            Files.createDirectories(
                    folder,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
            sync(parent);
        }
    }

    /**
     * Opens a file for writing. A new file is closed to other users; the umask decides on the
     * group.
     */
    static FileChannel openPrivate(Path file, StandardOpenOption creation) throws IOException {
        return FileChannel.open(
                file,
                Set.of(creation, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-rw----")));
    }

    /**
     * Opens a new folder to the users of its parent, whatever the umask: nodes may share only a
     * group.
     */
    static void copyMode(Path parent, Path folder) {
        try {
            Files.setAttribute(
                    folder,
                    "unix:mode",
                    ((int) Files.getAttribute(parent, "unix:mode") & 07777) | 0700);
        } catch (IOException | UnsupportedOperationException _) {
            // Some shares take their modes from the options of the mount.
        }
    }

    static void sync(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder)) {
            channel.force(true);
        }
    }
}
