package io.hadron.bench.compare;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code hadron bench copies}. */
@Command(
        name = "copies",
        mixinStandardHelpOptions = true,
        description = {
            "Measures mirrors, promotion, backup and restore.",
            "Starts two nodes of its own. Exits with 0 if all conditions (bars) are met."
        })
public final class CopiesCommand extends PartsCommand {
    enum Part {
        NEAR,
        FAR,
        BACKUP,
        PARTITIONS
    }

    @Option(
            names = "--only",
            split = ",",
            description = "Run only these parts: near, far, backup, partitions.")
    List<Part> only = new ArrayList<>();

    @Option(names = "--mib", description = "MiB of records of 1 KiB to copy (${DEFAULT-VALUE}).")
    int mib = 1 << 10;

    @Option(
            names = "--work-dir",
            description =
                    "Directory for data, with room for five times --mib (default: a temporary directory).")
    @Nullable Path workDir;

    @Override
    public Integer call() throws IOException {
        if (mib < 1 || mib > 1 << 14) {
            throw new IllegalArgumentException("--mib must be 1 to 16384");
        }
        return judge(workDir, this::measure);
    }

    private void measure(Path work, Findings findings) throws IOException {
        for (Part part : only.isEmpty() ? List.of(Part.values()) : only) {
            measure(part, work, findings);
        }
    }

    private void measure(Part part, Path work, Findings findings) throws IOException {
        try (DelayedLine line = new DelayedLine();
                Broker from = start(work, "source", part == Part.FAR ? line.port() : 0);
                Broker to = start(work, "target", 0)) {
            line.leadTo(URI.create(from.url()).getPort());
            try (CopyRun run = new CopyRun(from, to, work, findings)) {
                switch (part) {
                    case NEAR -> run.near(mib);
                    case FAR -> run.far(mib, line);
                    case BACKUP -> run.backup(mib);
                    case PARTITIONS -> run.partitions();
                }
            }
        }
    }

    private static Broker start(Path work, String name, int advertisedPort) {
        Map<String, String> settings =
                Map.of("HADRON_LISTEN_ADVERTISED_PORT", Integer.toString(advertisedPort));
        return new HadronLauncher(HadronLauncher.script(), "", 1, settings)
                .start(Directories.fresh(work, name), true);
    }
}
