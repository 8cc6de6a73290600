package io.hadron.launch;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Hands out ports that stay free while a node restarts. The kernel reuses the ports that it picks,
 * so these are below its range. Each process claims a block of ports by listening on the first one,
 * so that no port is handed out twice.
 */
public final class LocalPorts {
    private static final int FIRST = 20_000;
    private static final int BLOCK = 100;
    private static final int BLOCKS = 120;
    private static final int TRIES = 20 * BLOCKS;

    /** The claims of this process's blocks; never closed. */
    private static final List<ServerSocket> CLAIMS = new ArrayList<>();

    private static int next = FIRST;
    private static int end = FIRST;

    private LocalPorts() {}

    /** Returns a free port that no other caller gets. Any thread. */
    public static synchronized int free() {
        for (int i = 0; i < TRIES; i++) {
            if (next == end) {
                claim();
                continue;
            }
            int port = next++;
            try (ServerSocket _ = listen(port)) {
                return port;
            } catch (IOException e) {
                // The port is in use: try the next one.
            }
        }
        throw new IllegalStateException(
                "no free port from " + FIRST + " to " + (FIRST + BLOCK * BLOCKS));
    }

    private static void claim() {
        int first = FIRST + BLOCK * ThreadLocalRandom.current().nextInt(BLOCKS);
        try {
            CLAIMS.add(listen(first));
            next = first + 1;
            end = first + BLOCK;
        } catch (IOException e) {
            // Another process has claimed this block.
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
