package io.hadron.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Records, outside the database, the last numbers of the {@code CommitLog}. A log that was deleted,
 * or shortened at the border of a record, opens without an error; only this file shows the loss.
 * Two slots are written in turn, so that a torn write leaves the other slot intact.
 */
public final class CommitWitnessFile implements AutoCloseable {
    private static final long MAGIC = 0x4841_4452_5749_5431L;
    private static final int BYTES = 64;
    private static final int SLOT = 512;
    private static final long ORDERED = 1;

    /**
     * The content of a slot.
     *
     * @param written last change that survives a crash of the process
     * @param synced last change that survives a crash of the machine
     * @param ordered whether, with a sync for each commit, no change was written after an unsynced
     *     one; older versions did not guarantee this
     */
    public record Testimony(UUID storeId, long written, long synced, long turn, boolean ordered) {}

    private final FileChannel channel;
    private final UUID storeId;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BYTES);
    private long turn;
    private long lastWritten = -1;
    private long lastSynced = -1;

    private CommitWitnessFile(FileChannel channel, UUID storeId, long turn) {
        this.channel = channel;
        this.storeId = storeId;
        this.turn = turn;
    }

    public static CommitWitnessFile open(Path file, UUID storeId, long turn) throws IOException {
        return new CommitWitnessFile(
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                storeId,
                turn);
    }

    /**
     * Writes and syncs the numbers, unless they are unchanged. Called by the timer thread, or while
     * it does not run.
     */
    public synchronized void write(long written, long synced) throws IOException {
        if (written == lastWritten && synced == lastSynced) {
            return;
        }
        turn++;
        buffer.clear();
        buffer.putLong(MAGIC)
                .putLong(storeId.getMostSignificantBits())
                .putLong(storeId.getLeastSignificantBits())
                .putLong(written)
                .putLong(synced)
                .putLong(turn);
        CRC32C crc = new CRC32C();
        crc.update(buffer.duplicate().flip());
        buffer.putLong(crc.getValue()).putLong(ORDERED).flip();
        while (buffer.hasRemaining()) {
            channel.write(buffer, (turn & 1) * SLOT + buffer.position());
        }
        channel.force(false);
        lastWritten = written;
        lastSynced = synced;
    }

    /** The newest undamaged slot, or null. */
    public static @Nullable Testimony read(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            Testimony even = readSlot(channel, 0);
            Testimony odd = readSlot(channel, SLOT);
            if (even == null || odd == null) {
                return even == null ? odd : even;
            }
            return even.turn() > odd.turn() ? even : odd;
        }
    }

    private static @Nullable Testimony readSlot(FileChannel channel, long at) throws IOException {
        ByteBuffer slot = ByteBuffer.allocate(BYTES);
        while (slot.hasRemaining() && channel.read(slot, at + slot.position()) >= 0) {
            // Until it is full or the file ends.
        }
        if (slot.hasRemaining() || slot.getLong(0) != MAGIC) {
            return null;
        }
        CRC32C crc = new CRC32C();
        crc.update(slot.array(), 0, 48);
        if (crc.getValue() != slot.getLong(48)) {
            return null;
        }
        UUID storeId = new UUID(slot.getLong(8), slot.getLong(16));
        return new Testimony(
                storeId,
                slot.getLong(24),
                slot.getLong(32),
                slot.getLong(40),
                slot.getLong(56) == ORDERED);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
