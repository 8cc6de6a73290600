package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Starts a {@link StoreChild} out of a test, which has a directory for what it leaves behind. */
final class ChildProcess {
    /** Every batch goes to a payload file. */
    static final Map<String, String> POINTING = Map.of("STORE_CHILD", "pointing");

    private static final int MAX_MINUTES = 2;

    private ChildProcess() {}

    static Process start(Path dir, Map<String, String> environment, String... args)
            throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx128m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "--enable-native-access=ALL-UNNAMED",
                                "-Djava.io.tmpdir=" + Files.createDirectories(dir.resolve("tmp")),
                                "-cp",
                                System.getProperty("java.class.path"),
                                StoreChild.class.getName()));
        command.addAll(List.of(args));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectError(dir.resolve("stderr").toFile());
        builder.environment().putAll(environment);
        Process child = builder.start();
        // A test that reads the child's output cannot be interrupted, and the load fills the disk.
        CompletableFuture.delayedExecutor(MAX_MINUTES, TimeUnit.MINUTES)
                .execute(child.toHandle()::destroyForcibly);
        return child;
    }

    /** What it had to say, for a message. */
    static String stderr(Path dir) {
        try {
            return Files.readString(dir.resolve("stderr"));
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** A library with which syncs fail when they are told to. Skips the test without gcc. */
    static Path failingSync(Path dir) throws Exception {
        Path source = dir.resolve("failing-fsync.c");
        try (InputStream in = ChildProcess.class.getResourceAsStream("/failing-fsync.c")) {
            Files.copy(java.util.Objects.requireNonNull(in), source);
        }
        Path shim = dir.resolve("failing-fsync.so");
        Process gcc;
        try {
            gcc =
                    new ProcessBuilder(
                                    "gcc",
                                    "-shared",
                                    "-fPIC",
                                    "-o",
                                    shim.toString(),
                                    source.toString(),
                                    "-ldl")
                            .inheritIO()
                            .start();
        } catch (IOException e) {
            assumeTrue(false, "no gcc here: the failing disk is not tested");
            throw e;
        }
        assertThat(gcc.waitFor()).isZero();
        return shim;
    }
}
