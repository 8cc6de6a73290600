package io.hadron.bench;

import io.hadron.bench.load.LoadDriver;
import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.load.Marker;
import io.hadron.bench.load.Stopwatch;
import io.hadron.bench.output.Json;
import io.hadron.bench.sustain.SustainedLoad;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The load process of {@code bench page}. */
@Command(
        name = "sustain",
        hidden = true,
        description =
                "Prepares a load, waits for an input line, and prints each fifth of the load as JSON.")
final class SustainCommand implements Callable<Integer> {
    enum Kind {
        PRODUCE,
        HANDLE,
        CONSUME,
        IDLE
    }

    @Mixin LoadOptions options = new LoadOptions();

    @Option(names = "--load", required = true, description = "produce, handle, consume or idle.")
    Kind kind = Kind.PRODUCE;

    @Option(names = "--seconds", required = true, description = "Length of the load.")
    int seconds;

    @Option(
            names = "--retention",
            converter = Amounts.Size.class,
            description = "With produce: size that each partition keeps.")
    int retention;

    @Option(names = "--connections", description = "With idle: number of connections.")
    int connections;

    @Override
    public Integer call() throws InterruptedException {
        LoadSpec spec = options.spec();
        Stopwatch.Marks marks = new OutputOptions.Lines(System.out);
        try (LoadDriver driver = options.driver(spec)) {
            SustainedLoad load =
                    new SustainedLoad(
                            spec,
                            driver,
                            Duration.ofSeconds(seconds),
                            marks::begin,
                            slice -> {
                                System.out.println(Json.line(slice));
                                // The parent reads its counters while the connections are still
                                // open.
                                marks.end();
                            });
            switch (kind) {
                case PRODUCE -> load.produce(retention);
                case HANDLE -> load.handle();
                case CONSUME -> load.consume();
                case IDLE -> load.idle(connections);
            }
        }
        System.out.println(Marker.DONE.line() + " 0");
        return 0;
    }
}
