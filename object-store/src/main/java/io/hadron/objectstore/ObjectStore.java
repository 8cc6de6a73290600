package io.hadron.objectstore;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Files that are written once. A name is relative, with {@code /} between its parts. Several
 * threads may use a store. The message of each exception names the file and the cause.
 */
public interface ObjectStore extends AutoCloseable {
    /** A longer listing would not fit into a heap of 256 MiB beside the work. */
    int MAX_FILES = 500_000;

    /** A complete file, with its size in bytes. */
    record Entry(String name, long size) {}

    /** A file that stays invisible until its commit. One thread uses it at a time. */
    interface Upload extends AutoCloseable {
        /** Appends all remaining bytes. The caller may then reuse the buffer. */
        void write(ByteBuffer bytes) throws IOException;

        /**
         * Makes the whole file durable and visible.
         *
         * @throws Taken if the name exists
         */
        void commit() throws IOException;

        /** Discards the file unless it is committed. */
        @Override
        void close() throws IOException;
    }

    /** The file does not exist. */
    final class Missing extends IOException {
        private static final long serialVersionUID = 1L;

        public Missing(String file) {
            super(file + " is missing");
        }
    }

    /** Another writer has the name or the lock. */
    final class Taken extends IOException {
        private static final long serialVersionUID = 1L;

        public Taken(String message) {
            super(message);
        }
    }

    /** Returns the directory or URL, for messages. */
    String location();

    /** Returns all files by name, without the lock and unfinished uploads. A new place has none. */
    List<Entry> list() throws IOException;

    /**
     * Reads a range, which ends early at the end of the file.
     *
     * @throws Missing if the file does not exist
     */
    InputStream read(String name, long position, long length) throws IOException;

    Upload create(String name) throws IOException;

    /** Writes and commits a small file. */
    default void put(String name, byte[] bytes) throws IOException {
        try (Upload upload = create(name)) {
            upload.write(ByteBuffer.wrap(bytes));
            upload.commit();
        }
    }

    /** Deletes a file durably, if it exists. */
    void delete(String name) throws IOException;

    /**
     * Excludes other writers until this store is closed or its process dies, and removes their
     * unfinished uploads. A second call only confirms the lock.
     *
     * @throws Taken if a live writer has the lock
     */
    void lock() throws IOException;

    @Override
    void close();
}
