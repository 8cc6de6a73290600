package io.hadron.cli;

import io.hadron.cli.output.Format;
import io.hadron.cli.session.Env;
import io.hadron.cli.session.GlobalOptions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The root command: the options of all commands. */
@Command(name = "hadron", description = "Hadron, a distributed event-streaming broker.")
final class RootCommand implements GlobalOptions.Source {
    private final Env env;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            description = "table, json, yaml or ndjson (default: table on a terminal, else JSON).")
    private @Nullable Format format;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            scope = ScopeType.INHERIT,
            description = "Namespace of names without one (default: default).")
    private @Nullable String namespace;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            scope = ScopeType.INHERIT,
            description = "Time limit, for instance 1m (default: 30s).")
    private @Nullable Duration timeout;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "Cluster to use, by its name in hadron context list.")
    private @Nullable String context;

    @Option(
            names = "--url",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description = "hadron://HOST:PORT[,...]; also HADRON_URL.")
    private @Nullable String url;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            scope = ScopeType.INHERIT,
            description = "Access token; also HADRON_TOKEN. Nodes do not check it yet.")
    private @Nullable String token;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    @SuppressWarnings("UnusedVariable") // picocli reads the annotation
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version.")
    @SuppressWarnings("UnusedVariable") // picocli reads the annotation
    private boolean version;

    RootCommand(Env env) {
        this.env = env;
    }

    @Override
    public Env env() {
        return env;
    }

    @Override
    public GlobalOptions globalOptions() {
        return new GlobalOptions(format, url, token, context, namespace, timeout);
    }
}
