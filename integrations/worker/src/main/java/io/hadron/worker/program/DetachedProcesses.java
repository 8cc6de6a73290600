package io.hadron.worker.program;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the processes of a program that have lost their parent, but can still print. One thread at
 * a time.
 */
final class DetachedProcesses {
    private static final String SELF = Long.toString(ProcessHandle.current().pid());

    /** The place of the start time in the file {@code stat}, after the name. */
    private static final int START = 19;

    private final Set<String> candidates = new HashSet<>();
    private Set<String> listed = Set.of();
    private String lastPid = "";

    /**
     * Tells whether a process outside the program's tree has one of the pipes open.
     *
     * @param tree the ids of the program and its descendants
     */
    boolean holdAny(Set<String> pipes, long program, Set<String> tree) throws IOException {
        addNew(Long.toString(program));
        candidates.removeIf(pid -> !tree.contains(pid) && !holdsAny(pid, pipes));
        return !tree.containsAll(candidates);
    }

    /** Lists the processes only if the system has started one since the last list. */
    private void addNew(String program) throws IOException {
        String newest = read("/proc/sys/kernel/ns_last_pid");
        if (!newest.isEmpty() && newest.equals(lastPid)) {
            return;
        }
        String[] names = new File("/proc").list((_, name) -> Character.isDigit(name.charAt(0)));
        if (names == null) {
            throw new IOException("/proc cannot be listed");
        }
        long since = startOf(program);
        for (String pid : names) {
            if (!listed.contains(pid) && !pid.equals(SELF) && startOf(pid) >= since) {
                candidates.add(pid);
            }
        }
        listed = new HashSet<>(List.of(names));
        lastPid = newest;
    }

    private static long startOf(String pid) {
        String stat = read("/proc/" + pid + "/stat");
        return stat.isEmpty()
                ? -1
                : Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[START]);
    }

    private static boolean holdsAny(String pid, Set<String> pipes) {
        File[] files = new File("/proc/" + pid + "/fd").listFiles();
        return files != null
                && Stream.of(files).map(DetachedProcesses::target).anyMatch(pipes::contains);
    }

    private static String target(File link) {
        try {
            return Files.readSymbolicLink(link.toPath()).toString();
        } catch (IOException e) {
            return ""; // the file has just been closed
        }
    }

    /** Returns an empty text for a file that is gone. Files in /proc/sys allow only one read. */
    private static String read(String file) {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return new String(in.readNBytes(2_048), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
