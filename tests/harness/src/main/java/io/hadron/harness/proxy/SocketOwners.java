package io.hadron.harness.proxy;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the node that has opened a connection. All nodes connect to the same proxy port, so the
 * class looks up the process that owns the socket in {@code /proc}.
 */
public final class SocketOwners {
    private static final List<Path> TABLES =
            List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final int LOCAL = 1;
    private static final int REMOTE = 2;
    private static final int INODE = 9;

    private final Map<Integer, Long> pids = new ConcurrentHashMap<>();

    /** Sets the current process id of a node. */
    public void isNow(int node, long pid) {
        pids.put(node, pid);
    }

    /**
     * Returns the index of the node that owns a socket.
     *
     * @param port local port of the socket
     * @param peerPort port of the other end
     * @return {@link Way#OUTSIDE} if no node owns the socket, or if the owner is unknown
     */
    int owner(int port, int peerPort) {
        try {
            String inode = inode(port, peerPort);
            if (!inode.isEmpty()) {
                for (Map.Entry<Integer, Long> node : pids.entrySet()) {
                    if (holds(node.getValue(), "socket:[" + inode + "]")) {
                        return node.getKey();
                    }
                }
            }
        } catch (IOException e) {
            return Way.OUTSIDE; // this system has no such table
        }
        return Way.OUTSIDE;
    }

    private static String inode(int port, int peerPort) throws IOException {
        String local = ":%04X".formatted(port);
        String remote = ":%04X".formatted(peerPort);
        for (Path table : TABLES) {
            for (String line : Files.readAllLines(table)) {
                String[] words = line.strip().split("\\s+");
                if (words.length > INODE
                        && words[LOCAL].endsWith(local)
                        && words[REMOTE].endsWith(remote)) {
                    return words[INODE];
                }
            }
        }
        return "";
    }

    private static boolean holds(long pid, String socket) {
        try (DirectoryStream<Path> open =
                Files.newDirectoryStream(Path.of("/proc/" + pid + "/fd"))) {
            for (Path descriptor : open) {
                if (target(descriptor).equals(socket)) {
                    return true;
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            return false; // the process has ended
        }
        return false;
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return ""; // closed in the meantime
        }
    }
}
