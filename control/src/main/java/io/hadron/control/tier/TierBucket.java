package io.hadron.control.tier;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The files of the tier, in S3 or a shared directory. A name is relative to {@code tier.url}.
 *
 * <p>Any thread may call, and no call blocks. Each request is answered exactly once, later, on a
 * thread that is not a shard and may compute checksums. Callers limit their open requests, and
 * repeat those that fail.
 */
public interface TierBucket {
    /** The answer to a request. */
    sealed interface Answer<T> {}

    record Done<T>(T value) implements Answer<T> {}

    /** The bucket has answered that the file does not exist. */
    record Missing<T>() implements Answer<T> {}

    /**
     * The bucket is unreachable, or has refused. A write or a deletion may still take effect.
     *
     * @param what names the cause for an operator, without secrets
     */
    record Failed<T>(String what) implements Answer<T> {}

    record Entry(String name, long size) {}

    /** The bytes of a new file. They are read from the log, since a full disk must still upload. */
    interface Content {
        long size();

        /** Begins to read. Every reading gives the same bytes. */
        Parts open();
    }

    /** One reading of a {@link Content}. It may block on the disk, but never waits for a shard. */
    interface Parts {
        /** Returns bytes that are valid until the next call, or null at the end. */
        @Nullable ByteBuffer next() throws IOException;
    }

    /** Returns the directory or URL, for messages. */
    String location();

    /**
     * Returns why the work in a folder hangs, long before its requests fail, or null. It makes no
     * request.
     */
    default @Nullable String stall(String folder) {
        return null;
    }

    /** Writes a whole file durably. The value is false if the name exists; that file stays. */
    void put(String name, Content content, Consumer<Answer<Boolean>> then);

    /**
     * Fills a buffer from a position of a file. The value is the number of bytes, which is smaller
     * only at the end of the file. The buffer's position stays, and the answer ends its use.
     */
    void get(String name, long position, ByteBuffer into, Consumer<Answer<Integer>> then);

    /**
     * Lists the files in a folder and below it, in the order of their names.
     *
     * @param folder ends with a slash
     * @param after only greater names are listed
     * @param limit at most 1,000; a shorter list is the last one
     */
    void list(String folder, String after, int limit, Consumer<Answer<List<Entry>>> then);

    /** Deletes a file if it exists. The value is its name. */
    void delete(String name, Consumer<Answer<String>> then);
}
