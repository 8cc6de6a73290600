package io.hadron.storage.rocksdb;

import io.hadron.storage.journal.JournalPosition;
import java.nio.ByteBuffer;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Collects {@link Changes} for one atomic write to the database. One thread at a time. */
final class EngineBatch implements Changes.Visitor, AutoCloseable {
    private static final long KEPT_BYTES = 32 << 20;

    private final RocksDB db;
    private final List<ColumnFamilyHandle> families;
    private WriteBatch batch = new WriteBatch();
    private long bytes;

    EngineBatch(RocksDB db, List<ColumnFamilyHandle> families) {
        this.db = db;
        this.families = families;
    }

    @Override
    public void visit(byte kind, byte family, ByteBuffer key, ByteBuffer value)
            throws RocksDBException {
        bytes += key.remaining() + value.remaining();
        switch (kind) {
            case Changes.PUT -> batch.put(families.get(family), key, value);
            case Changes.DELETE -> batch.delete(families.get(family), key);
            case Changes.DELETE_RANGE ->
                    batch.deleteRange(families.get(family), array(key), array(value));
            default -> throw new RocksDBException("a change of the unknown kind " + kind);
        }
    }

    private static byte[] array(ByteBuffer buffer) {
        byte[] array = new byte[buffer.remaining()];
        buffer.get(array);
        return array;
    }

    void put(JournalPosition position) throws RocksDBException {
        batch.put(families.get(Changes.META), PayloadRow.positionKey(), position.value());
    }

    long bytes() {
        return bytes;
    }

    /** Writes the changes, and begins an empty batch. */
    void write(WriteOptions options) throws RocksDBException {
        db.write(options, batch);
        if (bytes > KEPT_BYTES) {
            batch.close();
            batch = new WriteBatch();
        } else {
            batch.clear();
        }
        bytes = 0;
    }

    @Override
    public void close() {
        batch.close();
    }
}
