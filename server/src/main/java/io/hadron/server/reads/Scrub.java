package io.hadron.server.reads;

import io.hadron.control.log.ReadResult.Damaged;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredRows;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.StateVisitor;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Slowly reads all committed batches and rows of this node from disk. So damage is found even in
 * batches that no client reads, while other replicas can still repair it. One thread, which sleeps
 * between two passes and holds no memory then.
 */
public final class Scrub implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scrub.class);
    private static final int CHUNK_BYTES = 1 << 20;
    private static final long FIRST_PASS_MS = TimeUnit.MINUTES.toMillis(10);
    private static final long ANSWER_MS = 10_000;

    private final Store store;
    private final Supplier<List<ReplicaLog>> logs;
    private final long bytesPerSecond;
    private final long intervalMs;
    private final Thread thread;
    private final LongAdder bytes = new LongAdder();
    private final LongAdder damaged = new LongAdder();
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    /** The part of a log to check. */
    private record Span(long from, long end) {}

    /**
     * @param logs the open logs
     * @param bytesPerSecond upper limit of the rate; at least 1
     * @param intervalMs from the start of a pass to the start of the next, if it does not take
     *     longer
     */
    public Scrub(
            Store store, Supplier<List<ReplicaLog>> logs, long bytesPerSecond, long intervalMs) {
        this.store = store;
        this.logs = logs;
        this.bytesPerSecond = bytesPerSecond;
        this.intervalMs = intervalMs;
        this.thread = Thread.ofPlatform().name("scrub").daemon(true).unstarted(this::loop);
    }

    /** Starts the thread. The first pass begins later, to keep the start of the node fast. */
    public void start() {
        thread.start();
    }

    private void loop() {
        try {
            TimeUnit.MILLISECONDS.sleep(Math.min(intervalMs, FIRST_PASS_MS));
            while (true) {
                long begun = System.nanoTime();
                pass();
                long passed = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
                TimeUnit.MILLISECONDS.sleep(Math.max(1, intervalMs - passed));
            }
        } catch (InterruptedException | StoreClosedException e) {
            return; // the node stops
        } catch (RuntimeException e) {
            LOG.error(
                    "the periodic check of stored data has stopped; batches are still checked when they are read",
                    e);
        }
    }

    /**
     * Checks all logs once. The order is random, so that all logs get checked even if the node
     * restarts often.
     */
    public void pass() throws InterruptedException {
        List<ReplicaLog> all = new ArrayList<>(logs.get());
        Collections.shuffle(all);
        long before = bytes.sum();
        long bad = damaged.sum();
        buffer = ByteBuffer.allocate(CHUNK_BYTES);
        for (ReplicaLog log : all) {
            Span span = span(log);
            if (span != null) {
                check(log, span);
                if (!log.isCached()) {
                    checkRows(log.group());
                }
            }
        }
        buffer = ByteBuffer.allocate(0);
        LOG.info(
                "checked {} bytes of {} logs, {} of them are damaged",
                bytes.sum() - before,
                all.size(),
                damaged.sum() - bad);
    }

    /**
     * The committed part of a log; the rest may still be cut. Null if the shard does not answer.
     */
    private static @Nullable Span span(ReplicaLog log) throws InterruptedException {
        CompletableFuture<Span> answer = new CompletableFuture<>();
        log.shard()
                .execute(() ->
                        answer.complete(
                                new Span(
                                        log.lowMark(),
                                        Math.min(log.committedEnd(), log.unsureFrom()))));
        try {
            return answer.get(ANSWER_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return null; // the shard has stopped or is overloaded
        }
    }

    private void check(ReplicaLog log, Span span) throws InterruptedException {
        long at = span.from();
        while (at < span.end()) {
            buffer.clear();
            switch (store.readOnce(log.group(), at, span.end(), buffer)) {
                case ReadOutcome.Batches read -> {
                    at = read.lastOffset() + 1;
                    pause(read.bytes());
                }
                case ReadOutcome.TooSmall small ->
                        buffer = ByteBuffer.allocate(small.neededBytes());
                case ReadOutcome.BelowLowMark below -> at = below.lowMark();
                case ReadOutcome.EndOfLog _ -> at = span.end();
                case ReadOutcome.Corrupt bad -> {
                    damaged.increment();
                    log.shard().execute(() -> log.damaged(new Damaged(bad.offset(), bad.what())));
                    return; // the repair replaces the whole log
                }
            }
        }
    }

    /**
     * Reads rows in pieces, since they may rest for months. The store checks what it reads, and
     * halts the node at damage.
     */
    private void checkRows(long group) throws InterruptedException {
        for (byte[] from = {StoredRows.FIRST_PREFIX}; from != null; ) {
            StatePiece piece = new StatePiece();
            store.forEachState(group, from, new byte[] {StoredRows.SECOND_PREFIX + 1}, piece);
            pause(piece.bytes);
            from = piece.next;
        }
    }

    private static final class StatePiece implements StateVisitor {
        int bytes;
        byte @Nullable [] next;

        @Override
        public boolean visit(byte[] key, byte[] value) {
            if (bytes >= CHUNK_BYTES) {
                next = key;
                return false;
            }
            bytes += key.length + value.length;
            return true;
        }
    }

    private void pause(int read) throws InterruptedException {
        bytes.add(read);
        TimeUnit.NANOSECONDS.sleep(TimeUnit.SECONDS.toNanos(read) / bytesPerSecond);
    }

    /** Number of bytes read so far. Any thread. */
    public long bytes() {
        return bytes.sum();
    }

    /** Number of damaged batches found. Any thread. */
    public long damaged() {
        return damaged.sum();
    }

    @Override
    public void close() throws InterruptedException {
        thread.interrupt();
        thread.join(TimeUnit.SECONDS.toMillis(5));
    }
}
