package io.hadron.storage.files;

import io.hadron.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The paths of a store's files. */
public record StorePaths(Path dir, Path database) {
    public StorePaths(Path dir) {
        this(dir, dir.resolve("db"));
    }

    public Path identity() {
        return dir.resolve("identity");
    }

    public Path cleanMarker() {
        return dir.resolve("clean-stop");
    }

    /** Exists until the cluster knows that the last commit before a crash may be missing. */
    public Path unsureMarker() {
        return dir.resolve("unsure");
    }

    public Path lock() {
        return dir.resolve("lock");
    }

    public Path witness() {
        return dir.resolve("witness");
    }

    public Path ballast() {
        return dir.resolve("ballast");
    }

    public Path payloads() {
        return dir.resolve("payloads");
    }

    /** A note for each payload file and blob file, with the control groups in it. */
    public Path erasureNotes() {
        return dir.resolve("erasure");
    }

    /** The copy that is about to replace a payload file. */
    public Path erasureDraft() {
        return payloads().resolve("erasing");
    }

    /** Whether the directory contains no files of a store. */
    public boolean isEmpty() throws IOException {
        if (!Files.isDirectory(dir)) {
            return true;
        }
        try (Stream<Path> files = Files.list(dir)) {
            return files.noneMatch(
                    file -> !file.equals(lock()) && !isForeign(file.getFileName().toString()));
        }
    }

    private static boolean isForeign(String name) {
        return name.equals("lost+found") || name.startsWith(".");
    }

    public static boolean deleteDurably(Path file) throws IOException {
        boolean existed = Files.deleteIfExists(file);
        if (existed) {
            DurableFile.syncFolder(file);
        }
        return existed;
    }

    /**
     * The total size of the store's files. An estimate, because files appear and disappear during
     * the count.
     */
    public long usedBytes() {
        return sizeOf(dir) + sizeOf(database()) + sizeOf(payloads());
    }

    private static long sizeOf(Path directory) {
        long total = 0;
        java.io.File[] files = directory.toFile().listFiles();
        if (files != null) {
            for (java.io.File file : files) {
                total += file.isFile() ? file.length() : 0;
            }
        }
        return total;
    }
}
