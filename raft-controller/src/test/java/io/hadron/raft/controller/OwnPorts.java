package io.hadron.raft.controller;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A block of ports that no other test process uses. This process claims it by listening on its
 * first port.
 */
final class OwnPorts {
    private static final int FIRST = 16_000;
    private static final int BLOCK = 800;
    private static final int BLOCKS = 5;
    private static final ServerSocket CLAIM = claim();

    private OwnPorts() {}

    static int any() {
        return CLAIM.getLocalPort() + ThreadLocalRandom.current().nextInt(1, BLOCK);
    }

    private static ServerSocket claim() {
        for (int block = 0; block < BLOCKS; block++) {
            try {
                return new ServerSocket(FIRST + block * BLOCK, 1, InetAddress.getLoopbackAddress());
            } catch (IOException e) {
                // Another process has claimed this block.
            }
        }
        throw new IllegalStateException("other processes hold all blocks of ports from " + FIRST);
    }
}
