package io.hadron.client.internal.copy;

import io.hadron.client.HadronException;

/** Receives the copy of one partition, on the client's event loop. Must not block. */
public interface CopyListener {
    /**
     * A leader has checked the proof. Called for each new connection.
     *
     * @param unproven why the leader could not check it; empty = the log continues the copy
     */
    void opened(String unproven);

    /**
     * Announces that the next part exceeds 2 MiB, and perhaps the window. False closes the reader
     * before it allocates the part.
     */
    default boolean admits(int bytes) {
        return true;
    }

    /** Each part begins where the one before has ended, also on a new connection. */
    void pushed(CopiedPart part);

    /** The source is away. The reader keeps trying until it is closed. */
    void interrupted(HadronException why);

    /**
     * The reader has given up. A stream that was deleted or created anew gives {@code
     * UNKNOWN_STREAM}.
     */
    void failed(HadronException why);
}
