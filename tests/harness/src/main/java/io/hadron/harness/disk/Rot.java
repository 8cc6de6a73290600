package io.hadron.harness.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Damages files like a failing disk. The node must not run. */
public final class Rot {
    private static final int BIT = 0x10;
    private static final int TORN_BYTES = 20;

    private Rot() {}

    /** Returns the largest file below a directory whose name has one of these endings. */
    public static Path largest(Path in, String... suffixes) throws IOException {
        try (Stream<Path> files = Files.walk(in)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> Stream.of(suffixes).anyMatch(file.toString()::endsWith))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow(() ->
                            new IOException("no *" + String.join(" or *", suffixes) + " in " + in));
        }
    }

    /**
     * Flips a bit of a file.
     *
     * @param at position in the file; 0 = start, 1 = end
     */
    public static void flip(Path file, double at) throws IOException {
        flipByte(file, (long) ((Files.size(file) - 1) * at));
    }

    /** Flips a bit of the byte at a position. */
    public static void flipByte(Path file, long position) throws IOException {
        try (var open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(position);
            int value = open.read();
            open.seek(position);
            open.write(value ^ BIT);
        }
    }

    /** Replaces the end of a file with zeros, like a disk that has dropped confirmed writes. */
    public static void zeroFrom(Path file, long position) throws IOException {
        try (var open = new RandomAccessFile(file.toFile(), "rw")) {
            long length = open.length();
            open.setLength(position);
            open.setLength(length);
        }
    }

    /** Shortens a file to a length. */
    public static void cut(Path file, long length) throws IOException {
        try (var open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(length);
        }
    }

    /**
     * Overwrites the last written bytes with zeros, like a partly written page. The file's length
     * stays the same.
     */
    public static void blank(Path file) throws IOException {
        int end = written(file);
        try (var open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(end - TORN_BYTES);
            open.write(new byte[TORN_BYTES]);
        }
    }

    /**
     * Cuts off the last written bytes. Ignores the zeros after them, which are preallocated space.
     */
    public static void tear(Path file) throws IOException {
        cut(file, written(file) - TORN_BYTES);
    }

    /** Returns the end of the written data, where preallocated zeros start. */
    private static int written(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        int end = content.length;
        while (end > 0 && content[end - 1] == 0) {
            end--;
        }
        if (end < TORN_BYTES) {
            throw new IOException(file + " has too little data to cut off");
        }
        return end;
    }
}
