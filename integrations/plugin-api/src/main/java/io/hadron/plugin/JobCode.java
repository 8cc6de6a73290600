package io.hadron.plugin;

import java.io.InputStream;

/**
 * The code of a job. Several threads call it at a time. A call may be repeated; only one result
 * counts. Cancelling interrupts the thread.
 */
public interface JobCode extends AutoCloseable {
    /** Maps one file or record to a result. */
    byte[] run(InputStream in, Emitter out) throws Exception;

    /** Merges the results of all tasks into the result of the job. */
    byte[] collect(Iterable<byte[]> results) throws Exception;

    /** Called after all other calls have returned. */
    @Override
    default void close() {}
}
