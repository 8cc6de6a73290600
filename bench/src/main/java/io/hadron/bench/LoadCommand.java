package io.hadron.bench;

import io.hadron.bench.load.ConsumeLoad;
import io.hadron.bench.load.EndToEndLoad;
import io.hadron.bench.load.IdleConnections;
import io.hadron.bench.load.LoadDriver;
import io.hadron.bench.load.LoadResult;
import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.load.ProduceLoad;
import io.hadron.bench.load.Stopwatch;
import io.hadron.bench.load.TransactLoad;
import io.hadron.bench.output.Json;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Base class of the load commands: builds the specification, runs the load and prints the result.
 */
abstract sealed class LoadCommand implements Callable<Integer> {
    private static final int OK = 0;
    private static final int FAILED = 1;

    @Mixin LoadOptions load = new LoadOptions();
    @Spec CommandSpec self = CommandSpec.create();
    @Mixin OutputOptions output = new OutputOptions();

    abstract LoadResult run(LoadSpec spec, LoadDriver driver, Stopwatch watch)
            throws InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
        LoadSpec spec;
        try {
            spec = load.spec();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(self.commandLine(), String.valueOf(e.getMessage()), e);
        }
        LoadResult result;
        try (LoadDriver driver = load.driver(spec)) {
            result = run(spec, driver, output.stopwatch(System.out));
        }
        System.out.println(
                switch (output.form) {
                    case JSON -> Json.line(result);
                    case TABLE -> ResultTable.of(result);
                });
        return result.sound() ? OK : FAILED;
    }

    /** Deletes the consumer group, unless the user has named it. */
    final void dropOwnGroup(LoadSpec spec, LoadDriver driver) {
        if (load.ownGroup()) {
            driver.dropGroup(spec.consumption().group());
        }
    }

    /** Measures producers. */
    @Command(
            name = "produce",
            mixinStandardHelpOptions = true,
            description = "Publishes records and measures rate and ack latency.")
    static final class Produce extends LoadCommand {
        @Option(
                names = "--verify",
                description =
                        "Read all records back and check that each exists exactly once. The stream"
                                + " must be empty before.")
        boolean verify;

        @Option(
                names = "--idle-connections",
                description = "Number of connections that stay open without work meanwhile.")
        int idleConnections;

        @Override
        LoadResult run(LoadSpec spec, LoadDriver driver, Stopwatch watch) {
            ProduceLoad produce = new ProduceLoad(spec, driver, verify);
            if (idleConnections <= 0) {
                return produce.run(watch);
            }
            try (IdleConnections idle =
                    IdleConnections.open(driver.idleClient(), idleConnections)) {
                LoadResult result = produce.run(watch);
                idle.check();
                return result;
            }
        }
    }

    /** Measures consumers. */
    @Command(
            name = "consume",
            mixinStandardHelpOptions = true,
            description =
                    "Consumes the records of bench produce with a new group and measures the rate.")
    static final class Consume extends LoadCommand {
        @Override
        LoadResult run(LoadSpec spec, LoadDriver driver, Stopwatch watch) {
            LoadResult result = new ConsumeLoad(spec, driver).run(watch);
            dropOwnGroup(spec, driver);
            return result;
        }
    }

    /** Measures the latency from producer to consumer. */
    @Command(
            name = "e2e",
            mixinStandardHelpOptions = true,
            description =
                    "Publishes and consumes at the same time. Measures the latency from the"
                            + " scheduled sending time until receipt.")
    static final class EndToEnd extends LoadCommand {
        @Override
        LoadResult run(LoadSpec spec, LoadDriver driver, Stopwatch watch)
                throws InterruptedException {
            LoadResult result = new EndToEndLoad(spec, driver).run(watch);
            dropOwnGroup(spec, driver);
            return result;
        }
    }

    @Command(
            name = "transact",
            mixinStandardHelpOptions = true,
            description = "Runs clients with one transaction at a time; measures rate and latency.")
    static final class Transact extends LoadCommand {
        @Option(
                names = "--unit",
                defaultValue = "move",
                description =
                        "move = consume one, publish one, commit; commit = publish and commit;"
                                + " plain = publish without a transaction (${DEFAULT-VALUE}).")
        TransactLoad.Unit unit = TransactLoad.Unit.MOVE;

        @Option(
                names = "--clients",
                defaultValue = "1",
                description = "Clients, each with its own connections (${DEFAULT-VALUE}).")
        int clients;

        @Option(
                names = "--each",
                defaultValue = "1",
                description = "Records in a unit of commit or plain (${DEFAULT-VALUE}).")
        int each;

        @Override
        LoadResult run(LoadSpec spec, LoadDriver driver, Stopwatch watch)
                throws InterruptedException {
            if (clients < 1
                    || clients > 1_000
                    || each < 1
                    || (unit == TransactLoad.Unit.MOVE && each > 1)) {
                throw new ParameterException(
                        self.commandLine(),
                        "--clients must be 1 to 1000, and --each at least 1; a move has one record");
            }
            return new TransactLoad(spec, driver, unit, clients, each).run(watch);
        }
    }
}
