package io.hadron.core.tier;

/**
 * Whole batches of a pack, the unit that is downloaded and checked.
 *
 * @param position where the piece begins in the file
 */
public record Piece(long position, Extent extent, Checksum checksum) {
    /** Above the largest batch that a node accepts. */
    public static final int MOST_BYTES = 128 << 20;

    public Piece {
        if (extent.bytes() > MOST_BYTES) {
            throw new IllegalArgumentException("a piece of " + extent.bytes() + " bytes");
        }
    }

    public int size() {
        return (int) extent.bytes();
    }
}
