package io.hadron.core.tier;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A pack, as the metadata and later catalogs name it.
 *
 * @param before the running totals of the earlier packs
 * @param previous the pack that ends where this one begins, if any. Its catalog leads to the
 *     earlier packs when this one's is damaged
 */
public record PackRef(PackFile file, Extent extent, Totals before, @Nullable PackFile previous) {
    private static final byte VERSION = 1;

    public PackRef {
        if (file.name().end() != extent.end()
                || file.catalogAt() != extent.bytes()
                || (previous != null && previous.name().end() != extent.base())) {
            throw new IllegalArgumentException(file.name() + " does not fit its offsets or size");
        }
        Totals _ = before.plus(extent); // refuses totals beyond their limit
    }

    /**
     * @throws IllegalArgumentException if the bytes are no result of {@link #encode}
     */
    public static PackRef decode(byte[] bytes) {
        return PackFields.readAll(ByteBuffer.wrap(bytes), VERSION, PackFields::ref);
    }

    public byte[] encode() {
        PackFields out = PackFields.writer(VERSION, 1, 0);
        out.putRef(this);
        return out.written();
    }

    public PackName name() {
        return file.name();
    }

    public long base() {
        return extent.base();
    }

    public long end() {
        return extent.end();
    }

    /** Returns the running totals with this pack. */
    public Totals totals() {
        return before.plus(extent);
    }
}
