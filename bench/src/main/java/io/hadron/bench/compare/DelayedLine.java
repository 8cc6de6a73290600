package io.hadron.bench.compare;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A relay on loopback that delays each direction by half a round trip. It does not slow TCP's
 * windows.
 */
final class DelayedLine implements AutoCloseable {
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Chunk(byte[] bytes, long dueNanos) {}

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicLong bytes = new AtomicLong();
    private volatile long delayNanos;

    DelayedLine() throws IOException {}

    /** Delays the connections that open from here on. */
    void lengthen(Duration roundTrip) {
        delayNanos = roundTrip.toNanos() / 2;
    }

    void leadTo(int target) {
        Thread.ofPlatform().daemon().name("line-accept").start(() -> accept(target));
    }

    int port() {
        return listener.getLocalPort();
    }

    long delayedBytes() {
        return bytes.get();
    }

    private void accept(int target) {
        try {
            while (true) {
                Socket near = listener.accept();
                Socket far = new Socket(InetAddress.getLoopbackAddress(), target);
                relay(near, far);
                relay(far, near);
            }
        } catch (IOException _) {
            // The line is closed.
        }
    }

    private void relay(Socket from, Socket to) throws IOException {
        long delay = delayNanos;
        to.setTcpNoDelay(true);
        BlockingQueue<Chunk> chunks = new ArrayBlockingQueue<>(4_096);
        Thread writer =
                Thread.ofPlatform().daemon().name("line-write").start(() -> write(chunks, to));
        Thread.ofPlatform()
                .daemon()
                .name("line-read")
                .start(() -> {
                    read(from, chunks, delay);
                    writer.interrupt();
                });
    }

    private void read(Socket from, BlockingQueue<Chunk> chunks, long delay) {
        byte[] buffer = new byte[128 << 10];
        try {
            InputStream in = from.getInputStream();
            for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                bytes.addAndGet(delay > 0 ? count : 0);
                chunks.put(new Chunk(Arrays.copyOf(buffer, count), System.nanoTime() + delay));
            }
        } catch (IOException | InterruptedException _) {
            // One side has closed.
        }
    }

    private static void write(BlockingQueue<Chunk> chunks, Socket to) {
        try (to) {
            while (true) {
                Chunk chunk = chunks.take();
                TimeUnit.NANOSECONDS.sleep(chunk.dueNanos() - System.nanoTime());
                to.getOutputStream().write(chunk.bytes());
            }
        } catch (IOException | InterruptedException _) {
            // One side has closed.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
