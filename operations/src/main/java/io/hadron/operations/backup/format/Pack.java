package io.hadron.operations.backup.format;

/**
 * A file of pieces, followed by their index.
 *
 * @param sha256 the checksum of the index, which has the checksums of the pieces
 */
public record Pack(String file, long size, int pieces, String sha256) {
    static final int MAX_PIECES = 1 << 15;
    static final long MAX_BYTES = 1L << 30;

    int indexBytes() {
        return pieces * Piece.ENTRY_BYTES;
    }

    long indexPosition() {
        return size - indexBytes();
    }
}
