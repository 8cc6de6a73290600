package io.hadron.storage.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import org.rocksdb.RocksDBException;

/**
 * Finds a manifest that has lost entries for which the write-ahead log is already deleted. RocksDB
 * would open it with the right sequence number, but without the changes of those entries.
 *
 * <p>An opening begins a manifest with each family's name and tables. Then it adds one entry for
 * each family with the tables that replace the write-ahead log. All of that is synced before the
 * manifest is used, so only damage can end it there.
 */
final class ManifestEntries implements Consumer<ByteBuffer> {
    /** Enough for the numbers at the start of an entry, each with its tag. */
    static final int HEAD_BYTES = 80;

    private static final int FAMILIES = 3;

    // Tags in RocksDB's format.
    private static final long COMPARATOR = 1;
    private static final long LOG_NUMBER = 2;
    private static final long LAST_SEQUENCE = 4;

    /** Log, previous log, next file, highest family, and oldest log to keep. */
    private static final Set<Long> BEFORE_SEQUENCE = Set.of(LOG_NUMBER, 9L, 3L, 203L, 10L);

    private long lastTag;
    private int listedFamilies;
    private int flushes;
    private long newestLog;
    private long lastChange;

    /** Takes the first bytes of the next whole entry. */
    @Override
    public void accept(ByteBuffer head) {
        long tag = number(head);
        if (tag == LOG_NUMBER && lastTag == COMPARATOR) {
            listedFamilies++;
        } else if (tag == LOG_NUMBER) {
            flushes++;
        }
        lastTag = tag;
        for (; BEFORE_SEQUENCE.contains(tag); tag = number(head)) {
            long value = number(head);
            if (tag == LOG_NUMBER) {
                newestLog = Math.max(newestLog, value);
            }
        }
        if (tag == LAST_SEQUENCE) {
            lastChange = Math.max(lastChange, number(head));
        }
    }

    private static long number(ByteBuffer bytes) {
        byte next = bytes.hasRemaining() ? bytes.get() : 0;
        return next >= 0 ? next : (next & 0x7f) | number(bytes) << 7;
    }

    void requireWhole(Path database) throws IOException, RocksDBException {
        if (lacksEntries(database)) {
            throw new RocksDBException(
                    "the manifest in "
                            + database
                            + " lacks its last entries, or a write-ahead log is missing");
        }
    }

    private boolean lacksEntries(Path database) throws IOException {
        if (lastTag == COMPARATOR && listedFamilies == FAMILIES - 1) {
            return true;
        }
        // A flush names the log that follows it. A recovery names a number that no log gets.
        if (listedFamilies == 0 || ManifestTear.hasLog(database, newestLog)) {
            return false;
        }
        if (listedFamilies == FAMILIES && flushes > 0 && flushes < FAMILIES) {
            return true;
        }
        boolean recovered = listedFamilies < FAMILIES || flushes > 0;
        if (recovered && ManifestTear.hasLogOfOpening(database)) {
            return false;
        }
        // An opening that found no log has added no entries. Only the numbers tell that from a
        // loss.
        return LogTail.read(database, newestLog).first() > lastChange + 1;
    }
}
