package io.hadron.kafka.net;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The time limits of one connection. Time in which the node holds a frame back does not count. */
final class Deadlines {
    /** Kafka's clients close an idle connection after nine minutes. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final long BYTES_PER_SECOND = 256 << 10;

    private final LongSupplier nanos;
    private final long timeoutNanos;
    private final long openedNanos;
    private long activeNanos;
    private boolean inFrame;
    private long frameNanos;
    private long frameBytes;
    private long writeNanos;
    private long unwrittenBytes;

    Deadlines(Duration frameTimeout, LongSupplier nanos) {
        this.nanos = nanos;
        this.timeoutNanos = frameTimeout.toNanos();
        this.openedNanos = nanos.getAsLong();
        this.activeNanos = openedNanos;
    }

    /** The client owes the rest of a frame of this length. */
    void awaitFrame(int bytes) {
        if (!inFrame) {
            inFrame = true;
            frameNanos = nanos.getAsLong();
        }
        frameBytes = bytes;
    }

    /** The frame is complete, or waits for the node. */
    void awaitNoFrame() {
        inFrame = false;
        activeNanos = nanos.getAsLong();
    }

    void writing(long bytes) {
        if (unwrittenBytes == 0) {
            writeNanos = nanos.getAsLong();
        }
        unwrittenBytes += bytes;
    }

    void written(long bytes) {
        unwrittenBytes -= bytes;
        writeNanos = nanos.getAsLong();
        activeNanos = writeNanos;
    }

    boolean isIdle() {
        return unwrittenBytes == 0 && nanos.getAsLong() - activeNanos > IDLE_NANOS;
    }

    /** Returns the limit that the client has missed, or null. */
    @Nullable String missed(boolean owesLogin) {
        if (owesLogin && isLate(openedNanos, 0)) {
            return "the client did not log in within network.frameTimeout";
        }
        if (inFrame && isLate(frameNanos, frameBytes)) {
            return "a frame did not arrive within network.frameTimeout";
        }
        return unwrittenBytes > 0 && isLate(writeNanos, unwrittenBytes)
                ? "the client did not read an answer within network.frameTimeout"
                : null;
    }

    private boolean isLate(long sinceNanos, long bytes) {
        return nanos.getAsLong() - sinceNanos
                > timeoutNanos + TimeUnit.SECONDS.toNanos(bytes / BYTES_PER_SECOND);
    }
}
