package io.hadron.harness.cluster;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A released version, built from the project's history on first use and cached outside the project.
 *
 * @param commit the released commit
 * @param level the newest feature level that it knows
 * @param refusal part of its message for data of a higher level
 */
public record ReleasedBuild(String commit, int level, String refusal) {
    /** The first released version. */
    public static final ReleasedBuild FIRST =
            new ReleasedBuild("219e1f6", 1, "this version knows 1");

    /** A version two feature levels before the security modes. */
    public static final ReleasedBuild LEVEL_6 =
            new ReleasedBuild("aa437a39", 6, "this build knows levels up to 6");

    /** The last version whose backups and links leave out open instances. */
    public static final ReleasedBuild LEVEL_13 =
            new ReleasedBuild("02465e58", 13, "this build knows levels up to 13");

    /** The last version without the journal. */
    public static final ReleasedBuild LEVEL_15 =
            new ReleasedBuild("585d5ef48", 15, "this build knows levels up to 15");

    /** The last version without dense offsets. */
    public static final ReleasedBuild LEVEL_16 =
            new ReleasedBuild("96f242e81", 16, "this build knows levels up to 16");

    /** Version 1.0.0, the last one without the tier. */
    public static final ReleasedBuild LEVEL_17 =
            new ReleasedBuild("b5e0684f4", 17, "this build knows levels up to 17");

    /** Version 1.1.0, the last one without loops. */
    public static final ReleasedBuild LEVEL_18 =
            new ReleasedBuild("bf118254", 18, "this build knows levels up to 18");

    /** The latest released version: 1.2.0. {@code .ci/run} names this commit too. */
    public static final ReleasedBuild LATEST =
            new ReleasedBuild("23713fc0f", 19, "this build knows levels up to 19");

    /** A version whose workflows have neither unknown outcomes nor origins. */
    public static final ReleasedBuild EARLY_LEVEL_12 =
            new ReleasedBuild("c056a5f1", 12, "this build knows levels up to 12");

    private static final int IMPOSSIBLE = 3;

    private record Answer(int code, String out, String err) {}

    /**
     * Returns the project's directory, from the launcher. Tests run in the directory of a module.
     */
    public static Path project() {
        return Path.of(System.getProperty("hadron.home", "../..")).toAbsolutePath().normalize();
    }

    /** Returns why the version cannot be built here; null = it can. */
    public @Nullable String missing() {
        if (!Files.isExecutable(script())) {
            return "needs the sources of the project, to build the released version " + commit;
        }
        Answer answer = ask("--check", commit);
        return answer.code() == IMPOSSIBLE ? answer.err() : null;
    }

    /** Returns all jars of the version. The first build takes one or two minutes. */
    public String classPath() throws IOException {
        Answer answer = ask(commit);
        if (answer.code() != 0) {
            throw new IOException(answer.err());
        }
        try (Stream<Path> jars = Files.list(Path.of(answer.out()))) {
            return jars.map(Path::toString)
                    .filter(name -> name.endsWith(".jar"))
                    .sorted()
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    private static Path script() {
        return project().resolve("tests/harness/released-build");
    }

    private static Answer ask(String... arguments) {
        List<String> words = new ArrayList<>(List.of(script().toString()));
        words.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        try {
            Path messages = Files.createTempFile("released-build", ".txt");
            try {
                Process process = builder.redirectError(messages.toFile()).start();
                process.getOutputStream().close();
                String out =
                        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                int code = process.waitFor();
                return new Answer(code, out.strip(), Files.readString(messages).strip());
            } finally {
                Files.delete(messages);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a released version is built", e);
        }
    }
}
