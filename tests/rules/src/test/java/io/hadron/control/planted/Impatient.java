package io.hadron.control.planted;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/** A driver that reaches past its ports. */
public final class Impatient {

    private Impatient() {}

    static long time() {
        return System.nanoTime();
    }

    static long chance() {
        return ThreadLocalRandom.current().nextLong();
    }

    static void pause() {
        LockSupport.parkNanos(1);
    }

    static Thread thread() {
        return Thread.ofPlatform().unstarted(() -> {});
    }

    static String name() {
        return Thread.currentThread().getName();
    }
}
