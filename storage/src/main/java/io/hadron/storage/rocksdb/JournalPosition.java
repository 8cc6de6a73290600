package io.hadron.storage.rocksdb;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDBException;

/**
 * A place between two frames of the journal. The database stores the position up to which it has
 * all changes.
 *
 * @param salt marks the frames of one opening of the store
 * @param commit number of the last commit before this place
 * @param offset of the next frame in its file
 */
record JournalPosition(long salt, long commit, long file, long offset) {
    /** The start of a file, with a salt that no earlier frame has and no user can guess. */
    static JournalPosition first(long commit, long file) {
        return new JournalPosition(new SecureRandom().nextLong(), commit, file, 0);
    }

    /** Sorts after all {@link PayloadRow}s and has their size, so older builds skip it. */
    static byte[] key() {
        return PayloadRow.key(-1, -1);
    }

    /** The position in the tables, without the memtables. */
    static JournalPosition read(Engine engine) throws RocksDBException {
        byte[] value;
        try (ReadOptions tables = new ReadOptions().setReadTier(ReadTier.PERSISTED_TIER)) {
            value = engine.db().get(engine.meta(), tables, key());
        }
        if (value == null) {
            throw new RocksDBException("it is older than the journal");
        }
        ByteBuffer row = ByteBuffer.wrap(value);
        return new JournalPosition(row.getLong(), row.getLong(), row.getLong(), row.getLong());
    }

    byte[] value() {
        return ByteBuffer.allocate(4 * Long.BYTES)
                .putLong(salt)
                .putLong(commit)
                .putLong(file)
                .putLong(offset)
                .array();
    }
}
