package io.hadron.server.dev;

import io.hadron.launch.Jvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The worker of {@code server dev --worker}. It is a process of its own, since nodes never run user
 * code. It ends with its standard input, so it does not outlive a killed node.
 */
public final class DevWorker {
    private static final String NAME = "dev";
    private static final long START_SECONDS = 120;
    private static final long STOP_SECONDS = 10;

    private final Path files;
    private final Path secrets;
    private final @Nullable DevSecurity security;
    private final boolean allowPushed;
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private volatile @Nullable Process process;
    private volatile boolean stopping;

    public DevWorker(Path data, @Nullable DevSecurity security, Map<String, String> environment) {
        Path folder = Path.of(data.toAbsolutePath().normalize() + "-worker");
        this.files = folder.resolve("files");
        this.secrets = folder.resolve("secrets");
        this.security = security;
        // Everybody who reaches an open node may push code.
        this.allowPushed =
                security != null
                        || Stream.of("HADRON_LISTEN_HOST", "HADRON_ADMIN_HOST")
                                .map(name -> environment.getOrDefault(name, "").strip())
                                .allMatch(List.of("", "localhost", "127.0.0.1", "::1")::contains);
    }

    /** Starts the process, and waits until it is ready. */
    public void start(String url) throws IOException {
        try {
            Files.createDirectories(files);
            Files.createDirectories(
                    secrets,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
        } catch (IOException e) {
            throw new IOException("the folders of the worker cannot be created: " + e, e);
        }
        System.err.println(
                "Starting the worker "
                        + NAME
                        + " with --files "
                        + files
                        + " and --secrets "
                        + secrets
                        + ".");
        System.err.println(
                allowPushed
                        ? "It runs pushed plugins."
                        : "It runs no pushed plugins, since other hosts reach this open node. Add --secure to allow them.");
        ProcessBuilder builder = new ProcessBuilder(command(url)).redirectErrorStream(true);
        // They hold the node's secrets, or the credentials for another cluster.
        builder.environment().keySet().removeIf(name -> name.startsWith("HADRON_"));
        Process started = builder.start();
        process = started;
        Thread.ofPlatform().name("worker-output").daemon().start(() -> relay(started));
        if (!ready.completeOnTimeout(false, START_SECONDS, TimeUnit.SECONDS).join() && !stopping) {
            stop();
            throw new IOException("the worker did not start");
        }
    }

    List<String> command(String url) {
        List<String> command =
                new ArrayList<>(
                        Jvm.command(
                                Jvm.flags(Jvm.flagsOf("worker.args").toArray(String[]::new)),
                                Jvm.ownClasses(),
                                "io.hadron.cli.HadronCli",
                                "worker",
                                "run"));
        command.addAll(List.of("--name", NAME, "--url", url, "--namespace", "default"));
        command.addAll(List.of("--files", files.toString(), "--secrets", secrets.toString()));
        command.add("--end-with-input");
        if (allowPushed) {
            command.add("--allow-pushed");
        }
        if (security != null) {
            command.addAll(security.clientOptions());
        }
        return command;
    }

    private void relay(Process started) {
        try (BufferedReader lines = started.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                // Scripts wait for the node's ready line, so there must be no second one.
                if (!line.equals("ready " + NAME) || !ready.complete(true)) {
                    System.err.println("worker " + line);
                }
            }
        } catch (IOException e) {
            System.err.println("the output of the worker cannot be read: " + e);
        }
        int code = started.onExit().join().exitValue();
        if (!ready.complete(false) && !stopping) {
            System.err.println(
                    "The worker ended with exit code "
                            + code
                            + ". Start another with hadron worker run.");
        }
    }

    /** Ends the process, and waits for that. */
    public void stop() {
        stopping = true;
        Process started = process;
        if (started != null) {
            // Process.destroy would close the pipe with the worker's last words.
            started.toHandle().destroy();
            started.onExit().completeOnTimeout(started, STOP_SECONDS, TimeUnit.SECONDS).join();
            started.toHandle().destroyForcibly();
        }
    }
}
