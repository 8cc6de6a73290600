package io.hadron.bench.compare;

import io.hadron.launch.LocalPorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code hadron bench http}. */
@Command(
        name = "http",
        mixinStandardHelpOptions = true,
        description = {
            "Measures the HTTP API against the native protocol, and the cost of open consoles. Starts its own node.",
            "Exits with 0 if all conditions (bars) are met and no load was disturbed."
        })
public final class HttpCommand extends PartsCommand {
    enum Part {
        NDJSON,
        SINGLE,
        CONSOLES
    }

    @Option(
            names = "--only",
            split = ",",
            description = "Run only these parts: ndjson, single, consoles.")
    List<Part> only = new ArrayList<>();

    @Option(names = "--pairs", description = "Measured pairs of loads (${DEFAULT-VALUE}).")
    int pairs = 5;

    @Option(names = "--records", description = "Records of a load of NDJSON (${DEFAULT-VALUE}).")
    int records = 200_000;

    @Option(
            names = "--seconds",
            description = "Length of a load beside consoles (${DEFAULT-VALUE}).")
    int seconds = 6;

    @Override
    public Integer call() throws IOException {
        AccessSettings settings = new AccessSettings();
        settings.pairs = pairs;
        settings.warmPairs = 2;
        settings.records = records;
        settings.seconds = seconds;
        settings.check(spec.commandLine());
        return judge(
                null,
                (work, findings) -> {
                    try (WarmPages memory = WarmPages.in(work, false)) {
                        measure(
                                new AccessRun(
                                        settings, HadronLauncher.script(), work, memory, findings));
                    }
                });
    }

    private void measure(AccessRun run) throws IOException {
        HttpApi api = new HttpApi(LocalPorts.free());
        try (Broker node =
                run.start(
                        "node", true, Map.of("HADRON_ADMIN_PORT", Integer.toString(api.port())))) {
            for (Part part : only.isEmpty() ? List.of(Part.values()) : only) {
                switch (part) {
                    case NDJSON -> new HttpPublishing(run, node, api).lines();
                    case SINGLE -> new HttpPublishing(run, node, api).singleRecords();
                    case CONSOLES -> new OpenConsoles(run, node, api).measure();
                }
            }
        }
    }
}
