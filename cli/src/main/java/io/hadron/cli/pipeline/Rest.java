package io.hadron.cli.pipeline;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks Linux whether a program is at rest: each of its processes waits for input from a pipe, or
 * for its children. See ADR 0036.
 */
final class Rest {
    private static final Path PROC = Path.of("/proc");

    /** The place of epoll's time limit in a thread's file {@code syscall}; -1 means none. */
    private static final int EPOLL_TIMEOUT = 4;

    private Rest() {}

    /** Returns the folder of the calling thread in /proc, or null if the system has none. */
    static @Nullable Path ownThread() {
        try {
            return PROC.resolve("thread-self").toRealPath();
        } catch (IOException e) {
            return null;
        }
    }

    /**
     * Returns true if the program is at rest and its output is used up. One pass could miss data
     * that moves between two processes, so a second pass must find that no thread has run.
     *
     * @param reader the thread that reads the program's output
     */
    static boolean reached(long pid, Path reader) {
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();
        try {
            return pass(pid, reader, first) && pass(pid, reader, second) && first.equals(second);
        } catch (IOException | DirectoryIteratorException e) {
            return false; // a process has just ended, or the system does not tell
        }
    }

    private static boolean pass(long pid, Path reader, List<String> seen) throws IOException {
        return readsPipe(waitOf(reader, seen)) && rests(Long.toString(pid), seen);
    }

    private static boolean rests(String pid, List<String> seen) throws IOException {
        boolean waits = false;
        try (DirectoryStream<Path> threads =
                Files.newDirectoryStream(PROC.resolve(pid).resolve("task"))) {
            for (Path thread : threads) {
                String wait = waitOf(thread, seen);
                if (readsPipe(wait) || wait.equals("do_wait") || wait.equals("ended")) {
                    waits = true;
                } else if (wait.equals("ep_poll") || wait.equals("do_epoll_wait")) {
                    waits = waits || (thread.endsWith(pid) && loopIsIdle(thread));
                } else if (!wait.contains("futex")) {
                    return false; // only the idle threads of a runtime may stand beside the reader
                }
                for (String child : read(thread, "children").split(" ", -1)) {
                    if (!child.isEmpty() && !rests(child, seen)) {
                        return false;
                    }
                }
            }
        }
        return waits;
    }

    /** An event loop without a timer or a socket has no work that could still end in a line. */
    private static boolean loopIsIdle(Path thread) throws IOException {
        String[] call = read(thread, "syscall").split(" ", -1);
        if (call.length <= EPOLL_TIMEOUT || !call[EPOLL_TIMEOUT].endsWith("ffffffff")) {
            return false;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(thread.resolve("fd"))) {
            for (Path file : files) {
                String target = Files.readSymbolicLink(file).toString();
                if (target.startsWith("socket:") || target.contains("[timerfd]")) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the kernel function in which a thread sleeps, and notes how often it has run. */
    private static String waitOf(Path thread, List<String> seen) throws IOException {
        String wait = read(thread, "wchan");
        String status = read(thread, "status");
        seen.add(thread + status.substring(Math.max(0, status.indexOf("voluntary_ctxt_switches"))));
        return status.contains("State:\tZ") ? "ended" : wait;
    }

    private static boolean readsPipe(String wait) {
        return wait.contains("pipe_read") || wait.equals("pipe_wait");
    }

    private static String read(Path thread, String file) throws IOException {
        return Files.readString(thread.resolve(file), StandardCharsets.ISO_8859_1).strip();
    }
}
