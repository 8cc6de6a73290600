package io.hadron.storage.rocksdb;

import io.hadron.storage.files.StorePaths;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * A temporary picture of the database whose write-ahead log or manifest ends at a gap. The engine
 * would replay the changes behind the gap, so only this picture tells what a cut leaves. All other
 * files are links.
 */
final class CutDatabase implements AutoCloseable {
    private final StorePaths files;
    private final Path folder;

    CutDatabase(StorePaths files) {
        this.files = files;
        // The database may be a picture itself.
        boolean nested = files.database().endsWith(".rehearsal");
        this.folder = files.dir().resolve(nested ? ".rehearsal-2" : ".rehearsal");
    }

    StorePaths endingAt(Path cut, long position) throws IOException {
        close(); // a crash may have left one
        Files.createDirectory(folder);
        List<Path> logs = LogTail.files(files.database());
        for (Path file : list(files.database())) {
            Path picture = folder.resolve(file.getFileName());
            if (file.equals(cut)) {
                try (FileChannel copy =
                        FileChannel.open(Files.copy(file, picture), StandardOpenOption.WRITE)) {
                    copy.truncate(position);
                }
            } else if (logs.contains(cut) && logs.indexOf(file) > logs.indexOf(cut)) {
                Files.createFile(picture);
            } else if (!file.getFileName().toString().startsWith("LOG")) {
                Files.createSymbolicLink(picture, file.toAbsolutePath());
            }
        }
        return new StorePaths(files.dir(), folder);
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> found = Files.list(directory)) {
            return found.toList();
        }
    }

    @Override
    public void close() throws IOException {
        if (Files.exists(folder)) {
            for (Path file : list(folder)) {
                Files.delete(file);
            }
            Files.delete(folder);
        }
    }
}
