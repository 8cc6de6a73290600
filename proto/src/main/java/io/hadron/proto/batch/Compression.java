package io.hadron.proto.batch;

import org.jspecify.annotations.Nullable;

/**
 * The compression of the records in a batch. The ids are used on the wire and on disk and must not
 * change.
 */
public enum Compression {
    NONE(0),
    GZIP(1),
    /** Raw snappy, or the framing of snappy-java. */
    SNAPPY(2),
    /** One LZ4 frame with independent blocks. */
    LZ4(3),
    ZSTD(4);

    private static final Compression[] BY_ID = values();

    private final int id;

    Compression(int id) {
        this.id = id;
    }

    /** Returns the value of the three lowest bits of a batch's attributes. */
    public int id() {
        return id;
    }

    /** Returns true: {@link BatchBuilder} writes every compression. Released programs ask. */
    public boolean writable() {
        return true;
    }

    /** Returns the compression with this id, or null if there is none. */
    public static @Nullable Compression byId(int id) {
        return id >= 0 && id < BY_ID.length ? BY_ID[id] : null;
    }
}
