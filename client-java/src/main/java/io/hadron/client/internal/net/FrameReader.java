package io.hadron.client.internal.net;

import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.FrameLayout;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Splits the received bytes into frames. Allocates memory only after it has checked the frame's
 * length, and copies each byte once. For a large frame, it first allocates only 4 MiB, until that
 * part has arrived.
 */
final class FrameReader {
    private static final int PROBE_BYTES = 4 << 20;
    private static final int UNSCREENED_BYTES = 8 << 10;
    private static final int LARGE_BYTES = 128 << 10;

    /** Receives complete frames. */
    interface FrameSink {
        void frame(byte[] bytes) throws FrameException;
    }

    /** Learns of a frame that is dropped for its size. */
    interface SkipSink {
        void skipped(long correlation, int bytes);
    }

    /** Decides on a push before memory is allocated for it. */
    interface Screen {
        boolean admits(long channel, int bytes);
    }

    private final FrameSink sink;
    private Screen screen = (channel, bytes) -> true;
    private @Nullable SkipSink skips;
    private int toSkip;

    /** The payload of a refused push. It is skipped once the header is read. */
    private int refusedBytes;

    private int maxBytes;
    private int frameBytes = -1;
    private byte[] target = new byte[4];
    private int filled;

    FrameReader(int maxBytes, FrameSink sink) {
        this.maxBytes = maxBytes;
        this.sink = sink;
    }

    /** Sets the largest accepted frame, in bytes. */
    void limit(int bytes) {
        maxBytes = bytes;
    }

    /** Drops frames above the limit from now on, and keeps the connection. */
    void skipLarger(SkipSink listener) {
        skips = listener;
    }

    /** Passes the pushes that the screen refuses on without payload. */
    void screenPushes(Screen value) {
        screen = value;
    }

    /** Reads all available bytes. The caller releases the buffer. */
    void read(ByteBuf in) throws FrameException {
        while (in.isReadable()) {
            int dropped = Math.min(toSkip, in.readableBytes());
            in.skipBytes(dropped);
            toSkip -= dropped;
            int part = Math.min(target.length - filled, in.readableBytes());
            in.readBytes(target, filled, part);
            filled += part;
            if (filled == target.length) {
                advance();
            }
        }
    }

    private void advance() throws FrameException {
        if (frameBytes < 0 && isScreened()) {
            keepOrSkip();
        } else if (frameBytes < 0) {
            keep();
        } else if (filled < frameBytes) {
            grow(frameBytes);
        } else {
            byte[] frame = target;
            target = new byte[4];
            filled = 0;
            frameBytes = -1;
            toSkip = refusedBytes;
            refusedBytes = 0;
            sink.frame(frame);
        }
    }

    private void keep() throws FrameException {
        frameBytes = checkedLength() + 4;
        grow(Math.min(frameBytes, PROBE_BYTES));
    }

    private boolean isScreened() {
        return skips == null
                ? length() > LARGE_BYTES && length() <= maxBytes
                : length() > Math.min(maxBytes, UNSCREENED_BYTES);
    }

    private void keepOrSkip() throws FrameException {
        if (filled < FrameLayout.PREFIX_BYTES) {
            grow(FrameLayout.PREFIX_BYTES);
            return;
        }
        long correlation = ByteBuffer.wrap(target).getLong(FrameLayout.CORRELATION);
        if (target[FrameLayout.KIND] == FrameKind.PUSH.number()
                && !screen.admits(correlation, length())) {
            keepHeader();
        } else if (skips == null || length() <= maxBytes) {
            keep();
        } else {
            skips.skipped(correlation, length());
            toSkip = length() - FrameLayout.MIN_LENGTH;
            target = new byte[4];
            filled = 0;
        }
    }

    /** The checksum covers neither length nor payload, so the shorter frame stays valid. */
    private void keepHeader() throws FrameException {
        ByteBuffer prefix = ByteBuffer.wrap(target);
        int kept =
                Math.min(
                        length(),
                        FrameLayout.MIN_LENGTH + prefix.getInt(FrameLayout.HEADER_LENGTH));
        refusedBytes = length() - kept;
        prefix.putInt(FrameLayout.LENGTH, kept);
        keep();
    }

    private int length() {
        return ByteBuffer.wrap(target).getInt(0);
    }

    private void grow(int size) {
        byte[] larger = new byte[size];
        System.arraycopy(target, 0, larger, 0, filled);
        target = larger;
    }

    private int checkedLength() throws FrameException {
        int length = length();
        if (length < FrameLayout.MIN_LENGTH || length > maxBytes) {
            throw new FrameException(
                    "received a frame of "
                            + length
                            + " bytes, but the limits are "
                            + FrameLayout.MIN_LENGTH
                            + " to "
                            + maxBytes
                            + " bytes");
        }
        return length;
    }
}
