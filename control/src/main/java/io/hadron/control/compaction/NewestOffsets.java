package io.hadron.control.compaction;

import io.hadron.core.compaction.KeyMap;
import io.hadron.proto.batch.RecordView;
import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Objects;

/**
 * A {@link KeyMap} by SHA-256, so that no producer can find a key that removes the records of
 * another key.
 */
final class NewestOffsets {
    private final KeyMap map;
    private final MessageDigest sha;
    private final ByteBuffer hash = ByteBuffer.allocate(32);

    NewestOffsets(ByteBuffer memory) {
        map = new KeyMap(memory);
        try {
            sha = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Notes a record that has a key. Returns false if the map is full. */
    boolean add(RecordView record) {
        hash(record);
        return map.put(hash.getLong(0), hash.getLong(Long.BYTES), record.offset());
    }

    /** Returns the newest offset of a record's key, or {@link KeyMap#ABSENT}. */
    long of(RecordView record) {
        hash(record);
        return map.get(hash.getLong(0), hash.getLong(Long.BYTES));
    }

    private void hash(RecordView record) {
        sha.update(Objects.requireNonNull(record.key()));
        try {
            sha.digest(hash.array(), 0, hash.capacity());
        } catch (DigestException e) {
            throw new IllegalStateException(e);
        }
    }
}
