package io.hadron.server.network;

import io.hadron.control.session.OutOfBuffersException;
import io.hadron.proto.frame.FrameCodec;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.FrameHead;
import io.hadron.proto.frame.FrameLayout;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a byte stream into frames. Copies each byte once: heads to the heap, payloads to direct
 * buffers of exactly their size. Checks the length of a frame, and reserves memory for it, before
 * it allocates. One event loop.
 */
final class FrameReader {
    /** Why a call of {@link #read} has returned. */
    enum Progress {
        /** All bytes were used. */
        NEED_BYTES,
        /**
         * The next frame needs a reservation of {@link #wanted} bytes. The input may have bytes
         * left.
         */
        NEED_MEMORY,
        /** The sink takes no frame now. The input may have bytes left. */
        HELD
    }

    private enum Stage {
        PREFIX,
        RESERVE,
        HEAD,
        RESERVE_ALL,
        PAYLOAD,
        SKIP
    }

    private final InboundBudget.Account account;
    private final ByteBufAllocator allocator;
    private final FrameSink sink;
    private final byte[] prefix = new byte[FrameLayout.PREFIX_BYTES];
    private final ByteBuffer prefixView = ByteBuffer.wrap(prefix);

    private int maxFrameBytes;
    private Stage stage = Stage.PREFIX;
    private long frameNumber = 1;
    private int prefixFilled;
    private byte[] head = prefix;
    private int headFilled;
    private @Nullable FrameHead checked;
    private @Nullable ByteBuf payload;
    private int payloadBytes;
    private long skip;
    private long reserved;
    private long wanted;

    FrameReader(
            InboundBudget.Account account,
            ByteBufAllocator allocator,
            FrameSink sink,
            int maxFrameBytes) {
        this.account = account;
        this.allocator = allocator;
        this.sink = sink;
        this.maxFrameBytes = maxFrameBytes;
    }

    /** Sets the limit for later frames. The limit is lower until the client has sent HELLO. */
    void limit(int frameBytes) {
        maxFrameBytes = frameBytes;
    }

    /** Bytes to reserve before reading goes on. */
    long wanted() {
        return wanted;
    }

    /** Whether a frame is incomplete. */
    boolean inFrame() {
        return stage != Stage.PREFIX || prefixFilled > 0;
    }

    /** Number of the current or next frame, from 1. */
    long frameNumber() {
        return frameNumber;
    }

    /** Length of the current frame; 0 while unknown. */
    long frameBytes() {
        return prefixFilled < 4 ? 0 : 4L + prefixView.getInt(FrameLayout.LENGTH);
    }

    /** Reads until the input is used up, or memory must be reserved. */
    Progress read(ByteBuf in) throws FrameException {
        while (true) {
            if (stage == Stage.PREFIX && !sink.takesFrames()) {
                return Progress.HELD;
            }
            if (stage == Stage.RESERVE
                    && payloadBytes > 0
                    && !sink.takesPayload(prefixView.getChar(FrameLayout.METHOD))) {
                return Progress.HELD;
            }
            boolean advanced =
                    switch (stage) {
                        case PREFIX -> readPrefix(in);
                        case RESERVE -> reserve();
                        case HEAD -> readHead(in);
                        case RESERVE_ALL -> reserve();
                        case PAYLOAD -> readPayload(in);
                        case SKIP -> readSkipped(in);
                    };
            if (!advanced) {
                boolean reserving = stage == Stage.RESERVE || stage == Stage.RESERVE_ALL;
                return reserving ? Progress.NEED_MEMORY : Progress.NEED_BYTES;
            }
        }
    }

    /** The {@link #wanted} bytes were reserved for the reader. */
    void granted() {
        reserved = wanted;
        if (stage == Stage.RESERVE) {
            beginHead();
        } else {
            beginPayload();
        }
    }

    /** Releases the memory of an incomplete frame. */
    void release() {
        if (payload != null) {
            payload.release();
            payload = null;
        }
        if (reserved > 0) {
            account.release(reserved);
            reserved = 0;
        }
        head = prefix;
        checked = null;
    }

    private boolean readPrefix(ByteBuf in) throws FrameException {
        int before = prefixFilled;
        int count = Math.min(in.readableBytes(), prefix.length - prefixFilled);
        in.readBytes(prefix, prefixFilled, count);
        prefixFilled += count;
        if (before < 4 && prefixFilled >= 4) {
            judgeLength();
        }
        if (prefixFilled < prefix.length) {
            return false;
        }
        int headerBytes = prefixView.getInt(FrameLayout.HEADER_LENGTH);
        int length = prefixView.getInt(FrameLayout.LENGTH);
        if (headerBytes < 0
                || headerBytes > FrameLayout.MAX_HEADER_BYTES
                || headerBytes > length - FrameLayout.MIN_LENGTH) {
            throw new FrameException(
                    "header length " + headerBytes + " does not fit its frame of " + length);
        }
        payloadBytes = length - FrameLayout.MIN_LENGTH - headerBytes;
        long headBytes = (long) FrameLayout.PREFIX_BYTES + headerBytes;
        // For a frame above the limit, the sink decides by the head whether to take or skip it.
        wanted = frameBytes() > maxFrameBytes ? headBytes : headBytes + payloadBytes;
        if (wanted > maxFrameBytes) {
            throw new FrameException(
                    "header of " + headerBytes + " bytes is above the frame limit");
        }
        wanted = account.weigh(wanted, headerBytes);
        stage = Stage.RESERVE;
        return true;
    }

    private void judgeLength() throws FrameException {
        int length = prefixView.getInt(FrameLayout.LENGTH);
        if (length < FrameLayout.MIN_LENGTH) {
            throw new FrameException("frame length " + length + " is below the smallest frame");
        }
        if (length > Limits.skippable(maxFrameBytes)) {
            throw new OversizeException(length, maxFrameBytes);
        }
    }

    private boolean reserve() {
        if (!account.tryReserve(wanted)) {
            return false;
        }
        granted();
        return true;
    }

    private void beginHead() {
        head = new byte[FrameLayout.PREFIX_BYTES + prefixView.getInt(FrameLayout.HEADER_LENGTH)];
        System.arraycopy(prefix, 0, head, 0, prefix.length);
        headFilled = prefix.length;
        stage = Stage.HEAD;
    }

    private boolean readHead(ByteBuf in) throws FrameException {
        int count = Math.min(in.readableBytes(), head.length - headFilled);
        in.readBytes(head, headFilled, count);
        headFilled += count;
        if (headFilled < head.length) {
            return false;
        }
        FrameHead found = FrameCodec.readHead(ByteBuffer.wrap(head), 0);
        checked = found;
        if (!sink.accept(found, ByteBuffer.wrap(head), frameBytes(), payloadBytes)) {
            release();
            skip = payloadBytes;
            stage = Stage.SKIP;
            return true;
        }
        if (payloadBytes == 0) {
            deliver(found);
            return true;
        }
        if (reserved < head.length + (long) payloadBytes) {
            // Replaces the first reservation by one for the whole frame: if connections kept a
            // part, two of them could wait for each other.
            account.release(reserved);
            reserved = 0;
            wanted = head.length + (long) payloadBytes;
            stage = Stage.RESERVE_ALL;
            return true;
        }
        beginPayload();
        return true;
    }

    private void beginPayload() {
        try {
            payload = allocator.directBuffer(payloadBytes, payloadBytes);
            stage = Stage.PAYLOAD;
        } catch (OutOfBuffersException e) {
            sink.dropped(Objects.requireNonNull(checked), e);
            release();
            skip = payloadBytes;
            stage = Stage.SKIP;
        }
    }

    private boolean readPayload(ByteBuf in) throws FrameException {
        ByteBuf target = payload;
        FrameHead found = checked;
        if (target == null || found == null) {
            throw new IllegalStateException("a payload without its head");
        }
        int count = Math.min(in.readableBytes(), target.writableBytes());
        target.writeBytes(in, count);
        if (target.isWritable()) {
            return false;
        }
        deliver(found);
        return true;
    }

    private boolean readSkipped(ByteBuf in) {
        int count = (int) Math.min(in.readableBytes(), skip);
        in.skipBytes(count);
        skip -= count;
        if (skip > 0) {
            return false;
        }
        restart();
        return true;
    }

    private void deliver(FrameHead found) throws FrameException {
        ByteBuf body = payload;
        ByteBuffer bytes = ByteBuffer.wrap(head);
        long share = reserved;
        payload = null;
        reserved = 0;
        head = prefix;
        checked = null;
        restart();
        sink.frame(found, bytes, body, share);
    }

    private void restart() {
        frameNumber++;
        prefixFilled = 0;
        stage = Stage.PREFIX;
    }
}
