package io.hadron.core.tier;

import java.nio.ByteBuffer;

/**
 * The last bytes of a pack. They lead to its catalog when only the file's name and size are known.
 */
public final class PackTrailer {
    /** The letters "HPAK". */
    private static final int MAGIC = 0x4850414b;

    private PackTrailer() {}

    public static ByteBuffer of(PackFile file) {
        ByteBuffer out = ByteBuffer.allocate(PackFile.TRAILER_BYTES);
        file.checksum().write(out);
        return out.putInt(file.catalogBytes()).putInt(MAGIC).flip();
    }

    /** Refuses all bad input with an {@link IllegalArgumentException}. */
    public static PackFile read(PackName name, long fileSize, ByteBuffer trailer) {
        ByteBuffer in = trailer.slice();
        if (in.limit() != PackFile.TRAILER_BYTES
                || in.getInt(in.limit() - Integer.BYTES) != MAGIC) {
            throw new IllegalArgumentException("no trailer at its end");
        }
        Checksum checksum = Checksum.read(in);
        int catalogBytes = in.getInt();
        return new PackFile(
                name, fileSize - PackFile.TRAILER_BYTES - catalogBytes, catalogBytes, checksum);
    }
}
