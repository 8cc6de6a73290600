package io.hadron.worker.file;

import io.hadron.plugin.FileStore;
import io.hadron.proto.BulkInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The bytes of one version of a file, up to its listed size. It keeps a failure of the store, so
 * that the reader can tell an outage from bad content.
 */
final class StoredBytes extends BulkInputStream {
    private static final Logger LOG = LoggerFactory.getLogger(StoredBytes.class);

    /** As {@link FileStore#open}. */
    @FunctionalInterface
    interface Opener {
        InputStream open(FileStore.File file, long offset) throws IOException, InterruptedException;
    }

    private final Opener store;
    private final FileStore.File file;
    private long offset;
    private @Nullable InputStream open;
    private @Nullable IOException failure;

    StoredBytes(Opener store, FileStore.File file, long offset) {
        this.store = store;
        this.file = file;
        this.offset = offset;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        throwFailure();
        if (length == 0) {
            return 0;
        }
        while (offset < file.size()) {
            boolean reused = open != null;
            try {
                return readOpen(into, from, length);
            } catch (IOException e) {
                close();
                // Servers close a connection that has rested between two turns.
                if (!reused || Thread.currentThread().isInterrupted()) {
                    failure = e;
                    throw e;
                }
            }
        }
        return -1;
    }

    private int readOpen(byte[] into, int from, int length) throws IOException {
        if (open == null) {
            try {
                open = store.open(file, offset);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while opening " + file.path());
            }
        }
        int count = open.readNBytes(into, from, (int) Math.min(length, file.size() - offset));
        if (count == 0) {
            throw new IOException(
                    file.path() + " ended after " + offset + " of " + file.size() + " bytes");
        }
        offset += count;
        return count;
    }

    void throwFailure() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void close() {
        try (InputStream closing = open) {
            open = null;
        } catch (IOException e) {
            LOG.debug("Closing {} failed", file.path(), e);
        }
    }
}
