package io.hadron.bench.waiting;

import io.hadron.bench.compare.HadronLauncher;
import io.hadron.bench.output.FormOption;
import io.hadron.launch.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The cost of waiting instances at a restart. */
@Command(
        name = "waiting",
        mixinStandardHelpOptions = true,
        description =
                "Fills a node with waiting instances, kills it, and measures the time until an approval completes one.")
public final class WaitingCommand implements Callable<Integer> {
    @Mixin private FormOption output = new FormOption();

    @Option(names = "--instances", description = "Waiting instances (${DEFAULT-VALUE}).")
    private int instances = 1_000_000;

    @Option(names = "--heap", description = "The node's heap in MiB (${DEFAULT-VALUE}).")
    private int heapMib = 256;

    @Option(
            names = "--dir",
            description =
                    "Directory for the node's data, which stays only after a failure (${DEFAULT-VALUE}).",
            defaultValue = "${sys:java.io.tmpdir}")
    private Path dir = Path.of("");

    @Override
    public Integer call() throws IOException {
        if (instances < 1 || instances > 1_000_000_000 || heapMib < 64) {
            throw new IllegalArgumentException(
                    "--instances must be between 1 and 1,000,000,000, and --heap at least 64");
        }
        Path own =
                Files.createTempDirectory(
                        Files.createDirectories(dir.toAbsolutePath()), "hadron-waiting");
        WaitingInstances.Result result =
                WaitingInstances.measure(HadronLauncher.script(), own, instances, heapMib);
        FileTrees.delete(own);
        output.printf(
                "%,d waiting instances in a heap of %d MiB: an approval completes one %.1f s after kill -9 (%.1f s with none); %,d were decoded%n",
                result.instances(),
                heapMib,
                result.seconds(),
                result.secondsWithNone(),
                result.decoded());
        output.json(result);
        return 0;
    }
}
