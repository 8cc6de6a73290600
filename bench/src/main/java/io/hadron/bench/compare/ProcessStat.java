package io.hadron.bench.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The data about a process in {@code /proc}.
 *
 * @param cpuSeconds user and system time of the process
 * @param reapedCpuSeconds user and system time of its children that have ended
 */
public record ProcessStat(long pid, long parent, double cpuSeconds, double reapedCpuSeconds) {
    private static final Path PROC = Path.of("/proc");
    private static final double TICKS_PER_SECOND = 100;

    // Indexes in /proc/PID/stat, counted from the field after the name.
    private static final int PARENT = 1;
    private static final int USER_TIME = 11;

    /** Returns the data of a process; empty = the process has ended. */
    public static Optional<ProcessStat> of(long pid) {
        try {
            return Optional.of(parse(pid, Files.readString(PROC.resolve(pid + "/stat"))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the data of all processes. */
    static Map<Long, ProcessStat> all() {
        Map<Long, ProcessStat> found = new HashMap<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path entry : entries) {
                long pid = Long.parseLong(entry.getFileName().toString());
                of(pid).ifPresent(stat -> found.put(pid, stat));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    /**
     * Returns the processor seconds of a process and its children, including those that have ended.
     */
    static double familySeconds(long pid) {
        return all().values().stream()
                .filter(process -> process.pid == pid || process.parent == pid)
                .mapToDouble(process -> process.cpuSeconds + process.reapedCpuSeconds)
                .sum();
    }

    /** Returns the processor seconds of each compiler thread of a JVM, by the thread's id. */
    public static Map<Long, Double> compilers(long pid) {
        Map<Long, Double> found = new HashMap<>();
        Path tasks = PROC.resolve(pid + "/task");
        for (String task : Objects.requireNonNullElse(tasks.toFile().list(), new String[0])) {
            try {
                String line = Files.readString(tasks.resolve(task + "/stat"));
                if (line.contains(" CompilerThre)")) {
                    found.put(Long.parseLong(task), parse(pid, line).cpuSeconds());
                }
            } catch (IOException e) {
                // The thread has ended.
            }
        }
        return found;
    }

    /** Returns a column of the machine's processor times in {@code /proc/stat}, counted from 1. */
    public static double machineSeconds(int column) {
        try {
            return seconds(Files.readAllLines(PROC.resolve("stat")).getFirst().split(" +")[column]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ProcessStat parse(long pid, String line) {
        // The name may contain spaces and parentheses.
        String[] fields = line.substring(line.lastIndexOf(')') + 2).trim().split(" ");
        return new ProcessStat(
                pid,
                Long.parseLong(fields[PARENT]),
                seconds(fields[USER_TIME]) + seconds(fields[USER_TIME + 1]),
                seconds(fields[USER_TIME + 2]) + seconds(fields[USER_TIME + 3]));
    }

    /** Returns the resident memory in MiB; 0 = the process has ended. */
    public static double residentMib(long pid) {
        try {
            for (String line : Files.readAllLines(PROC.resolve(pid + "/status"))) {
                if (line.startsWith("VmRSS:")) {
                    return Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024.0;
                }
            }
        } catch (IOException e) {
            return 0;
        }
        return 0;
    }

    private static double seconds(String ticks) {
        return Long.parseLong(ticks) / TICKS_PER_SECOND;
    }
}
