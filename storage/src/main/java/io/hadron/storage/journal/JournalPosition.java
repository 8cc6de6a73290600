package io.hadron.storage.journal;

import java.nio.ByteBuffer;
import java.security.SecureRandom;

/**
 * A place between two frames of the journal. The database stores the position up to which it has
 * all changes.
 *
 * @param salt marks the frames of one opening of the store
 * @param commit number of the last commit before this place
 * @param offset of the next frame in its file
 */
public record JournalPosition(long salt, long commit, long file, long offset) {
    /** The start of a file, with a salt that no earlier frame has and no user can guess. */
    public static JournalPosition first(long commit, long file) {
        return new JournalPosition(new SecureRandom().nextLong(), commit, file, 0);
    }

    public static JournalPosition of(byte[] value) {
        ByteBuffer row = ByteBuffer.wrap(value);
        return new JournalPosition(row.getLong(), row.getLong(), row.getLong(), row.getLong());
    }

    public byte[] value() {
        return ByteBuffer.allocate(4 * Long.BYTES)
                .putLong(salt)
                .putLong(commit)
                .putLong(file)
                .putLong(offset)
                .array();
    }
}
