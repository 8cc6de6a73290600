package io.hadron.client;

import java.util.function.ObjIntConsumer;

/** Builds a {@link Reader}. Not thread-safe. */
public interface ReaderBuilder {
    /** Sets where reading starts. Default: the first record. */
    ReaderBuilder from(StartAt start);

    /**
     * Reads only these partitions, numbered from 0. Default: all, including partitions added later.
     */
    ReaderBuilder partitions(int... indexes);

    /**
     * Sets the memory for records read ahead, shared by all partitions. Default: 8 MiB.
     *
     * @param bytes at least 64 KiB
     * @throws IllegalArgumentException if the value is too small
     */
    ReaderBuilder bufferBytes(int bytes);

    /**
     * Leaves out the records of open transactions for good, even if they commit later. Default: the
     * reader waits at such a record for the outcome.
     *
     * @param skipped gets the id of a transaction and a number of its records, on a thread of the
     *     client
     */
    default ReaderBuilder skipUndecided(ObjIntConsumer<String> skipped) {
        throw new UnsupportedOperationException("this reader cannot skip undecided records");
    }

    /**
     * Opens the reader.
     *
     * @throws HadronException.NotFound if the stream does not exist
     * @throws HadronException.Invalid if a partition does not exist
     * @throws IllegalStateException on a thread of the client, which must not wait
     */
    Reader open();
}
