package io.hadron.kafka.net;

import io.hadron.control.session.Payload;
import io.hadron.kafka.api.PayloadRecords;
import io.hadron.server.network.PayloadBuffers;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;

/** Turns one response into buffers for the socket. Large batches stay where they are. */
final class AnswerWriter implements Writable {
    /** Below this size, a copy costs less than another part of a gathering write. */
    private static final int COPY_BYTES = 2048;

    /** A batch, and the position in the buffer at which it belongs. */
    private record Insert(int position, Payload batch) {}

    private final ByteBuf out;
    private final List<Insert> inserts = new ArrayList<>();

    private AnswerWriter(ByteBuf out) {
        this.out = out;
    }

    /** Returns the parts of the frame, each with a reference of its own. */
    static List<ByteBuf> encode(
            RequestHeader request,
            ApiMessage body,
            List<Payload> payloads,
            IntFunction<ByteBuf> allocator) {
        ResponseHeader header = request.toResponseHeader();
        var cache = new ObjectSerializationCache();
        int size = header.data().size(cache, header.headerVersion()) + sizeOf(body, cache, request);
        int copied = size;
        for (Payload payload : payloads) {
            copied -= payload.size() < COPY_BYTES ? 0 : payload.size();
        }
        AnswerWriter writer =
                new AnswerWriter(allocator.apply(Integer.BYTES + Math.max(0, copied)));
        try {
            writer.writeInt(size);
            header.data().write(writer, cache, header.headerVersion());
            body.write(writer, cache, request.apiVersion());
            return writer.parts();
        } finally {
            writer.out.release();
        }
    }

    private static int sizeOf(
            ApiMessage body, ObjectSerializationCache cache, RequestHeader request) {
        try {
            return body.size(cache, request.apiVersion());
        } catch (RuntimeException e) {
            // An error message may quote a name of the largest size. The failure has no own type.
            if (String.valueOf(e.getMessage()).contains("is too long")) {
                throw new RefusedFrame(
                        "the answer to " + request.apiKey().name + " has a text above 32 KiB");
            }
            throw e;
        }
    }

    private List<ByteBuf> parts() {
        List<ByteBuf> parts = new ArrayList<>(2 * inserts.size() + 1);
        for (Insert insert : inserts) {
            if (insert.position > out.readerIndex()) {
                parts.add(out.readRetainedSlice(insert.position - out.readerIndex()));
            }
            parts.add(PayloadBuffers.retained(insert.batch));
        }
        if (out.isReadable()) {
            parts.add(out.retain());
        }
        return parts;
    }

    @Override
    public void writeRecords(BaseRecords records) {
        if (!(records instanceof PayloadRecords(List<Payload> batches))) {
            Writable.super.writeRecords(records);
            return;
        }
        for (Payload batch : batches) {
            if (batch.size() < COPY_BYTES) {
                out.writeBytes(batch.bytes());
            } else {
                inserts.add(new Insert(out.writerIndex(), batch));
            }
        }
    }

    @Override
    public void writeByte(byte value) {
        out.writeByte(value);
    }

    @Override
    public void writeShort(short value) {
        out.writeShort(value);
    }

    @Override
    public void writeInt(int value) {
        out.writeInt(value);
    }

    @Override
    public void writeLong(long value) {
        out.writeLong(value);
    }

    @Override
    public void writeDouble(double value) {
        out.writeDouble(value);
    }

    @Override
    public void writeByteArray(byte[] bytes) {
        out.writeBytes(bytes);
    }

    @Override
    public void writeByteBuffer(ByteBuffer bytes) {
        out.writeBytes(bytes.duplicate());
    }

    @Override
    public void writeUnsignedVarint(int value) {
        writeGroups(Integer.toUnsignedLong(value));
    }

    @Override
    public void writeVarint(int value) {
        writeVarlong(value);
    }

    @Override
    public void writeVarlong(long value) {
        writeGroups((value << 1) ^ (value >> 63));
    }

    private void writeGroups(long value) {
        long rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.writeByte((int) rest | 0x80);
        }
        out.writeByte((int) rest);
    }
}
