package io.hadron.bench.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Finds the limit of the disk: three threads overwrite a file each, in large synced writes. */
public record BareWriters(Path dir, long fileBytes) {
    private static final int WRITERS = 3;
    private static final int WRITE_BYTES = 2 << 20;
    private static final int ALIGNMENT = 64 << 10;

    /** Writes each file once, so that later writes allocate nothing. */
    public void prepare() {
        double _ = run(fileBytes, Long.MAX_VALUE);
    }

    /** Returns the MiB a second of one writer. */
    public double measure(Duration length) {
        return run(Long.MAX_VALUE, length.toNanos());
    }

    private double run(long bytes, long nanos) {
        List<CompletableFuture<Double>> writers =
                IntStream.range(0, WRITERS)
                        .mapToObj(i ->
                                CompletableFuture.supplyAsync(
                                        () -> write(dir.resolve("bare-" + i), bytes, nanos),
                                        Thread.ofPlatform().name("bench-writer")::start))
                        .toList();
        return writers.stream().mapToDouble(CompletableFuture::join).average().orElseThrow();
    }

    private double write(Path file, long bytes, long nanos) {
        byte[] random = new byte[WRITE_BYTES];
        new SplittableRandom().nextBytes(random);
        ByteBuffer block =
                ByteBuffer.allocateDirect(WRITE_BYTES + ALIGNMENT)
                        .alignedSlice(ALIGNMENT)
                        .put(random)
                        .flip();
        try (FileChannel channel = open(file)) {
            long start = System.nanoTime();
            long written = 0;
            while (written < bytes && System.nanoTime() - start < nanos) {
                written += channel.write(block.rewind(), written % fileBytes);
            }
            return written * 1e9 / (1 << 20) / (System.nanoTime() - start);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static FileChannel open(Path file) throws IOException {
        try {
            // By name, since the compiler warns of this class.
            var direct =
                    (OpenOption)
                            Class.forName("com.sun.nio.file.ExtendedOpenOption")
                                    .getField("DIRECT")
                                    .get(null);
            return FileChannel.open(
                    file,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DSYNC,
                    direct);
        } catch (IOException | ReflectiveOperationException | UnsupportedOperationException e) {
            System.err.println("  the bare writers use the page cache: " + e.getMessage());
            return FileChannel.open(
                    file,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DSYNC);
        }
    }
}
