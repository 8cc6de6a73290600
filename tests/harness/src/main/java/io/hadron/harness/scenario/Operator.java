package io.hadron.harness.scenario;

import io.hadron.harness.cluster.Cluster;
import io.hadron.launch.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the command line against a cluster, and keeps its output in a folder. */
public record Operator(Cluster cluster, Path folder, Duration patience) {
    Operator(Cluster cluster, Path folder) {
        this(cluster, folder, Duration.ofMinutes(3));
    }

    /** Runs a command, and throws at another exit code. */
    public void hadron(int expected, String... words) throws IOException, InterruptedException {
        hadron(List.of(expected), words);
    }

    /** Runs a command, and returns which of the expected exit codes it had. */
    public int hadron(List<Integer> expected, String... words)
            throws IOException, InterruptedException {
        return run(expected, Files.createTempFile(folder, words[0], ".out"), words);
    }

    /** Runs a command that may also exit with 1, but only if it prints the excuse. */
    public int hadronOrFailWith(String excuse, List<Integer> expected, String... words)
            throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, words[0], ".out");
        int code = run(Stream.concat(expected.stream(), Stream.of(1)).toList(), output, words);
        if (code == 1 && !Files.readString(output).contains(excuse)) {
            throw new IOException("hadron " + words[0] + " fails: " + Files.readString(output));
        }
        return code;
    }

    /** Runs a command that must succeed, and returns all that it has printed. */
    String output(String... words) throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, words[0], ".out");
        run(List.of(0), output, words);
        return Files.readString(output);
    }

    private int run(List<Integer> expected, Path output, String... words)
            throws IOException, InterruptedException {
        var builder =
                new ProcessBuilder(
                        Jvm.command(
                                Jvm.frugalFlags("-Xmx256m"),
                                Jvm.ownClasses(),
                                "io.hadron.cli.HadronCli",
                                words));

        Map<String, String> variables = builder.environment();
        // The user's token and context belong to another cluster.
        variables.keySet().removeIf(variable -> variable.startsWith("HADRON_"));
        variables.put("XDG_CONFIG_HOME", folder.toString());
        variables.putAll(cluster.clientVariables());
        Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            if (!process.waitFor(patience) || !expected.contains(process.exitValue())) {
                throw new IOException(
                        "hadron %s does not exit with %s:%n%s"
                                .formatted(
                                        String.join(" ", words),
                                        expected,
                                        Files.readString(output)));
            }
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }
}
