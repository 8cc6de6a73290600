package io.hadron.system.commands;

import io.hadron.cli.HadronCli;
import io.hadron.launch.Jvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the command line in a separate process, to test signals and pipes. */
final class CliProcess implements AutoCloseable {
    private final Process process;
    private final BufferedReader out;
    private final BufferedReader err;

    CliProcess(String url, String... arguments) throws IOException {
        this(List.of(), url, arguments);
    }

    /** Runs a shell script, in which {@code "$@"} is the command. */
    static CliProcess inScript(String script, String url, String... arguments) throws IOException {
        return new CliProcess(List.of("sh", "-c", script, "sh"), url, arguments);
    }

    private CliProcess(List<String> prefix, String url, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(Jvm.command(Jvm.frugalFlags(), HadronCli.class, arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("HADRON_URL", url);
        process = builder.start();
        out = process.inputReader(StandardCharsets.UTF_8);
        err =
                new BufferedReader(
                        new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8));
    }

    /** Returns the next line of standard output. */
    String line() throws IOException {
        return out.readLine();
    }

    /** Reads standard error up to a line that contains this text, and returns it. */
    String awaitMessage(String text) throws IOException {
        StringBuilder seen = new StringBuilder();
        for (String line = err.readLine(); line != null; line = err.readLine()) {
            if (line.contains(text)) {
                return line;
            }
            seen.append(line).append('\n');
        }
        throw new IllegalStateException("it never said " + text + " but:\n" + seen);
    }

    /**
     * Sends SIGTERM, which the JVM treats like Ctrl-C. SIGINT would be ignored if a shell runs the
     * tests in the background.
     */
    void interrupt() throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-TERM", Long.toString(process.pid())).start().waitFor();
    }

    /** Closes the pipe of standard output, like {@code head}. */
    void closeOutput() throws IOException {
        out.close();
    }

    int exitCode() throws InterruptedException {
        if (!process.waitFor(30, TimeUnit.SECONDS)) {
            throw new IllegalStateException("it does not end");
        }
        return process.exitValue();
    }

    /** Returns the rest of standard error. */
    String messages() throws IOException {
        return String.join("\n", err.lines().toList());
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
