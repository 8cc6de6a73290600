package io.hadron.operations.backup.format;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs reads on a few threads, and hands over their results in order. One thread uses it. */
final class ReadAhead implements AutoCloseable {
    private static final int THREADS = 8;
    private static final int MAX_READS = 64;
    private static final long MAX_BYTES = 24 << 20;

    private record Read(long bytes, Runnable handOver) {}

    private final ExecutorService threads =
            Executors.newFixedThreadPool(
                    THREADS, Thread.ofPlatform().daemon().name("hadron-backup-read-", 0).factory());
    private final Deque<Read> reads = new ArrayDeque<>();
    private final Consumer<BadFile> onBadFile;
    private long bytes;

    /** Stops at the first bad file. */
    ReadAhead() {
        this(file -> {
            throw file;
        });
    }

    ReadAhead(Consumer<BadFile> onBadFile) {
        this.onBadFile = onBadFile;
    }

    /** Starts a read whose result takes {@code size} bytes of memory. A large read runs alone. */
    <T> void add(long size, Supplier<T> read, Consumer<T> then) {
        while (!reads.isEmpty() && (reads.size() >= MAX_READS || bytes + size > MAX_BYTES)) {
            handOver();
        }
        Future<T> result = threads.submit(read::get);
        bytes += size;
        reads.add(new Read(size, () -> then.accept(StoreCalls.await(result))));
    }

    void finish() {
        while (!reads.isEmpty()) {
            handOver();
        }
    }

    private void handOver() {
        Read read = reads.remove();
        bytes -= read.bytes();
        try {
            read.handOver().run();
        } catch (BadFile e) {
            onBadFile.accept(e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
