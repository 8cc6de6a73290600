package io.hadron.storage.rocksdb;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.rocksdb.RocksDBException;

/**
 * Finds a manifest that ends within the result of a recovery. RocksDB would open it with the right
 * sequence number, but without the last changes of some column families.
 *
 * <p>An opening begins a manifest with each family's name and tables. Then it adds one entry for
 * each family with the tables that replace the write-ahead log. All of that is synced before the
 * manifest is used, so only damage can end it there.
 */
final class ManifestStart implements Consumer<ByteBuffer> {
    /** A tag and a number. */
    static final int HEAD_BYTES = 11;

    private static final int FAMILIES = 3;

    // The first tags of entries in RocksDB's format.
    private static final byte COMPARATOR = 1;
    private static final byte LOG_NUMBER = 2;

    private byte lastTag;
    private int listedFamilies;
    private int flushes;
    private long newestLog;

    /** Takes the first bytes of the next whole entry. */
    @Override
    public void accept(ByteBuffer head) {
        byte tag = head.hasRemaining() ? head.get() : 0;
        if (tag == LOG_NUMBER && lastTag == COMPARATOR) {
            listedFamilies++;
        } else if (tag == LOG_NUMBER) {
            flushes++;
            newestLog = Math.max(newestLog, number(head));
        }
        lastTag = tag;
    }

    private static long number(ByteBuffer bytes) {
        byte next = bytes.get();
        return next >= 0 ? next : (next & 0x7f) | number(bytes) << 7;
    }

    void requireWhole(Path database) throws RocksDBException {
        // A running database also begins new manifests. Its flushes name a log that exists.
        if (listedFamilies == FAMILIES
                && flushes > 0
                && flushes < FAMILIES
                && !ManifestTear.hasLog(database, newestLog)) {
            throw new RocksDBException(
                    "the manifest in " + database + " lacks a part of the last recovery");
        }
    }
}
