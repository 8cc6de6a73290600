package io.hadron.server.peer;

import com.google.protobuf.MessageLite;
import io.hadron.control.session.Payload;
import io.hadron.core.replication.PeerMessage;
import io.hadron.server.network.PayloadBuffers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Turns messages into writes, without flushing. Many messages share a frame. Small payloads are
 * copied behind the head; large ones are written without a copy. One thread at a time.
 */
final class PeerFrameWriter {
    private static final int COPIED_BYTES = 1024;
    private static final int FRAME_HEAD_BYTES = 48 << 10;
    private static final int FRAME_PAYLOAD_BYTES = 1 << 20;
    private static final int FIRST_BYTES = 2048;

    private final ByteBufAllocator allocator;
    private final Consumer<ByteBuf> output;
    private PeerTraffic traffic = new PeerTraffic();
    private final List<Payload> payloads = new ArrayList<>();
    private @Nullable ByteBuf head;
    private long payloadBytes;

    PeerFrameWriter(ByteBufAllocator allocator, Consumer<ByteBuf> output) {
        this.allocator = allocator;
        this.output = output;
    }

    /** Counts all written bytes there from now on, and adds those written before. */
    void countInto(PeerTraffic total) {
        total.add(traffic);
        traffic = total;
    }

    /** Adds a message to the current frame; takes over the references. */
    void group(long group, PeerMessage message, List<Payload> bytes, int size) {
        ByteBuf out = head;
        if (out == null) {
            out = allocator.directBuffer(FIRST_BYTES);
            out.writerIndex(PeerLayout.PREFIX_BYTES);
            head = out;
        }
        GroupMessageCodec.write(out, group, message, size);
        payloads.addAll(bytes);
        payloadBytes += size;
        if (out.writerIndex() >= FRAME_HEAD_BYTES || payloadBytes >= FRAME_PAYLOAD_BYTES) {
            finish();
        }
    }

    /** Passes the current frame to the output. */
    void finish() {
        ByteBuf out = head;
        if (out == null) {
            return;
        }
        head = null;
        seal(out, PeerLayout.KIND_GROUPS, payloadBytes);
        payloadBytes = 0;
        for (int i = 0; i < payloads.size(); i++) {
            Payload part = payloads.get(i);
            if (part.size() <= COPIED_BYTES) {
                if (out == null) {
                    out = allocator.directBuffer(FIRST_BYTES);
                }
                out.writeBytes(part.bytes());
                part.release();
            } else {
                if (out != null) {
                    output.accept(out);
                    out = null;
                }
                output.accept(PayloadBuffers.forWrite(part));
            }
        }
        if (out != null) {
            output.accept(out);
        }
        payloads.clear();
    }

    /** Writes a frame without a payload. */
    void plain(int kind, MessageLite content) {
        finish();
        byte[] bytes = content.toByteArray();
        ByteBuf out = allocator.directBuffer(PeerLayout.PREFIX_BYTES + bytes.length);
        out.writerIndex(PeerLayout.PREFIX_BYTES);
        out.writeBytes(bytes);
        seal(out, kind, 0);
        output.accept(out);
    }

    /** Fills in the prefix of a frame. */
    private void seal(ByteBuf frame, int kind, long payload) {
        traffic.sent(frame.writerIndex() + payload);
        int headBytes = frame.writerIndex() - PeerLayout.PREFIX_BYTES;
        frame.setInt(PeerLayout.KIND, kind << 24 | headBytes);
        frame.setInt(
                PeerLayout.LENGTH, Math.toIntExact(PeerLayout.MIN_LENGTH + headBytes + payload));
        CRC32C crc = new CRC32C();
        ByteBuffer covered =
                frame.nioBuffer(PeerLayout.KIND, frame.writerIndex() - PeerLayout.KIND);
        crc.update(covered);
        frame.setInt(PeerLayout.CHECKSUM, (int) crc.getValue());
    }
}
