package io.hadron.storage.rocksdb;

import io.hadron.storage.journal.PayloadPointer;
import io.hadron.storage.journal.PayloadSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Status;

/**
 * Iterates over the batches of a log between two offsets. Meant for short use.
 *
 * <p>After damage, a RocksDB iterator looks as if it were at its end. Every move that finds nothing
 * therefore checks the iterator's status.
 */
final class LogCursor implements AutoCloseable {
    private interface Move {
        void go(RocksIterator it);
    }

    enum Reads {
        BATCHES,
        POSITIONS,
        KEYS
    }

    private final NativeScope scope = new NativeScope();
    private final Engine engine;

    private final byte[] key = new byte[Keys.LOG_KEY_BYTES];
    private final ByteBuffer keyView = ByteBuffer.wrap(key);

    /** The first bytes of a batch, or a whole {@link PayloadPointer}. */
    private final byte[] value = new byte[PayloadPointer.BYTES];

    private final ByteBuffer valueView = ByteBuffer.wrap(value);
    private final ByteBuffer pointedHead =
            ByteBuffer.wrap(value, PayloadPointer.HEAD_AT, PayloadPointer.HEAD_BYTES).slice();
    private final Reads reads;
    private final Slice lowerBound;
    private final Slice upperBound;
    private final RocksIterator checked;

    /** An iterator without checksum tests, which can stand at a damaged batch. */
    private @Nullable RocksIterator unchecked;

    private long group;
    private RocksIterator it;
    private boolean damaged;
    private boolean pointed;

    /** A cursor for the batches whose last offset is in [{@code from}, {@code before}). */
    LogCursor(Engine engine, long group, long from, long before) {
        this(engine, group, from, before, Reads.BATCHES);
    }

    /**
     * A cursor for the places of batches, not for their content. It does not stop at a damaged
     * batch; readers of the batch will find the damage. Keys and sizes are always correct, but
     * {@link #head()} is not if {@link #isDamaged()}.
     */
    static LogCursor ofPositions(Engine engine, long group, long from, long before) {
        return new LogCursor(engine, group, from, before, Reads.POSITIONS);
    }

    /** Like {@link #ofPositions}, but without access to batches. See {@link KeysOnly}. */
    static LogCursor ofKeys(Engine engine, long group, long from, long before) {
        return new LogCursor(engine, group, from, before, Reads.KEYS);
    }

    /**
     * A cursor for a range of logs, which {@link #in} selects one by one. A new iterator costs more
     * than a seek. The {@link Backlog} must be empty.
     */
    static LogCursor ofLogs(Engine engine, long first, long last, Reads reads) {
        return new LogCursor(
                engine, first, Keys.logSeek(first, 0), Keys.logSeek(last, Long.MAX_VALUE), reads);
    }

    private LogCursor(Engine engine, long group, long from, long before, Reads reads) {
        this(engine, group, Keys.logSeek(group, from), Keys.logSeek(group, before), reads);
    }

    private LogCursor(Engine engine, long group, byte[] from, byte[] before, Reads reads) {
        this.engine = engine;
        this.group = group;
        this.reads = reads;
        engine.backlog().catchUpLog(group);
        lowerBound = scope.own(new Slice(from));
        upperBound = scope.own(new Slice(before));
        checked = iterator(true);
        it = checked;
    }

    /** Selects the log for the next {@link #seek} or {@link #seekBefore}. */
    LogCursor in(long log) {
        group = log;
        return this;
    }

    private RocksIterator iterator(boolean checks) {
        ReadOptions options =
                scope.own(new ReadOptions())
                        .setVerifyChecksums(checks)
                        .setFillCache(
                                checks) // readers trust the blocks in the cache, so only checked
                        // ones may enter it
                        .setIterateLowerBound(lowerBound)
                        .setIterateUpperBound(upperBound);
        if (reads == Reads.KEYS) {
            KeysOnly.set(options);
        }
        return scope.own(engine.db().newIterator(engine.log(), options));
    }

    /**
     * Moves to the batch that contains an offset, or to the next later batch. Returns false if
     * there is none.
     */
    boolean seek(long offset) throws RocksDBException {
        byte[] from = Keys.logSeek(group, offset);
        return go(now -> now.seek(from));
    }

    /** Moves to the last batch that ends before an offset. Returns false if there is none. */
    boolean seekBefore(long offset) throws RocksDBException {
        byte[] before = Keys.logSeek(group, offset);
        return go(now -> now.seekForPrev(before));
    }

    boolean next() throws RocksDBException {
        if (isDamaged()) {
            return seek(lastOffset() + 1);
        }
        checked.next();
        return arrived(now -> now.seek(Keys.logSeek(group, lastOffset() + 1)));
    }

    boolean seekToLast() throws RocksDBException {
        return go(RocksIterator::seekToLast);
    }

    private boolean go(Move move) throws RocksDBException {
        it = checked;
        damaged = false;
        move.go(it);
        return arrived(move);
    }

    private boolean arrived(Move again) throws RocksDBException {
        if (!it.isValid()) {
            try {
                it.status();
                return false;
            } catch (RocksDBException e) {
                if (reads == Reads.BATCHES || isDamaged() || !isDamagedBatch(e)) {
                    throw e;
                }
            }
            if (unchecked == null) {
                unchecked = iterator(false);
            }
            it = unchecked;
            damaged = true;
            again.go(it);
            return arrived(again);
        }
        int bytes = it.key(key);
        if (bytes != Keys.LOG_KEY_BYTES) {
            throw new RocksDBException(
                    "a key of " + bytes + " bytes in the log of control group " + group);
        }
        return keyView.getLong(0) == group;
    }

    /**
     * Whether only the batch is damaged, not a table with keys. RocksDB distinguishes the two only
     * in the text of its message, which names the file.
     */
    private static boolean isDamagedBatch(RocksDBException e) {
        String what = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
        return e.getStatus() != null
                && e.getStatus().getCode() == Status.Code.Corruption
                && what.contains("blob")
                && !what.contains(".sst");
    }

    /** Whether the present batch has failed its checksum. */
    boolean isDamaged() {
        return damaged;
    }

    long lastOffset() {
        return keyView.getLong(8);
    }

    /** The size of the log up to and including this batch. */
    long position() {
        return keyView.getLong(16);
    }

    /** The largest timestamp in this batch and all batches before it. */
    long maxTimestampSoFarMs() {
        return keyView.getLong(24);
    }

    byte[] key() {
        return key.clone();
    }

    /**
     * Copies the batch to {@code target} at its position if it fits, without moving the position.
     *
     * @param payloads reads the batch if it is in a payload file
     * @return the size of the batch
     */
    int copyTo(ByteBuffer target, PayloadSource payloads) throws RocksDBException {
        int size = readHead();
        if (size > target.remaining()) {
            return size;
        }
        if (pointed) {
            copyPointed(target, payloads);
            return size;
        }
        int position = target.position();
        int limit = target.limit();
        it.value(target);
        target.limit(limit).position(position);
        return size;
    }

    private void copyPointed(ByteBuffer target, PayloadSource payloads) throws RocksDBException {
        try {
            payloads.read(PayloadPointer.read(valueView, 0), target);
        } catch (IOException e) {
            throw new RocksDBException("the payload cannot be read: " + e.getMessage());
        }
        // The checksum does not cover the first fields, and a reused file has other whole batches.
        if (!target.slice(target.position(), PayloadPointer.HEAD_BYTES).equals(pointedHead)) {
            throw new RocksDBException(
                    "the header of the batch differs from its copy in the database");
        }
    }

    /**
     * Reads the first header fields of the batch for {@link #head()}.
     *
     * @return the size of the batch
     */
    int readHead() {
        if (reads == Reads.KEYS) {
            throw new IllegalStateException("this cursor has only keys");
        }
        int size = it.value(value);
        pointed = PayloadPointer.is(size, value[0]);
        return pointed ? PayloadPointer.read(valueView, 0).size() : size;
    }

    /** The first header fields of the batch, after {@link #readHead}. */
    ByteBuffer head() {
        return pointed ? pointedHead : valueView;
    }

    /** The place of the batch in a payload file, or null if the batch is in the database. */
    @Nullable PayloadPointer pointer() {
        readHead();
        return pointed ? PayloadPointer.read(valueView, 0) : null;
    }

    @Override
    public void close() {
        scope.close();
    }
}
