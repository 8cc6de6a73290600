package io.hadron.cli.plugin;

import io.hadron.cli.output.Progress;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.session.StopSignal;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.plugin.PluginFile;
import io.hadron.operations.plugin.PluginOperations;
import io.hadron.operations.plugin.PushResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hadron plugin push}. */
@Command(
        name = "push",
        description = {
            "Store a jar or a program as the current version of a plugin.",
            "Workers with --allow-pushed run it, with their secrets."
        })
final class PushCommand extends CliCommand {
    private static final Duration QUIET = Duration.ofSeconds(1);
    private static final long LARGE_BYTES = 16 << 20;

    @Parameters(index = "0", paramLabel = "NAME", description = "The name in documents.")
    private String name = "";

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "A jar or any program, up to 256 MiB; - is standard input.")
    private String file = "";

    @Option(
            names = "--watch",
            description = "Push again after each change of the file, until Ctrl-C.")
    private boolean watch;

    @Override
    protected int run(Session session) throws IOException {
        ObjectRef plugin = session.names().ref("Plugin", name);
        Path path = Path.of(file);
        if (watch && !Files.isRegularFile(path)) {
            throw OperationFailure.usage(
                    "--watch needs a file, and " + file + " is none",
                    "Build the plugin first, and give its path.");
        }
        PluginOperations.checkPush(session, plugin);
        if (watch) {
            watch(session, plugin, path);
            return ExitCode.OK;
        }
        try (PluginFile copy =
                file.equals("-")
                        ? PluginFile.copyOf(session.env().in(), false, session::say)
                        : PluginFile.copyOf(path, session::say)) {
            push(session, plugin, copy);
        }
        return ExitCode.OK;
    }

    private static void watch(Session session, ObjectRef plugin, Path path) throws IOException {
        WatchedFile watched = new WatchedFile(path, session::say);
        try (StopSignal stop = new StopSignal()) {
            session.say("Watching " + path + ". Ctrl-C ends.");
            while (!stop.stopped() && !Thread.currentThread().isInterrupted()) {
                try (PluginFile copy = watched.poll()) {
                    if (copy != null) {
                        push(session, plugin, copy);
                    }
                } catch (HadronException | OperationFailure e) {
                    FailureKind kind =
                            e instanceof HadronException refused
                                    ? FailureKind.of(refused)
                                    : ((OperationFailure) e).kind();
                    if (stop.stopped()) {
                        return;
                    }
                    if (kind != FailureKind.UNAVAILABLE) {
                        throw e;
                    }
                    session.say("warning: the push is tried again: " + e.getMessage());
                    watched.forget();
                }
                pause();
            }
        }
    }

    private static void pause() {
        try {
            Thread.sleep(QUIET);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void push(Session session, ObjectRef plugin, PluginFile copy)
            throws IOException {
        if (copy.size() > LARGE_BYTES) {
            session.say("Pushing " + Figures.size(copy.size()) + ".");
        }
        PushResult pushed;
        try (Progress progress = session.progress("bytes", copy.size())) {
            pushed = PluginOperations.push(session, plugin, copy, sent -> progress.at(sent, ""));
        }
        session.output()
                .object(
                        pushed,
                        result ->
                                (result.changed() ? "pushed " : "unchanged ")
                                        + plugin.name()
                                        + "@"
                                        + copy.sha256()
                                        + "\n");
        session.output().flush();
    }
}
