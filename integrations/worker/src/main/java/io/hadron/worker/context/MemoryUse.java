package io.hadron.worker.context;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.nio.file.Path;
import java.util.Objects;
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
            containerShare = container.share();
            nextCollectionNanos =
                    now + Math.max(SECOND_NANOS, REST_FACTOR * (System.nanoTime() - now));
        }
        double heap = heapShare();
        return Math.max(
                heap > MemoryGuard.RESUME_AT ? shareAfterCollection() : heap, containerShare);
    }

    private static double shareAfterCollection() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                        .map(MemoryPoolMXBean::getCollectionUsage)
                        .filter(Objects::nonNull)
                        .mapToDouble(MemoryUsage::getUsed)
                        .sum()
                / Runtime.getRuntime().maxMemory();
    }

    private static double heapShare() {
        Runtime jvm = Runtime.getRuntime();
        return (double) (jvm.totalMemory() - jvm.freeMemory()) / jvm.maxMemory();
    }
}
