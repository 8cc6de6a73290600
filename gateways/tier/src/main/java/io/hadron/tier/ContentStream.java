package io.hadron.tier;

import io.hadron.control.tier.TierBucket;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * One reading of a new file's content. The log is read on another thread, since the store's threads
 * may be virtual or interrupted: RocksDB would pin a virtual thread, and an interrupt would close
 * the journal's file for all readers.
 */
final class ContentStream extends InputStream {
    private static final int CHUNK_BYTES = 256 << 10;

    private final TierBucket.Content content;
    private final Loan loan;
    private final Executor threads;
    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES).limit(0);
    private TierBucket.@Nullable Parts parts;

    /** The rest of the current part, or null at the end. */
    private @Nullable ByteBuffer part = ByteBuffer.allocate(0);

    private long bytes;

    ContentStream(TierBucket.Content content, Loan loan, Executor threads) {
        this.content = content;
        this.loan = loan;
        this.threads = threads;
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? chunk.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (!hasMore()) {
            return -1;
        }
        int count = Math.min(length, chunk.remaining());
        chunk.get(into, offset, count);
        return count;
    }

    private boolean hasMore() throws IOException {
        if (chunk.hasRemaining() || part == null) {
            return chunk.hasRemaining();
        }
        var filling =
                new FutureTask<>(() -> {
                    loan.use(this::fill);
                    return chunk.hasRemaining();
                });
        threads.execute(filling);
        try {
            return filling.get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the upload was given up");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException("cannot read the log: " + e.getCause(), e);
        }
    }

    /** Looks one part ahead, so that content which fails at its end never becomes a whole file. */
    private void fill() throws IOException {
        if (parts == null) {
            parts = content.open();
        }
        chunk.clear();
        while (part != null && (chunk.hasRemaining() || !part.hasRemaining())) {
            int count = Math.min(chunk.remaining(), part.remaining());
            chunk.put(part.slice(part.position(), count));
            part.position(part.position() + count);
            bytes += count;
            if (!part.hasRemaining()) {
                ByteBuffer next = parts.next();
                part = next == null ? null : next.duplicate();
            }
        }
        chunk.flip();
        if (part == null ? bytes != content.size() : bytes >= content.size()) {
            throw new IOException(
                    "the upload does not have the announced " + content.size() + " bytes");
        }
    }
}
