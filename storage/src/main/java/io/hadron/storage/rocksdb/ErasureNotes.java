package io.hadron.storage.rocksdb;

import io.hadron.storage.DurableFile;
import io.hadron.storage.UserData;
import io.hadron.storage.files.StorePaths;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import org.rocksdb.RocksDBException;

/**
 * Tells one erasure which files hold deleted values of users. Each file is read once for its {@link
 * FileNotes}, so commits pay nothing for them. A lost note costs another read, or another copy.
 */
final class ErasureNotes {
    private final StorePaths paths;
    private final LogTable logs;
    private final LongFunction<UserData> userData;
    private final Map<Long, UserData> known = new HashMap<>();

    interface Scan {
        FileNotes run() throws IOException, RocksDBException;
    }

    ErasureNotes(StorePaths paths, LogTable logs, LongFunction<UserData> userData) {
        this.paths = paths;
        this.logs = logs;
        this.userData = userData;
    }

    /** Creates the folder, and deletes the notes of deleted files. */
    void prepare() throws IOException {
        Path folder = Files.createDirectories(paths.erasureNotes());
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
            for (Path note : all) {
                if (Files.notExists(paths.payloads().resolve(note.getFileName()))
                        && Files.notExists(paths.database().resolve(note.getFileName()))) {
                    Files.delete(note);
                }
            }
        }
    }

    /** Scans leave the disk to the commits for half of the time. */
    FileNotes of(Path file, Scan scan) throws IOException, RocksDBException {
        Path note = noteOf(file);
        FileNotes notes = Files.exists(note) ? FileNotes.decode(Files.readAllBytes(note)) : null;
        if (notes == null) {
            long start = System.nanoTime();
            notes = scan.run();
            save(file, notes);
            LockSupport.parkNanos(System.nanoTime() - start);
        }
        return notes;
    }

    void save(Path file, FileNotes notes) throws IOException {
        DurableFile.replace(noteOf(file), notes.encode());
    }

    private Path noteOf(Path file) {
        return paths.erasureNotes().resolve(file.getFileName());
    }

    /** A state's value counts as deleted at once, since states change all the time. */
    boolean hasDeleted(FileNotes notes) {
        for (Map.Entry<Long, Long> first : notes.firstBatches.entrySet()) {
            StoredLog log = logs.get(first.getKey());
            if (log == null || (log.bounds().lowMark() > first.getValue() && isOfUsers(log))) {
                return true;
            }
        }
        return notes.states.stream().anyMatch(group -> userData(group) == UserData.LOG_AND_STATE);
    }

    /** Tells whether the file has batches of a log that was compacted. */
    boolean mayHaveReplaced(FileNotes notes) {
        for (long group : notes.firstBatches.keySet()) {
            StoredLog log = logs.get(group);
            if (log != null && log.publishedThinned != null && isOfUsers(log)) {
                return true;
            }
        }
        return false;
    }

    boolean isOfUsers(StoredLog log) {
        return userData(log.group) != UserData.NONE;
    }

    private UserData userData(long group) {
        return known.computeIfAbsent(group, userData::apply);
    }
}
