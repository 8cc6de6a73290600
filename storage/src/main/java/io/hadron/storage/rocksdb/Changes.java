package io.hadron.storage.rocksdb;

import io.hadron.storage.files.NativeBuffer;
import java.nio.ByteBuffer;
import org.rocksdb.RocksDBException;

/**
 * The changes of one commit for the database, in the format of the journal (ADR 6). Writer thread
 * only.
 */
final class Changes implements AutoCloseable {
    // The column families and the kinds of changes. These numbers are on disk.
    static final byte META = 0;
    static final byte LOG = 1;
    static final byte STATE = 2;

    static final byte PUT = 0;
    static final byte DELETE = 1;
    static final byte DELETE_RANGE = 2;

    private static final int HEAD_BYTES = 10;
    private static final int KEPT_BYTES = 32 << 20;

    private final NativeBuffer buffer = new NativeBuffer();

    interface Visitor {
        /**
         * Both buffers are valid only during the call.
         *
         * @param value for a range, its end
         */
        void visit(byte kind, byte family, ByteBuffer key, ByteBuffer value)
                throws RocksDBException;
    }

    interface KeyVisitor {
        void visit(byte kind, byte family, ByteBuffer key);
    }

    void put(byte family, byte[] key, byte[] value) {
        begin(PUT, family, key, value.length).put(value);
    }

    void put(byte family, byte[] key, ByteBuffer value) {
        int size = value.remaining();
        ByteBuffer into = begin(PUT, family, key, size);
        into.put(into.position(), value, value.position(), size).position(into.position() + size);
    }

    void delete(byte family, byte[] key) {
        begin(DELETE, family, key, 0);
    }

    void deleteRange(byte family, byte[] from, byte[] to) {
        begin(DELETE_RANGE, family, from, to.length).put(to);
    }

    private ByteBuffer begin(byte kind, byte family, byte[] key, int valueBytes) {
        return buffer.room(HEAD_BYTES + key.length + valueBytes)
                .put(kind)
                .put(family)
                .putInt(key.length)
                .putInt(valueBytes)
                .put(key);
    }

    int size() {
        return buffer.bytes().position();
    }

    /** Removes the changes that were added since {@link #size} had a value. */
    void takeBack(int size) {
        buffer.bytes().position(size);
    }

    /** Valid until the next change. */
    ByteBuffer encoded() {
        return buffer.bytes().duplicate().flip();
    }

    void clear() {
        buffer.clear(KEPT_BYTES);
    }

    static void forEach(ByteBuffer encoded, Visitor visitor) throws RocksDBException {
        ByteBuffer key = encoded.duplicate();
        ByteBuffer value = encoded.duplicate();
        for (int at = encoded.position(); at < encoded.limit(); ) {
            int valueAt = at + HEAD_BYTES + encoded.getInt(at + 2);
            int end = valueAt + encoded.getInt(at + 6);
            visitor.visit(
                    encoded.get(at),
                    encoded.get(at + 1),
                    key.limit(valueAt).position(at + HEAD_BYTES),
                    value.limit(end).position(valueAt));
            at = end;
        }
    }

    /** Like {@link #forEach}, but for changes that may be cut short, and without their values. */
    static void forEachKey(ByteBuffer encoded, KeyVisitor visitor) {
        for (long at = encoded.position(); at + HEAD_BYTES <= encoded.limit(); ) {
            int head = (int) at;
            long keyBytes = Integer.toUnsignedLong(encoded.getInt(head + 2));
            long valueAt = at + HEAD_BYTES + keyBytes;
            if (valueAt <= encoded.limit()) {
                ByteBuffer key = encoded.slice(head + HEAD_BYTES, (int) keyBytes);
                visitor.visit(encoded.get(head), encoded.get(head + 1), key);
            }
            at = valueAt + Integer.toUnsignedLong(encoded.getInt(head + 6));
        }
    }

    @Override
    public void close() {
        buffer.close();
    }
}
