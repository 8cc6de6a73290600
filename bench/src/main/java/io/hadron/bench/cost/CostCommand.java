package io.hadron.bench.cost;

import io.hadron.bench.compare.HadronLauncher;
import io.hadron.bench.output.FormOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code hadron bench cost}. */
@Command(
        name = "cost",
        mixinStandardHelpOptions = true,
        description = {
            "Counts syncs, system calls, wakes, copies, allocated bytes and instructions for a unit of work, each beside its floor.",
            "Starts its own nodes, and sums up their work. Needs Linux. All rows take about ten minutes."
        },
        footer = {
            "%nA floor is the least work for one unit alone when every replica syncs. A record, batch and bulk publish 1, 64 and 768 records in one request. A handled record is also consumed and acked. A stage is an event that passes a pipeline of one stage, a trigger is such an event with an id and a key, and a round is one repeat of a stage. Idle is one of 1,000 connections for a minute.",
            "%nSyncs, copies, and wakes outside syncs need gcc. System calls need tracefs and perf events, usually as root. Instructions need perf events and a hardware counter.",
            "%nEach row uses one partition, one shard and one event loop, and clients connect to the leader. TLS rows encrypt only the clients' connections. Nodes run only the JVM's first compiler, so allocations and CPU time are higher than on a long-running node.",
            "%nAfter 150 units of warm-up, units run at a fixed rate. The work at rest is subtracted, and the median second counts; for allocations, the lowest. Noise is the median deviation of these seconds, plus that at rest. Background work is left out: the compiler, the garbage collector, the cluster controller, scrubbing, retention checks, RocksDB's flushes and compactions, and kernel threads.",
            "%nThe short form measures six rows, and fails only if a count is too high in each of four attempts. It allocates more than a full run, since it has wider object headers and less warm-up. A busy machine can hide a regression. After an intended change, run --rewrite on an idle machine, and commit the baseline."
        })
public final class CostCommand implements Callable<Integer> {
    private static final String WORDS =
            "a unit (record, handled, transaction, stage, trigger, round, batch, bulk, idle), a path (native, kafka, http), plain or tls, or several of these as in batch-kafka-tls";
    private static final int MOST_SECONDS = 20;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "FILTER",
            description = "Only the rows that match a filter: " + WORDS + ".")
    List<String> only = new ArrayList<>();

    @Option(names = "--nodes", description = "1 or 3 (${DEFAULT-VALUE}).")
    int nodes = 3;

    @Option(
            names = "--seconds",
            description =
                    "Measured seconds of a row, 3 to " + MOST_SECONDS + " (${DEFAULT-VALUE}).")
    int seconds = 7;

    @Option(
            names = "--dir",
            description = "Directory for the nodes' temporary data; by default the system's.")
    @Nullable Path dir;

    @Option(
            names = "--check",
            description =
                    "Run the short form. Exit with 1 if syncs or allocated bytes are a fifth above bench/cost-baseline.json.")
    boolean check;

    @Option(
            names = "--rewrite",
            description = "Measure the rows of the short form, and write that baseline anew.")
    boolean rewrite;

    @Mixin FormOption output = new FormOption();
    @Spec CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path parent = dir == null ? Path.of(System.getProperty("java.io.tmpdir")) : dir;
        require(nodes == 1 || nodes == 3, "--nodes must be 1 or 3");
        require(seconds >= 3 && seconds <= MOST_SECONDS, "--seconds must be 3 to " + MOST_SECONDS);
        require(
                Files.isDirectory(parent) && Files.isWritable(parent),
                "--dir must be a writable directory, and " + parent + " is not");
        require(!(check && rewrite), "give either --check or --rewrite");
        for (String option : List.of("--only", "--nodes", "--seconds")) {
            require(
                    !((check || rewrite) && given(option)),
                    "the short form is fixed: leave out " + option);
        }
        List<Case> cases = cases();
        Path root = HadronLauncher.script().toAbsolutePath().resolveSibling("");
        ShortForm shortForm = new ShortForm(root, parent, output.text());
        System.err.println("Starting the nodes. Each count is the sum over all of them.");
        CostReport report;
        if (check) {
            report = shortForm.checked();
        } else if (rewrite) {
            report = shortForm.rewrite();
        } else {
            report =
                    CostReport.measure(
                            new Plan(root, parent, nodes, seconds, false), cases, output.text());
        }
        output.json(report);
        if (report.problems().isEmpty()) {
            return 0;
        }
        report.problems().forEach(System.err::println);
        System.err.println(
                "If the change is intended, run ./hadron bench cost --rewrite on a quiet machine.");
        return 1;
    }

    private List<Case> cases() {
        if (!given("--only")) {
            return Case.all();
        }
        require(!only.isEmpty(), "--only needs " + WORDS);
        try {
            return Case.matching(only);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(), e.getMessage() + ": --only needs " + WORDS, e);
        }
    }

    private boolean given(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }
}
