package io.hadron.harness.cluster;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The resources that a process uses or may use.
 *
 * @param descriptors open file descriptors
 * @param loose descriptors other than the first two of each existing file: sockets, deleted files
 *     and so on. An idle process keeps about the same number, no matter how much data it stores.
 * @param threads number of threads
 * @param memory highest resident memory since the process started, in bytes
 */
public record Footprint(int descriptors, int loose, int threads, long memory) {
    static final Footprint NONE = new Footprint(0, 0, 0, 0);

    /** Payload files may be open twice: for buffered and for direct reads. */
    private static final int USES = 2;

    private static final String DELETED = " (deleted)";
    private static final long KIB = 1L << 10;

    /**
     * Returns the current use of a process; null = the process has ended, or this system has no
     * {@code /proc}.
     */
    public static @Nullable Footprint of(long pid) {
        Path process = Path.of("/proc/" + pid);
        int descriptors = 0;
        int kept = 0;
        Map<String, Integer> files = new HashMap<>();
        try (DirectoryStream<Path> open = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : open) {
                descriptors++;
                String target = target(descriptor);
                if (target.startsWith("/") && !target.endsWith(DELETED)) {
                    kept += files.merge(target, 1, Integer::sum) <= USES ? 1 : 0;
                }
            }
            int threads = 0;
            long memory = 0;
            for (String line : Files.readAllLines(process.resolve("status"))) {
                if (line.startsWith("Threads:")) {
                    threads = (int) number(line);
                } else if (line.startsWith("VmHWM:")) {
                    memory = number(line) * KIB;
                }
            }
            return new Footprint(descriptors, descriptors - kept, threads, memory);
        } catch (IOException | DirectoryIteratorException e) {
            return null;
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return ""; // closed in the meantime
        }
    }

    private static long number(String line) {
        return Long.parseLong(line.replaceAll("\\D", ""));
    }

    /** Returns the larger value of each resource. */
    public Footprint max(Footprint other) {
        return new Footprint(
                Math.max(descriptors, other.descriptors),
                Math.max(loose, other.loose),
                Math.max(threads, other.threads),
                Math.max(memory, other.memory));
    }
}
