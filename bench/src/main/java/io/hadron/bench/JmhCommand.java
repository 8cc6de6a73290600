package io.hadron.bench;

import io.hadron.bench.jmh.Microbenchmarks;
import io.hadron.bench.output.FormOption;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs microbenchmarks. */
@Command(
        name = "jmh",
        mixinStandardHelpOptions = true,
        description = "Runs microbenchmarks: Codec, Store, Consumer, Rights.")
final class JmhCommand implements Callable<Integer> {
    private static final List<String> ALL = List.of("io.hadron.bench.jmh");

    @Parameters(
            arity = "0..*",
            paramLabel = "PATTERN",
            description = "Regular expressions for benchmark names (default: all).")
    List<String> patterns = new ArrayList<>();

    @Option(names = "--json", description = "Write the results to this file.")
    @Nullable String json;

    @Option(
            names = "--quick",
            description = "Run one short iteration of each benchmark, only to check that it works.")
    boolean quick;

    @Mixin private FormOption output = new FormOption();

    @Override
    public Integer call() throws IOException {
        List<String> chosen = patterns.isEmpty() ? ALL : patterns;
        if (!output.isJson()) {
            return Microbenchmarks.run(chosen, json, quick) ? 0 : 1;
        }
        // JMH writes its progress to standard output, and JSON only to a file.
        Path file = json == null ? Files.createTempFile("hadron-jmh", ".json") : Path.of(json);
        PrintStream out = System.out;
        System.setOut(System.err);
        try {
            boolean ran = Microbenchmarks.run(chosen, file.toString(), quick);
            out.print(Files.readString(file));
            out.flush();
            return ran ? 0 : 1;
        } finally {
            System.setOut(out);
            if (json == null) {
                Files.deleteIfExists(file);
            }
        }
    }
}
