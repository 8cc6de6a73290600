package io.hadron.storage.journal;

import java.nio.ByteBuffer;

/**
 * The place of a batch in a payload file. The database stores the pointer instead of the batch,
 * together with the batch's first header fields, so searches in a log read only the database.
 *
 * <p>Layout, big-endian, never changed: marker (1 byte, 0xFF; a batch starts with its base offset,
 * which is not negative), version (1), zero (2), size (4), file (8), position (8), header fields
 * (43).
 *
 * @param file number of the payload file
 * @param position position of the batch in the file
 * @param size size of the batch in bytes
 */
public record PayloadPointer(long file, long position, int size) {
    /** Size of the header fields that are stored with the pointer. */
    public static final int HEAD_BYTES = 43;

    public static final int HEAD_AT = 24;
    public static final int BYTES = HEAD_AT + HEAD_BYTES;

    private static final byte MARKER = (byte) 0xFF;
    private static final byte VERSION = 1;

    /**
     * Whether a value in the database is a pointer.
     *
     * @param first the first byte of the value
     */
    public static boolean is(int valueBytes, byte first) {
        return valueBytes == BYTES && first == MARKER;
    }

    public static PayloadPointer read(ByteBuffer value, int at) {
        return new PayloadPointer(
                value.getLong(at + 8), value.getLong(at + 16), value.getInt(at + 4));
    }

    /** Fills {@code target} with the pointer and the header fields, ready for reading. */
    public void write(ByteBuffer target, ByteBuffer batch) {
        target.clear();
        target.put(MARKER).put(VERSION).putShort((short) 0).putInt(size);
        target.putLong(file).putLong(position);
        target.put(batch.duplicate().limit(batch.position() + HEAD_BYTES)).flip();
    }
}
