package io.hadron.launch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The command {@code hadron server ...} with its environment. Not thread-safe. */
public final class NodeCommand {
    private static final String MAIN = "io.hadron.server.ServerMain";

    private final ProcessBuilder builder;
    private Consumer<String> listener = _ -> {};

    private NodeCommand(List<String> words) {
        builder = new ProcessBuilder(new ArrayList<>(words)).redirectErrorStream(true);
    }

    /**
     * Runs the server directly in a JVM.
     *
     * @param classes from {@link Jvm#ownClasses} or {@link Jvm#classes}
     */
    public static NodeCommand java(List<String> flags, List<String> classes) {
        return new NodeCommand(Jvm.command(flags, classes, MAIN));
    }

    /**
     * Runs the server through the script {@code hadron}, with the flags and caches that users get.
     */
    public static NodeCommand launcher(Path script) {
        return new NodeCommand(List.of(script.toString(), "server")).set("HADRON_NO_BUILD", "1");
    }

    /** Appends words to {@code hadron server}. */
    public NodeCommand arguments(String... words) {
        builder.command().addAll(List.of(words));
        return this;
    }

    /** Appends the subcommand {@code dev}. With port 0 the node picks a free port. */
    public NodeCommand dev(Path data, int port, int httpPort) {
        return arguments("dev", "--data", data.toString())
                .arguments("--port", Integer.toString(port))
                .arguments("--http-port", Integer.toString(httpPort));
    }

    /**
     * Prepends a command such as {@code prlimit}. It must become the node, so that signals reach
     * the node.
     */
    public NodeCommand under(List<String> wrapper) {
        builder.command().addAll(0, wrapper);
        return this;
    }

    /**
     * Removes the {@code HADRON_*} variables so far, except these: the user's shell must not
     * configure the node.
     */
    public NodeCommand clearSettings(String... kept) {
        builder.environment()
                .keySet()
                .removeIf(name -> name.startsWith("HADRON_") && !List.of(kept).contains(name));
        return this;
    }

    public NodeCommand set(String variable, String value) {
        return set(Map.of(variable, value));
    }

    public NodeCommand set(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    /**
     * Separates standard error from standard output. With {@code PIPE}, the lines of both are read.
     */
    public NodeCommand errors(ProcessBuilder.Redirect target) {
        builder.redirectErrorStream(false).redirectError(target);
        return this;
    }

    /** Passes each line of output to a listener, on the thread that reads it. */
    public NodeCommand onLine(Consumer<String> listener) {
        this.listener = listener;
        return this;
    }

    /**
     * Starts the process and returns at once.
     *
     * @param name of the node, for messages and threads
     */
    public NodeProcess start(String name) throws IOException {
        return NodeProcess.start(name, builder, listener);
    }
}
