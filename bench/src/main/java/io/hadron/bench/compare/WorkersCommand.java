package io.hadron.bench.compare;

import io.hadron.bench.load.BenchDocument;
import io.hadron.client.HadronClient;
import io.hadron.launch.LocalPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The command {@code hadron bench workers}. */
@Command(
        name = "workers",
        mixinStandardHelpOptions = true,
        description = {
            "Measures workers, and Kafka Connect beside them. Starts its own node and workers.",
            "Exits with 0 if all conditions (bars) are met."
        })
public final class WorkersCommand extends PartsCommand {
    enum Part {
        TURNS,
        LINES,
        WEBHOOK,
        RATE,
        TAKEOVER,
        PYTHON,
        TYPESCRIPT
    }

    @Option(
            names = "--only",
            split = ",",
            description =
                    "Run only these parts: turns, lines, webhook, rate, takeover, python, typescript.")
    List<Part> only = new ArrayList<>();

    @Option(names = "--rounds", description = "Measurements of each figure (${DEFAULT-VALUE}).")
    int rounds = 3;

    @Option(names = "--no-connect", description = "Leave out Kafka Connect, which Maven downloads.")
    boolean withoutConnect;

    private final Path home = Path.of(System.getProperty("hadron.home", "."));

    @Override
    public Integer call() throws IOException {
        if (rounds < 1 || rounds > 10) {
            throw new ParameterException(spec.commandLine(), "--rounds must be 1 to 10");
        }
        return judge(null, this::measure);
    }

    private void measure(Path work, Findings findings) throws IOException {
        Path script = HadronLauncher.script();
        HttpApi api = new HttpApi(LocalPorts.free());
        Map<String, String> variables = Map.of("HADRON_ADMIN_PORT", Integer.toString(api.port()));
        try (Broker node =
                        new HadronLauncher(script, "", 1, variables)
                                .start(Directories.fresh(work, "node"), true);
                HadronClient client = HadronClient.connect(node.url())) {
            for (Part part : only.isEmpty() ? List.of(Part.values()) : only) {
                String name = part.name().toLowerCase(Locale.ROOT);
                System.err.println("measuring " + name + " ...");
                client.admin().apply(BenchDocument.of("Namespace", name, ""));
                measure(
                        part,
                        api,
                        new WorkerRun(
                                script,
                                Directories.fresh(work, name),
                                node,
                                client,
                                rounds,
                                findings));
            }
        }
    }

    private void measure(Part part, HttpApi api, WorkerRun run) throws IOException {
        switch (part) {
            case TURNS -> new WorkerTurns(run).rates();
            case LINES -> lines(run);
            case WEBHOOK -> new WorkerCalls(run).unlimited();
            case RATE -> new WorkerCalls(run).limited();
            case TAKEOVER -> new WorkerTurns(run).changes();
            case PYTHON -> new ClientTasks(run, home, api).python();
            case TYPESCRIPT -> new ClientTasks(run, home, api).typeScript();
        }
    }

    private void lines(WorkerRun run) throws IOException {
        if (withoutConnect) {
            new WorkerLines(run).alone();
            return;
        }
        try (ConnectCluster connect =
                new ConnectCluster(home, Directories.fresh(run.dir(), "kafka"))) {
            new WorkerLines(run).against(connect);
        }
    }
}
