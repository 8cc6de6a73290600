package io.hadron.worker.context;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/** The used share of the heap or of the container, whichever is higher. For one thread. */
public final class MemoryUse implements DoubleSupplier {
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The time between two forced collections is at least this multiple of their duration. */
    private static final int REST_FACTOR = 20;

    private final ContainerMemory container = new ContainerMemory(Path.of("/"));
    private long nextCollectionNanos = System.nanoTime();
    private long nextReadNanos = System.nanoTime();
    private double liveShare;
    private double containerShare;

    @Override
    public double getAsDouble() {
        long now = System.nanoTime();
        if (now - nextReadNanos >= 0) {
            containerShare = container.share();
            nextReadNanos = now + SECOND_NANOS;
        }
        // Garbage is no shortage, and a paused worker allocates too little to cause a collection.
        if (Math.max(heapShare(), containerShare) > MemoryGuard.RESUME_AT
                && now - nextCollectionNanos >= 0) {
            System.gc();
            liveShare = heapShare();
            containerShare = container.share();
            nextCollectionNanos =
                    now + Math.max(SECOND_NANOS, REST_FACTOR * (System.nanoTime() - now));
        }
        liveShare = Math.min(liveShare, heapShare());
        return Math.max(liveShare, containerShare);
    }

    private static double heapShare() {
        Runtime jvm = Runtime.getRuntime();
        return (double) (jvm.totalMemory() - jvm.freeMemory()) / jvm.maxMemory();
    }
}
