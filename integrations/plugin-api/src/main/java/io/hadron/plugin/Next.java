package io.hadron.plugin;

import java.time.Duration;

/** The result of a read: the split is done, or goes on from a checkpoint. */
public final class Next {
    /** The largest checkpoint, in bytes. */
    public static final int MAX_CHECKPOINT = 64 * 1024;

    private static final Next DONE = new Next(true, new byte[0], Duration.ZERO);

    private final boolean done;
    private final byte[] checkpoint;
    private final Duration delay;

    private Next(boolean done, byte[] checkpoint, Duration delay) {
        this.done = done;
        this.checkpoint = checkpoint;
        this.delay = delay;
    }

    /** The split has no more records, and never will. */
    public static Next done() {
        return DONE;
    }

    /** The next read starts at the checkpoint, without a delay. */
    public static Next again(byte[] checkpoint) {
        return again(checkpoint, Duration.ZERO);
    }

    /**
     * The next read starts at the checkpoint, after the delay. The status shows a checkpoint that
     * is text.
     */
    public static Next again(byte[] checkpoint, Duration delay) {
        if (checkpoint.length > MAX_CHECKPOINT) {
            throw new Fatal(
                    "The checkpoint has "
                            + checkpoint.length
                            + " bytes; the limit is 64 KiB. Keep only a position in it.");
        }
        return new Next(false, checkpoint.clone(), delay.isNegative() ? Duration.ZERO : delay);
    }

    /** True if the split has ended. */
    public boolean isDone() {
        return done;
    }

    /** A copy of the checkpoint; empty if the split has ended. */
    public byte[] checkpoint() {
        return checkpoint.clone();
    }

    /** The least time until the next read. */
    public Duration delay() {
        return delay;
    }
}
