package io.hadron.worker.program;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * The output of a program, which can be ended while a background process still holds the pipe.
 * Nothing can interrupt the read of a pipe, so a thread of this stream does it. One thread reads
 * the stream, and any thread may cut it.
 */
final class CuttableOutput extends InputStream {
    private static final byte[] END = {};

    private final BlockingQueue<byte[]> chunks = new ArrayBlockingQueue<>(2);
    private final Thread pump;
    private volatile @Nullable Path pumpInProc;
    private volatile boolean reading;
    private volatile @Nullable IOException failure;
    private ByteBuffer chunk = ByteBuffer.wrap(END);
    private boolean ended;

    CuttableOutput(InputStream pipe) {
        pump = Thread.ofPlatform().daemon().name("program-pipe").start(() -> copy(pipe));
    }

    private void copy(InputStream pipe) {
        pumpInProc = Rest.ownThread();
        try {
            try (pipe) {
                byte[] buffer = new byte[64 << 10];
                for (int count = fill(pipe, buffer); count > 0; count = fill(pipe, buffer)) {
                    chunks.put(Arrays.copyOf(buffer, count));
                }
            } catch (IOException | OutOfMemoryError e) {
                failure = new IOException(e.getMessage(), e);
            }
            chunks.put(END);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the stream was closed
        }
    }

    private int fill(InputStream pipe, byte[] buffer) throws IOException {
        reading = true;
        try {
            return pipe.read(buffer);
        } finally {
            reading = false;
        }
    }

    /** Ends the stream after the bytes that have arrived, unless the pipe still has some. */
    boolean cut() {
        Path thread = pumpInProc;
        // On a busy machine, a thread that has got data may not have run yet.
        return reading && (thread == null || Rest.sleeps(thread)) && reading && chunks.offer(END);
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? Byte.toUnsignedInt(chunk.get()) : -1;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        if (!hasMore()) {
            return -1;
        }
        int count = Math.min(length, chunk.remaining());
        chunk.get(into, from, count);
        return count;
    }

    private boolean hasMore() throws IOException {
        if (!ended && !chunk.hasRemaining()) {
            try {
                chunk = ByteBuffer.wrap(chunks.take());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the program was closed");
            }
            ended = !chunk.hasRemaining();
        }
        IOException cause = failure;
        if (ended && cause != null) {
            throw cause;
        }
        return !ended;
    }

    @Override
    public void close() {
        pump.interrupt();
    }
}
