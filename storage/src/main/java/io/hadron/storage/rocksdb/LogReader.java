package io.hadron.storage.rocksdb;

import io.hadron.storage.BatchFrame;
import io.hadron.storage.LogBounds;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.journal.PayloadSource;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** Copies complete batches from the store, and checks them. */
final class LogReader {
    private static final long RETRY_NANOS = 100_000;

    private final Engine engine;
    private final PayloadSource payloads;

    LogReader(Engine engine, PayloadSource payloads) {
        this.engine = engine;
        this.payloads = payloads;
    }

    ReadOutcome read(StoredLog log, long fromOffset, long endOffset, ByteBuffer target) {
        while (true) {
            LogBounds bounds = log.bounds();
            long drops = engine.payloads().drops();
            if (fromOffset < bounds.lowMark()) {
                return new ReadOutcome.BelowLowMark(bounds.lowMark());
            }
            long limit = Math.min(endOffset, bounds.end());
            if (fromOffset >= limit) {
                return new ReadOutcome.EndOfLog(bounds.end());
            }
            ReadOutcome outcome = copy(log.group, fromOffset, limit, target);
            if (outcome instanceof ReadOutcome.EndOfLog) {
                return new ReadOutcome.EndOfLog(bounds.end());
            }
            if (outcome instanceof ReadOutcome.Corrupt && log.shrinking) {
                LockSupport.parkNanos(RETRY_NANOS);
                continue;
            }
            // The log may have been truncated in the meantime, or its batches may have moved to
            // another file. A missing batch is damage only if neither has happened.
            if (!(outcome instanceof ReadOutcome.Corrupt corrupt)) {
                return outcome;
            }
            if (bounds.equals(log.bounds()) && drops == engine.payloads().drops()) {
                return withEnd(log.group, corrupt);
            }
        }
    }

    /** Damage ends with its batch, and a missing batch at the next one. */
    private ReadOutcome withEnd(long group, ReadOutcome.Corrupt corrupt) {
        long offset = corrupt.offset();
        try (LogCursor cursor = LogCursor.ofPositions(engine, group, offset, Long.MAX_VALUE)) {
            if (!cursor.seek(offset)) {
                return corrupt;
            }
            cursor.readHead();
            long base = cursor.isDamaged() ? offset : BatchFrame.baseOffset(cursor.head(), 0);
            return new ReadOutcome.Corrupt(
                    offset, base > offset ? base : cursor.lastOffset() + 1, corrupt.what());
        } catch (RocksDBException _) {
            return corrupt; // the keys are damaged too
        }
    }

    private ReadOutcome copy(long group, long fromOffset, long limit, ByteBuffer target) {
        int start = target.position();
        long first = -1;
        long expected = fromOffset;
        ReadOutcome stop;
        try (LogCursor cursor = new LogCursor(engine, group, fromOffset, limit)) {
            CRC32C crc = new CRC32C();
            boolean found = cursor.seek(fromOffset);
            while (true) {
                if (!found) {
                    stop = nothingMore(group, expected, limit);
                    break;
                }
                int size = cursor.copyTo(target, payloads);
                if (size > target.remaining()) {
                    stop = new ReadOutcome.TooSmall(size);
                    break;
                }
                int at = target.position();
                String problem =
                        problem(target, at, size, expected, cursor.lastOffset(), first >= 0, crc);
                if (problem != null) {
                    stop = new ReadOutcome.Corrupt(expected, problem);
                    break;
                }
                if (first < 0) {
                    first = BatchFrame.baseOffset(target, at);
                }
                expected = cursor.lastOffset() + 1;
                target.position(at + size);
                found = cursor.next();
            }
        } catch (RocksDBException e) {
            stop = new ReadOutcome.Corrupt(expected, String.valueOf(e.getMessage()));
        }
        // Return the good batches first. The next read starts at the problem and reports it.
        return first < 0
                ? stop
                : new ReadOutcome.Batches(target.position() - start, first, expected - 1);
    }

    /**
     * Called when there is no further batch below the limit. This is correct only if the log
     * reaches the limit, or if the next batch goes beyond it. Otherwise a batch is missing.
     */
    private ReadOutcome nothingMore(long group, long expected, long limit) throws RocksDBException {
        if (expected >= limit) {
            return new ReadOutcome.EndOfLog(limit);
        }
        try (LogCursor beyond = new LogCursor(engine, group, expected, Long.MAX_VALUE)) {
            if (beyond.seek(expected)) {
                beyond.readHead();
                if (BatchFrame.baseOffset(beyond.head(), 0) <= expected) {
                    return new ReadOutcome.EndOfLog(limit);
                }
            }
            return new ReadOutcome.Corrupt(expected, "the batch is missing");
        }
    }

    private static @Nullable String problem(
            ByteBuffer target,
            int at,
            int size,
            long expected,
            long last,
            boolean following,
            CRC32C crc) {
        if (size < BatchFrame.HEADER_BYTES) {
            return "a value of " + size + " bytes is not a batch";
        }
        long base = BatchFrame.baseOffset(target, at);
        if (following ? base != expected : base > expected) {
            return "the batch at this offset is missing, the next one begins at " + base;
        }
        String problem = BatchFrame.headerProblem(target, at, size, base, last);
        if (problem != null) {
            return problem;
        }
        return BatchFrame.crcFits(target, at, size, crc) ? null : "the batch fails its checksum";
    }
}
