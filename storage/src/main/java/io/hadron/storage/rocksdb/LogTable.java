package io.hadron.storage.rocksdb;

import io.hadron.storage.StoreClosedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** The logs of the store. Opening the store finds the bounds of each log with a few seeks. */
final class LogTable {
    private static final int THREADS = 8;
    private static final int LOGS_PER_TASK = 100;

    private final ConcurrentHashMap<Long, StoredLog> logs = new ConcurrentHashMap<>();

    static LogTable recover(Engine engine) throws RocksDBException {
        return new LogTable().refreshed(engine, Set.of());
    }

    /** The logs of the database. Takes those that have not changed from this table. */
    LogTable refreshed(Engine engine, Set<Long> changed) throws RocksDBException {
        LogTable table = new LogTable();
        List<StoredLog> found = new ArrayList<>();
        try (NativeScope scope = new NativeScope()) {
            ReadOptions options = scope.own(new ReadOptions().setVerifyChecksums(true));
            RocksIterator it = scope.own(engine.db().newIterator(engine.meta(), options));
            // The rows about payload files follow after all low marks.
            for (it.seekToFirst(); it.isValid() && !PayloadRow.isKey(it.key()); it.next()) {
                long group = ByteBuffer.wrap(it.key()).getLong();
                StoredLog known = logs.get(group);
                if (known != null && !changed.contains(group)) {
                    table.logs.put(group, known);
                    continue;
                }
                StoredLog log = new StoredLog(group);
                log.registered = true;
                ByteBuffer row = ByteBuffer.wrap(it.value());
                log.emptyAt(row.getLong());
                log.thinned = ThinnedPart.read(row);
                found.add(log);
            }
            it.status();
        }
        findBounds(engine, found);
        found.forEach(log -> table.logs.put(log.group, log));
        return table;
    }

    /** Uses several threads, because seeks wait for the disk. */
    private static void findBounds(Engine engine, List<StoredLog> logs) throws RocksDBException {
        List<Future<?>> parts = new ArrayList<>();
        // The close waits for all threads, also after an interrupt: they use the native engine.
        try (ExecutorService threads =
                Executors.newFixedThreadPool(
                        THREADS, Thread.ofPlatform().name("hadron-storage-open").factory())) {
            for (int from = 0; from < logs.size(); from += LOGS_PER_TASK) {
                List<StoredLog> part =
                        logs.subList(from, Math.min(logs.size(), from + LOGS_PER_TASK));
                parts.add(
                        threads.submit(() -> {
                            findBoundsOfNeighbours(engine, part);
                            return part;
                        }));
            }
        }
        for (Future<?> part : parts) {
            switch (part.state()) {
                case SUCCESS -> {}
                case FAILED -> {
                    switch (part.exceptionNow()) {
                        case RocksDBException e -> throw e;
                        case RuntimeException e -> throw e;
                        case Error e -> throw e;
                        case Throwable e -> throw new IllegalStateException(e);
                    }
                }
                case RUNNING, CANCELLED ->
                        throw new StoreClosedException("the opening thread was interrupted");
            }
        }
    }

    private static void findBoundsOfNeighbours(Engine engine, List<StoredLog> logs)
            throws RocksDBException {
        long first = logs.getFirst().group;
        long last = logs.getLast().group;
        try (LogCursor keys = LogCursor.ofLogs(engine, first, last, LogCursor.Reads.KEYS);
                LogCursor positions =
                        LogCursor.ofLogs(engine, first, last, LogCursor.Reads.POSITIONS)) {
            for (StoredLog log : logs) {
                if (keys.in(log.group).seekBefore(Long.MAX_VALUE)
                        && keys.lastOffset() >= log.lowMark) {
                    log.end = keys.lastOffset() + 1;
                    log.endPosition = keys.position();
                    log.maxTimestampMs = keys.maxTimestampSoFarMs();
                    log.findLowPosition(positions.in(log.group));
                }
                log.deletedPosition = log.lowPosition - undeleted(engine, log.group, log.lowMark);
                log.publish();
            }
        }
    }

    /** The size of the batches below the low mark that an earlier process did not delete. */
    private static long undeleted(Engine engine, long group, long lowMark) throws RocksDBException {
        if (lowMark == 0) {
            return 0;
        }
        try (LogCursor cursor = LogCursor.ofPositions(engine, group, 0, lowMark)) {
            if (!cursor.seek(0)) {
                return 0;
            }
            long from = cursor.position() - cursor.readHead();
            return cursor.seekToLast() ? cursor.position() - from : 0;
        }
    }

    /** Visits all logs, in no particular order. */
    void forEach(Consumer<StoredLog> action) {
        logs.values().forEach(action);
    }

    @Nullable StoredLog get(long group) {
        return logs.get(group);
    }

    StoredLog getOrCreate(long group) {
        StoredLog log = logs.get(group);
        return log != null ? log : logs.computeIfAbsent(group, StoredLog::new);
    }

    void remove(long group) {
        logs.remove(group);
    }

    List<Long> groups() {
        return logs.values().stream()
                .filter(log -> log.registered)
                .map(log -> log.group)
                .sorted()
                .toList();
    }
}
