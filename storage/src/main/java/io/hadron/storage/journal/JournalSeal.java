package io.hadron.storage.journal;

import static java.nio.file.StandardOpenOption.WRITE;

import io.hadron.storage.files.DirectIo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The block after the last frame, which says that the journal ends here. It is written with its
 * frame, and the next frame overwrites it. One damaged block therefore cannot hide a commit: either
 * the frame or its seal remains.
 */
public final class JournalSeal {
    /** Sets a seal apart from the header of a frame, which begins with the salt itself. */
    private static final long MARK = 0x5345_414c_5345_414cL;

    private static final int CRC_AT = 32;
    static final int BYTES = CRC_AT + Integer.BYTES;

    private JournalSeal() {}

    /** Returns the start of the seal's block. The rest is zeros. */
    public static ByteBuffer of(JournalPosition end) {
        ByteBuffer seal = ByteBuffer.allocate(BYTES);
        seal.putLong(end.salt() ^ MARK).putLong(end.commit());
        seal.putLong(end.file()).putLong(end.offset());
        CRC32C crc = new CRC32C();
        crc.update(seal.array(), 0, CRC_AT);
        return seal.putInt((int) crc.getValue()).flip();
    }

    /** Returns the position that a whole seal with this salt names, or null. */
    static @Nullable JournalPosition read(ByteBuffer bytes, int index, long salt) {
        if (bytes.limit() - index < BYTES || bytes.getLong(index) != (salt ^ MARK)) {
            return null;
        }
        ByteBuffer seal = bytes.slice(index, BYTES);
        var end = new JournalPosition(salt, seal.getLong(8), seal.getLong(16), seal.getLong(24));
        return of(end).equals(seal) ? end : null;
    }

    /** Durably seals a file that has no frame yet. */
    public static void begin(Path file, JournalPosition first) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(DirectIo.BLOCK).put(of(first)).clear();
        try (FileChannel channel = FileChannel.open(file, WRITE)) {
            while (block.hasRemaining()) {
                channel.write(block, block.position());
            }
            channel.force(false);
        }
    }
}
