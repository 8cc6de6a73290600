package io.hadron.core.tier;

/**
 * Where a pack's catalog lies. Its checksum also protects the pieces and the earlier packs, since
 * the catalog holds theirs.
 *
 * @param catalogAt the size of all pieces, which begin the file
 */
public record PackFile(PackName name, long catalogAt, int catalogBytes, Checksum checksum) {
    public static final int MOST_CATALOG_BYTES = 4 << 20;

    /** The catalog's checksum and size, and a magic number, end the file. */
    public static final int TRAILER_BYTES = Checksum.BYTES + 8;

    public PackFile {
        if (catalogAt < 1
                || catalogAt > Extent.LARGEST
                || catalogBytes < 1
                || catalogBytes > MOST_CATALOG_BYTES) {
            throw new IllegalArgumentException(
                    "a catalog of " + catalogBytes + " bytes at position " + catalogAt);
        }
    }

    public long size() {
        return catalogAt + catalogBytes + TRAILER_BYTES;
    }
}
