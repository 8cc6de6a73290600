package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * One part of a copied state, in pages and in the log. Part of the stored format.
 *
 * @param key see the kinds; otherwise 0
 */
public record CopyItem(Kind kind, long key, ByteBuffer bytes) {
    public static final ByteBuffer NO_BYTES = ByteBuffer.allocate(0);

    /** The kind, the key and the length, which precede the bytes in a page. */
    public static final int FRAME_BYTES = 1 + Long.BYTES + Integer.BYTES;

    /** An instance or an output is followed by its payloads. */
    public enum Kind {
        /** A session begins, and an unfinished round is dropped. */
        BEGIN,
        /** A revision that the following instances use. */
        GRAPH,
        /** The instance at the offset in the key. */
        INSTANCE,
        /** An instance that the session has sent before. Its event does not follow again. */
        UPDATE,
        /** The instance at the offset in the key has left the history. */
        GONE,
        OUTPUT,
        /** In the log, the key is its size, and its bytes lie among the record's payloads. */
        PAYLOAD,
        /** A segment of {@code TriggerIds}. */
        IDS,
        /** Ends a round with a {@code CopyHeaderCodec}, or without bytes if nothing has changed. */
        END
    }

    public static final List<Kind> KINDS =
            List.of(
                    Kind.BEGIN,
                    Kind.GRAPH,
                    Kind.INSTANCE,
                    Kind.UPDATE,
                    Kind.GONE,
                    Kind.OUTPUT,
                    Kind.PAYLOAD,
                    Kind.IDS,
                    Kind.END);

    public static ByteBuffer encode(Consumer<ByteWriter> writer) {
        ByteWriter out = new ByteWriter();
        writer.accept(out);
        return ByteBuffer.wrap(out.toBytes());
    }

    public static ByteBuffer frame(Kind kind, long key, int length) {
        return ByteBuffer.allocate(FRAME_BYTES)
                .put((byte) KINDS.indexOf(kind))
                .putLong(key)
                .putInt(length)
                .flip();
    }

    /** Returns the item as a page has it. */
    public ByteBuffer framed() {
        return ByteBuffer.allocate(FRAME_BYTES + bytes.remaining())
                .put(frame(kind, key, bytes.remaining()))
                .put(bytes.duplicate())
                .flip();
    }

    public static void writeBytes(ByteWriter out, ByteBuffer bytes) {
        out.writeNumber(bytes.remaining());
        for (int i = bytes.position(); i < bytes.limit(); i++) {
            out.writeByte(bytes.get(i));
        }
    }

    public static ByteBuffer readBytes(ByteReader in) {
        byte[] bytes = new byte[in.readCount(1)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) in.readByte();
        }
        return ByteBuffer.wrap(bytes);
    }
}
