package io.hadron.storage.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.fixtures.os.Commands;
import io.hadron.fixtures.os.SharedLibrary;
import io.hadron.launch.FileTrees;
import io.hadron.launch.Jvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An {@link ImageRun} in a process with the recorder. */
final class RecordedProcess implements AutoCloseable {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long ROOM_BYTES = 256 << 20;

    private final Path work;
    private final Path output;
    private final Process process;

    RecordedProcess(Path dir, long seed, int images, List<PlantedFault> faults) throws Exception {
        assumeTrue(
                System.getProperty("os.name").equals("Linux") && Commands.exists("gcc"),
                "needs Linux and gcc to record system calls");
        Path library = SharedLibrary.build("disk-trace", dir);
        boolean inMemory =
                Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() > ROOM_BYTES;
        work = Files.createTempDirectory(inMemory ? MEMORY : dir, "hadron-images").toRealPath();
        output = dir.resolve(seed + ".out");
        List<String> flags =
                Jvm.frugalFlags(
                        "-Xmx384m",
                        "-Djava.io.tmpdir=" + dir,
                        "-Dhadron.images.failures="
                                + Integer.getInteger("hadron.images.failures", 1));
        Path kept = Path.of("target", "failed-images", Long.toString(seed)).toAbsolutePath();
        String[] arguments =
                Stream.concat(Stream.of(kept, seed, images), faults.stream())
                        .map(Object::toString)
                        .toArray(String[]::new);
        var builder = new ProcessBuilder(Jvm.command(flags, ImageRun.class, arguments));
        builder.environment()
                .putAll(
                        Map.of(
                                "LD_PRELOAD", library.toString(),
                                "DISK_TRACE_ROOT", work.resolve("store").toString(),
                                "DISK_TRACE_FILE",
                                        Files.createFile(work.resolve("trace")).toString(),
                                "DISK_TRACE_NO_DIRECT", work.resolve("no-direct").toString()));
        process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    }

    /** Waits for the end, adds the counts to a map, and returns the failures. */
    List<String> await(Map<String, Integer> counts) throws Exception {
        int code = process.waitFor();
        List<String> lines = Files.readAllLines(output, StandardCharsets.ISO_8859_1);
        assertThat(code)
                .as(() ->
                        String.join(
                                "\n", lines.subList(Math.max(0, lines.size() - 60), lines.size())))
                .isZero();
        lines.stream()
                .filter(line -> line.startsWith(Tally.PREFIX))
                .map(line -> line.split(" "))
                .forEach(words -> counts.merge(words[1], Integer.parseInt(words[2]), Integer::sum));
        return lines.stream().filter(line -> line.startsWith(ImageRun.FAILED)).toList();
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        FileTrees.delete(work);
    }
}
