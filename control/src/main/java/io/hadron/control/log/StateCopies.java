package io.hadron.control.log;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory for states that are copied between nodes. A node sends one state with rows at a
 * time, which may take minutes, and one without. States that arrive share a limit, which one of
 * them may exceed at a time: otherwise small states could keep out a large one forever.
 * Thread-safe.
 */
final class StateCopies {
    private static final long MOST_SHARED_BYTES = 256L << 20;

    private final AtomicBoolean sending = new AtomicBoolean();
    private final AtomicBoolean sendingRows = new AtomicBoolean();
    private final long shared;
    private final long largest;
    private long held;
    private @Nullable Object large;

    /**
     * @param heapBytes heap size of this process
     */
    StateCopies(long heapBytes) {
        this.shared = Math.min(MOST_SHARED_BYTES, heapBytes / 4);
        this.largest = heapBytes / 2;
    }

    /**
     * Starts sending a state; returns false if another of its kind is being sent. {@link #sent}
     * must follow.
     */
    boolean maySend(boolean rows) {
        return (rows ? sendingRows : sending).compareAndSet(false, true);
    }

    void sent(boolean rows) {
        (rows ? sendingRows : sending).set(false);
    }

    /** Size of the largest state that this node accepts, in bytes. */
    long largest() {
        return largest;
    }

    /** Reserves memory for a part of a state; returns false if there is none now. */
    synchronized boolean take(Object state, long bytes) {
        if (held + bytes > shared) {
            if (large != null && !large.equals(state)) {
                return false;
            }
            large = state;
        }
        held += bytes;
        return true;
    }

    /** Frees all memory reserved for a state. */
    synchronized void give(Object state, long bytes) {
        held -= bytes;
        if (state.equals(large)) {
            large = null;
        }
    }
}
