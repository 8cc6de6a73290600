package io.hadron.kafkaclients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The process of a client. Its two outputs go to files. */
final class Program {
    private static final int LAST_WORDS = 3_000;

    private final Path out;
    private final Path err;
    private final Process process;
    private boolean mayEnd;

    /** Starts a command, whose outputs are named after {@code files}. */
    Program(Path files, List<String> command) throws IOException {
        out = Path.of(files + ".out");
        err = Path.of(files + ".err");
        process =
                new ProcessBuilder(command)
                        .directory(files.getParent().toFile())
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start();
    }

    void write(String line) throws IOException {
        process.outputWriter(UTF_8).append(line).append('\n').flush();
    }

    /** Returns the complete lines of the output that have a prefix, without the prefix. */
    List<String> lines(String prefix) throws IOException {
        String text = read(out);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    /** Closes the input, waits for the exit code 0, and returns the output. */
    String finish() throws IOException, InterruptedException {
        process.getOutputStream().close();
        awaitEnd();
        assertThat(process.exitValue()).as("exit code; %s", lastWords()).isZero();
        return read(out);
    }

    /** Sends SIGTERM, and waits for the end. */
    void stop() throws IOException, InterruptedException {
        process.destroy();
        awaitEnd();
    }

    private void awaitEnd() throws IOException, InterruptedException {
        mayEnd = true;
        assertThat(process.waitFor(Scene.PATIENCE)).as("has ended; %s", lastWords()).isTrue();
    }

    /** Fails if the process has ended by itself. */
    void checkRuns() throws IOException {
        if (!mayEnd && !process.isAlive()) {
            throw new AssertionError("early exit with " + process.exitValue() + "; " + lastWords());
        }
    }

    private String lastWords() throws IOException {
        String text = read(out) + read(err);
        return "see " + err + "\n" + text.substring(Math.max(0, text.length() - LAST_WORDS));
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8);
    }

    /** Sends SIGKILL to the process and its children. */
    void kill() {
        mayEnd = true;
        if (process.isAlive()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
