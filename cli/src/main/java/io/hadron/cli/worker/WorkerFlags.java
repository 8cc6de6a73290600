package io.hadron.cli.worker;

import io.hadron.cli.session.Session;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.worker.WorkerOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code worker run} that describe the worker. */
final class WorkerFlags {
    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Its name in the status (default: the host's name).")
    private @Nullable String name;

    @Option(
            names = "--slots",
            paramLabel = "N",
            description = "Tasks at a time (default: 4). Sinks and listeners take no slot.")
    private @Nullable Integer slots;

    @Option(
            names = "--label",
            paramLabel = "K=V",
            description = "A label for spec.workers; may be repeated.")
    private List<String> labels = new ArrayList<>();

    @Option(
            names = "--files",
            paramLabel = "DIR",
            description = "The folder under which the paths of documents lie.")
    private @Nullable String files;

    @Option(
            names = "--secrets",
            paramLabel = "DIR",
            description = "The folder with a file for each secret of Accounts.")
    private @Nullable String secrets;

    @Option(
            names = "--plugin",
            paramLabel = "JAR",
            description = "A plugin to load; may be repeated.")
    private List<String> plugins = new ArrayList<>();

    @Option(
            names = "--allow-pushed",
            description =
                    "Run pushed plugins. They act as this process, with its files and secrets.")
    private boolean allowPushed;

    String name() {
        if (name == null) {
            try {
                name = InetAddress.getLocalHost().getHostName().replaceFirst("\\..*", "");
            } catch (UnknownHostException e) {
                throw new OperationFailure(
                        FailureKind.USAGE, "this host has no name", "add --name NAME", e);
            }
        }
        return name;
    }

    WorkerOptions options(Session session) {
        try {
            WorkerOptions options =
                    new WorkerOptions(session.target().namespace(), name())
                            .allowPushed(allowPushed);
            Optional.ofNullable(slots).ifPresent(options::slots);
            for (String label : labels) {
                String[] pair = label.split("=", 2);
                options.label(pair[0], pair.length == 2 ? pair[1] : "");
            }
            plugins.forEach(jar -> options.plugin(session.env().path(jar)));
            addFolders(session, options);
            return options;
        } catch (IllegalArgumentException e) {
            throw new OperationFailure(
                    FailureKind.USAGE,
                    String.valueOf(e.getMessage()),
                    "see hadron worker run --help",
                    e);
        }
    }

    private void addFolders(Session session, WorkerOptions options) {
        Optional<Path> readable = folder(session, "--files", files);
        Optional<Path> hidden = folder(session, "--secrets", secrets);
        if (readable.isPresent()
                && hidden.isPresent()
                && real(hidden.get()).startsWith(real(readable.get()))) {
            throw OperationFailure.usage(
                    "--secrets lies within --files, so any connector could read the secrets",
                    "use two folders side by side");
        }
        readable.ifPresent(options::files);
        hidden.ifPresent(options::secrets);
    }

    private static Optional<Path> folder(Session session, String flag, @Nullable String given) {
        if (given == null) {
            return Optional.empty();
        }
        Path path = session.env().path(given).toAbsolutePath();
        // An unset shell variable must not open the working directory.
        if (given.isEmpty() || !Files.isDirectory(path)) {
            throw OperationFailure.usage(
                    flag + " \"" + given + "\" is no folder", "create it, or correct the path");
        }
        return Optional.of(path);
    }

    private static Path real(Path folder) {
        try {
            return folder.toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
