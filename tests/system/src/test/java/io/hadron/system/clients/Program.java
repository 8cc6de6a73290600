package io.hadron.system.clients;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static io.hadron.server.fixture.InProcessBroker.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** A process, and the lines of its output and its log. A line with a result begins with "= ". */
public final class Program implements AutoCloseable {
    private final Process process;
    private final Path output;

    Program(Path folder, Map<String, String> variables, List<String> command) {
        output = unchecked(() -> Files.createTempFile(folder, "output", ".txt"));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("HADRON_"));
        builder.environment().putAll(variables);
        process = unchecked(builder::start);
    }

    /** Returns the rest of each whole line with this beginning. */
    public List<String> lines(String prefix) {
        String text = toString();
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    /** Sends a command, and returns its result. */
    String ask(String... words) throws IOException {
        int before = lines("= ").size();
        process.outputWriter(UTF_8).append(String.join(" ", words)).append('\n').flush();
        await(() -> lines("= ").size() > before);
        return lines("= ").get(before);
    }

    void await(String... texts) {
        await(() -> Stream.of(texts).allMatch(toString()::contains));
    }

    /** Fails early if the program ends. */
    public void await(BooleanSupplier condition) {
        try {
            until(() -> {
                boolean alive = process.isAlive();
                boolean met = condition.getAsBoolean();
                assertThat(met || alive).as(() -> "it has ended: " + this).isTrue();
                return met;
            });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("it has printed: " + this, e);
        }
    }

    /** Sends SIGTERM. */
    public Program terminate() {
        process.toHandle().destroy();
        return this;
    }

    int awaitExit() {
        assertThat(unchecked(() -> process.waitFor(PATIENCE.multipliedBy(3))))
                .as(this::toString)
                .isTrue();
        return process.exitValue();
    }

    /** Ends the input, and waits for the exit code 0. */
    public void awaitSuccess() throws IOException {
        process.getOutputStream().close();
        assertThat(awaitExit()).as(this::toString).isZero();
    }

    /** {@code kill -9}. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public String toString() {
        return new String(unchecked(() -> Files.readAllBytes(output)), UTF_8);
    }
}
