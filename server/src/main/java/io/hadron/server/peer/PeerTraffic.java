package io.hadron.server.peer;

import java.util.concurrent.atomic.AtomicLong;

/** Received and sent bytes. One event loop receives; any thread may send and read. */
final class PeerTraffic {
    private final AtomicLong in = new AtomicLong();
    private final AtomicLong out = new AtomicLong();

    void received(long bytes) {
        in.setRelease(in.getPlain() + bytes);
    }

    void sent(long bytes) {
        out.addAndGet(bytes);
    }

    void add(PeerTraffic other) {
        received(other.in());
        sent(other.out());
    }

    long in() {
        return in.getAcquire();
    }

    long out() {
        return out.getAcquire();
    }
}
