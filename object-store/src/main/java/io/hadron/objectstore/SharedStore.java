package io.hadron.objectstore;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * Files that are written once, by several processes at a time and without a lock. Names and
 * exceptions are those of a {@link ObjectStore}. Several threads may use a store. A failure is
 * reported soon, so the caller repeats its request.
 */
public interface SharedStore extends AutoCloseable {
    /** The bytes of a new file. A store may read them several times, and keeps no copy. */
    interface Content {
        InputStream open();
    }

    /** Receives the bytes of a range. A repeated attempt begins at offset 0 again. */
    interface Sink {
        void write(int offset, byte[] bytes, int count) throws IOException;
    }

    /** Returns the directory or URL, for messages. */
    String location();

    /**
     * Makes a whole file durable and visible.
     *
     * @throws ObjectStore.Taken if the name exists
     */
    void put(String name, long size, Content content) throws IOException;

    /**
     * Reads a range, and returns its length, which is smaller only at the end of the file.
     *
     * @throws ObjectStore.Missing if the store is there, but the file is not
     */
    int read(String name, long position, int length, Sink sink) throws IOException;

    /**
     * Lists the files in a folder and below it, in the order of their names.
     *
     * @param folder ends with a slash
     * @param after only greater names are listed
     * @param limit a shorter list is the last one
     */
    List<ObjectStore.Entry> list(String folder, String after, int limit) throws IOException;

    /** Deletes a file, if it exists. */
    void delete(String name) throws IOException;

    @Override
    void close();
}
