package io.hadron.harness.cluster;

import io.hadron.harness.released.ReleasedProgram;
import io.hadron.launch.Jvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * An application in its own process. It can be compiled with one version of the client and run with
 * another.
 */
public final class ClientProgram implements AutoCloseable {
    private static final String MAIN = ReleasedProgram.class.getName();
    private static final int END_MINUTES = 5;

    private final String name;
    private final Path output;
    private final Process process;

    private ClientProgram(String name, Path output, Process process) {
        this.name = name;
        this.output = output;
        this.process = process;
    }

    /**
     * Compiles the program.
     *
     * @param classPath contains the client to compile with
     * @return the directory of the classes
     */
    public static Path compile(String classPath, Path folder) throws IOException {
        Path source =
                ReleasedBuild.project()
                        .resolve("tests/harness/src/main/java")
                        .resolve(MAIN.replace('.', '/') + ".java");
        Files.createDirectories(folder);
        int code =
                Objects.requireNonNull(ToolProvider.getSystemJavaCompiler(), "needs a JDK")
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                classPath,
                                "-d",
                                folder.toString(),
                                source.toString());
        if (code != 0) {
            throw new IOException("the program does not compile with " + classPath);
        }
        return folder;
    }

    /**
     * Starts the program.
     *
     * @param classes directory of the program's classes
     * @param client class path of the client to run with; empty = the current version
     * @param contact without TLS, which the program does not know
     */
    public static ClientProgram start(
            String name, Path classes, String client, Contact contact, Path work)
            throws IOException {
        Path output = work.resolve(name + ".out");
        String jars = client.isEmpty() ? System.getProperty("java.class.path") : client;
        ProcessBuilder builder =
                new ProcessBuilder(
                        Jvm.command(
                                Jvm.frugalFlags("-Xmx128m"),
                                Jvm.classes(classes + File.pathSeparator + jars),
                                MAIN,
                                contact.url(),
                                name));
        builder.environment().compute(ReleasedProgram.TOKEN, (_, _) -> contact.token());
        return new ClientProgram(
                name,
                output,
                builder.redirectErrorStream(true).redirectOutput(output.toFile()).start());
    }

    /**
     * Waits until the program has connected and works. Only afterwards must it survive the loss of
     * nodes.
     */
    public void awaitBegun() throws IOException, InterruptedException {
        while (!Files.readString(output).contains(ReleasedProgram.BEGUN)) {
            if (process.waitFor(20, TimeUnit.MILLISECONDS)) {
                throw new IOException(name + " ended:\n" + Files.readString(output));
            }
        }
    }

    /** Ends the program. Returns its failures; null = none. */
    public @Nullable String finish() throws IOException, InterruptedException {
        process.getOutputStream().close();
        boolean ended = process.waitFor(END_MINUTES, TimeUnit.MINUTES);
        String said = Files.readString(output).strip();
        if (!ended) {
            return name + " did not end:\n" + said;
        }
        return process.exitValue() == 0 ? null : name + ":\n" + said;
    }

    /** Returns the last line that the program printed. */
    public String summary() throws IOException {
        List<String> lines = Files.readAllLines(output);
        return name + ": " + (lines.isEmpty() ? "" : lines.getLast());
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
