package io.hadron.storage.files;

import io.hadron.storage.DurableFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the files that one recovery is about to cut or delete, in a new folder below {@code
 * set-aside}. The store never reads or deletes them.
 */
public final class SetAsideFolder {
    private static final Logger log = LoggerFactory.getLogger(SetAsideFolder.class);

    private final Path parent;
    private @Nullable Path folder;

    public SetAsideFolder(StorePaths files) {
        this.parent = files.dir().resolve("set-aside");
    }

    /** Keeps a file that will be deleted. A link needs no room on the disk. */
    public void keep(Path file) throws IOException {
        Path kept = folder().resolve(file.getFileName());
        try {
            Files.createLink(kept, file);
        } catch (IOException | UnsupportedOperationException e) {
            copy(file);
        }
        DurableFile.syncFolder(kept);
    }

    /** Keeps a file that will be changed. */
    public void copy(Path file) throws IOException {
        Path kept = Files.copy(file, folder().resolve(file.getFileName()));
        try (FileChannel channel = FileChannel.open(kept, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        DurableFile.syncFolder(kept);
    }

    private Path folder() throws IOException {
        if (folder == null) {
            int number = 1;
            while (Files.exists(parent.resolve(Integer.toString(number)))) {
                number++;
            }
            folder = Files.createDirectories(parent.resolve(Integer.toString(number)));
            DurableFile.syncFolder(folder);
            DurableFile.syncFolder(parent);
            log.warn(
                    "files with changes that recovery cannot use are kept in {}. Delete that folder when you do not need them",
                    folder);
        }
        return folder;
    }
}
