package io.hadron.client;

import java.util.Map;
import java.util.function.ObjIntConsumer;

/** Builds a {@link Reader}. Not thread-safe. */
public interface ReaderBuilder {
    /** Sets where reading starts. Default: the first record. */
    ReaderBuilder from(StartAt start);

    /**
     * Sets the first offset of single partitions, by their number. The others start as {@link
     * #from} says.
     */
    default ReaderBuilder offsets(Map<Integer, Long> starts) {
        throw new UnsupportedOperationException("this reader has one start for all partitions");
    }

    /**
     * Sets the {@link Reader#originBefore} that was stored with each of the {@link #offsets}. If a
     * partition has since lost records below its offset, opening fails with {@link
     * HadronException.OutOfRange}, which names the offset at which to go on.
     */
    default ReaderBuilder originsBefore(Map<Integer, Long> origins) {
        throw new UnsupportedOperationException("this reader does not know origins");
    }

    /**
     * Binds the reader to the stream with this {@link io.hadron.client.admin.StreamMetadata#id()
     * id}. It fails with UNKNOWN_STREAM if the stream was deleted and created again.
     */
    default ReaderBuilder streamId(long id) {
        throw new UnsupportedOperationException("this reader does not know the stream's id");
    }

    /**
     * Takes each batch from this memory, and waits while it has no room. Without it, each partition
     * may exceed {@link #bufferBytes} by one batch of any size. The memory of a batch goes back at
     * the poll after its last record. A batch above the limit ends the reader with BATCH_TOO_LARGE.
     */
    default ReaderBuilder memory(ReadMemory memory) {
        throw new UnsupportedOperationException("this reader cannot share memory");
    }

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

    /** As {@link #skipUndecided(ObjIntConsumer)}, with the place of the records. */
    default ReaderBuilder skipUndecided(UndecidedListener skipped) {
        throw new UnsupportedOperationException("this reader cannot skip undecided records");
    }

    /**
     * Sets whether the reader also gets the records that are for one group or pipeline: calls,
     * answers, and redriven records. {@link Message#addressee} marks them. Use it to inspect a
     * stream, not to process it. Default: from feature level 20 on, the reader skips them.
     */
    default ReaderBuilder withAddressed(boolean wanted) {
        throw new UnsupportedOperationException("this reader does not know addressed records");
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
