package io.hadron.storage.rocksdb;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The control groups that have values in a finished payload file, or in a blob file. */
final class FileNotes {
    /** No log has this id, so its batches count as deleted. */
    private static final long UNKNOWN = -1;

    /** Takes the place of the offset in a stored pair. */
    private static final long STATE = -1;

    private static final int PAIR_BYTES = 2 * Long.BYTES;

    /** For each log, an offset in its first batch in the file. */
    final Map<Long, Long> firstBatches = new TreeMap<>();

    final Set<Long> states = new TreeSet<>();

    /** The size of the batches in a copy; -1 for an original. */
    long copiedBytes = -1;

    void addBatch(long group, long offset) {
        firstBatches.merge(group, offset, Math::min);
    }

    void addBatch(ByteBuffer key) {
        addBatch(key.getLong(0), key.getLong(Keys.GROUP_BYTES));
    }

    void addChange(byte kind, byte family, ByteBuffer key) {
        if (kind != Changes.PUT) {
            return;
        }
        if (family == Changes.LOG && key.limit() == Keys.LOG_KEY_BYTES) {
            addBatch(key);
        } else if (family == Changes.STATE && key.limit() >= Keys.GROUP_BYTES) {
            states.add(key.getLong(0));
        }
    }

    /** Records that a part of the file may hold anything. */
    void addUnknown() {
        addBatch(UNKNOWN, 0);
    }

    byte[] encode() {
        int pairs = firstBatches.size() + states.size();
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + pairs * PAIR_BYTES).putLong(copiedBytes);
        firstBatches.forEach((group, offset) -> out.putLong(group).putLong(offset));
        states.forEach(group -> out.putLong(group).putLong(STATE));
        return out.array();
    }

    /** Returns null if the size is wrong. */
    static @Nullable FileNotes decode(byte[] bytes) {
        if (bytes.length % PAIR_BYTES != Long.BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        FileNotes notes = new FileNotes();
        notes.copiedBytes = in.getLong();
        while (in.hasRemaining()) {
            long group = in.getLong();
            long offset = in.getLong();
            if (offset == STATE) {
                notes.states.add(group);
            } else {
                notes.addBatch(group, offset);
            }
        }
        return notes;
    }
}
