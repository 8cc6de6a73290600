package io.hadron.bench.cost.count;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The table in which {@code count-calls.c} counts the syncs and copies of one process. */
final class LibraryCalls implements AutoCloseable {
    static final List<Count> COUNTS =
            List.of(
                    Count.SYNCS,
                    Count.KERNEL_COPIES,
                    Count.LIBRARY_COPIES,
                    Count.WAKES_OUTSIDE_SYNCS);

    private static final String SOURCE = "count-calls.c";
    private static final int SLOT_BYTES = 5 * Long.BYTES;
    private static final long THREAD_IDS = 1 << 22;

    private final Path file;
    private final FileChannel table;

    LibraryCalls(Path file) throws IOException {
        this.file = file;
        table =
                FileChannel.open(
                        file,
                        StandardOpenOption.CREATE_NEW,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
        table.write(ByteBuffer.allocate(1), THREAD_IDS * SLOT_BYTES);
    }

    /** Compiles the library, and returns its file. */
    static Path build(Path dir) throws IOException {
        Path source = dir.resolve(SOURCE);
        Path library = dir.resolve("count-calls.so");
        try (InputStream in = LibraryCalls.class.getResourceAsStream(SOURCE)) {
            Files.copy(Objects.requireNonNull(in, SOURCE), source);
        }
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "gcc -O1 -fno-builtin -U_FORTIFY_SOURCE -shared -fPIC -o"
                                        .split(" ")));
        command.addAll(List.of(library.toString(), source.toString(), "-ldl"));
        Process gcc = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(gcc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (gcc.onExit().join().exitValue() != 0) {
            throw new IOException(output.strip());
        }
        return library;
    }

    Map<String, String> environment(Path library) {
        return Map.of("LD_PRELOAD", library.toString(), "COUNT_CALLS_FILE", file.toString());
    }

    boolean isLoaded() throws IOException {
        return slot(0).getLong() == 1;
    }

    /** Leaves out the syncs of one open file. */
    void ignore(int descriptor) throws IOException {
        table.write(buffer(Long.BYTES).putLong(0, descriptor), Long.BYTES);
    }

    long syncs(int thread) throws IOException {
        return slot(thread).getLong();
    }

    /** Completes the counts of a thread, whose wakes and system calls were just read. */
    void read(int thread, Map<Count, Long> into) throws IOException {
        ByteBuffer slot = slot(thread);
        into.put(Count.SYNCS, slot.getLong());
        into.put(Count.KERNEL_COPIES, slot.getLong());
        into.put(Count.LIBRARY_COPIES, slot.getLong());
        into.put(Count.WAKES_OUTSIDE_SYNCS, into.getOrDefault(Count.WAKES, 0L) - slot.getLong());
        into.computeIfPresent(Count.SYSTEM_CALLS, (_, calls) -> calls - slot.getLong());
    }

    private ByteBuffer slot(long thread) throws IOException {
        ByteBuffer slot = buffer(SLOT_BYTES);
        table.read(slot, thread * SLOT_BYTES);
        return slot.flip();
    }

    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
    }

    @Override
    public void close() throws IOException {
        table.close();
    }
}
