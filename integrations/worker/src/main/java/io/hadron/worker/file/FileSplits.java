package io.hadron.worker.file;

import io.hadron.plugin.FileStore;
import io.hadron.plugin.Split;
import java.time.Instant;

/** A version of a file as a split. The forms are stored: another id would read every file again. */
final class FileSplits {
    private FileSplits() {}

    static Split of(FileStore.File file) {
        return Split.of(
                file.path() + "@" + file.size() + "-" + file.version(),
                file.path().length() + " " + file.modified().toEpochMilli(),
                file.size());
    }

    static FileStore.File file(Split split) {
        String[] data = split.data().split(" ");
        int pathEnd = Integer.parseInt(data[0]);
        String id = split.id();
        return new FileStore.File(
                id.substring(0, pathEnd),
                split.size(),
                Instant.ofEpochMilli(Long.parseLong(data[1])),
                id.substring(id.indexOf('-', pathEnd) + 1));
    }
}
