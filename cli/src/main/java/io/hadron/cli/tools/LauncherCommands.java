package io.hadron.cli.tools;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Session;
import io.hadron.operations.OperationFailure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/**
 * Commands that the launcher runs in their own processes. They are listed here so that the help is
 * complete; this process cannot run them.
 */
public final class LauncherCommands {
    private LauncherCommands() {}

    /** A command of the launcher. */
    abstract static class Elsewhere extends CliCommand {
        @Unmatched private List<String> arguments = new ArrayList<>();
        @Spec private @Nullable CommandSpec self;

        @Override
        protected int run(Session session) {
            String name = self == null ? "" : self.name();
            throw OperationFailure.usage(
                    name + " only runs through the launcher",
                    "./hadron " + name + " " + String.join(" ", arguments));
        }
    }

    @Command(
            name = "server",
            description =
                    "Run a node: server dev [--nodes 3], or server start --config FILE [--join HOST:PORT].")
    public static final class Server extends Elsewhere {}

    @Command(
            name = "bench",
            description = "Measure performance: bench produce, consume, e2e, compare.")
    public static final class Bench extends Elsewhere {}

    @Command(name = "simulate", description = "Run the deterministic simulation.")
    public static final class Simulate extends Elsewhere {}

    @Command(name = "harness", description = "Test real nodes under faults: harness --list.")
    public static final class Harness extends Elsewhere {}

    @Command(
            name = "compat",
            description = "Test a rolling upgrade and back; compat kafka tests Kafka's clients.")
    public static final class Compat extends Elsewhere {}

    @Command(
            name = "test",
            description = "Build and run the quick tests; with --all the slow ones too.")
    public static final class Test extends Elsewhere {}

    @Command(
            name = "package",
            description =
                    "Build the archive, the Debian package, the image and the Maven repository.")
    public static final class Release extends Elsewhere {}
}
