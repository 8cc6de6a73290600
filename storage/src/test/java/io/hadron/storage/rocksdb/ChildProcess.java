package io.hadron.storage.rocksdb;

import io.hadron.launch.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Starts a {@link StoreChild} out of a test, which has a directory for what it leaves behind. */
final class ChildProcess {
    /** Every batch goes to a payload file. */
    static final Map<String, String> POINTING = Map.of("STORE_CHILD", "pointing");

    static final Map<String, String> WITHOUT_JOURNAL = Map.of("WITHOUT_JOURNAL", "true");

    private static final int MAX_MINUTES = 2;

    private ChildProcess() {}

    /** Returns the variables that choose a kind of store, in a map that takes more. */
    static Map<String, String> environment(boolean pointing, boolean journal) {
        Map<String, String> environment = new HashMap<>(pointing ? POINTING : Map.of());
        environment.putAll(journal ? Map.of() : WITHOUT_JOURNAL);
        return environment;
    }

    static Process start(Path dir, Map<String, String> environment, String... args)
            throws IOException {
        Path temporary = Files.createDirectories(dir.resolve("tmp"));
        List<String> command =
                Jvm.command(
                        Jvm.frugalFlags("-Xmx128m", "-Djava.io.tmpdir=" + temporary),
                        StoreChild.class,
                        args);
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
}
