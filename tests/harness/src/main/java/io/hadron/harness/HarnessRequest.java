package io.hadron.harness;

import io.hadron.harness.scenario.Catalog;
import io.hadron.harness.scenario.Report;
import io.hadron.harness.scenario.Scenario;
import io.hadron.harness.soak.SoakOptions;
import io.hadron.simulation.Arguments;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code ./hadron harness}. A later option overrides an earlier one. */
final class HarnessRequest {
    private static final int SHORT_ROUNDS = 2;
    private static final int MAX_NODES = 9;

    List<Scenario> scenarios = List.of();
    int rounds;
    int nodes = 3;
    long seed = System.nanoTime() & 0xFFFFFF;
    final Map<String, String> settings = new TreeMap<>();

    @Option(names = "--image")
    String image = "";

    @Nullable Path work;
    @Nullable Duration soak;

    @Option(names = "--soak-report")
    @Nullable Path soakReport;

    @Nullable Report report =
            Report.in(Path.of(System.getProperty("hadron.home", "."), "target/harness"));

    @Option(names = "--brief")
    boolean brief;

    @Option(names = "--secure")
    boolean secure;

    @Option(names = "--released")
    boolean released;

    @Option(names = "--list")
    boolean list;

    @Option(names = "--help")
    boolean help;

    static HarnessRequest parse(String[] words) {
        var request =
                Arguments.parse(new HarnessRequest(), words, "unknown option or missing value");
        boolean soaks = request.soak != null || request.soakReport != null;
        if (soaks && request.shapesScenarios()) {
            throw new IllegalArgumentException(
                    "a soak takes only --seed, --set, --work, --out and --no-report");
        }
        if (request.soak != null && request.soakReport != null) {
            throw new IllegalArgumentException("choose either --soak or --soak-report");
        }
        if (!soaks && request.scenarios.isEmpty() && !request.list && !request.help) {
            throw new IllegalArgumentException(
                    "choose scenarios: --scenario F06, --short or --all");
        }
        if (request.secure && !request.image.isEmpty()) {
            throw new IllegalArgumentException(
                    "--secure needs nodes in processes: leave out --image");
        }
        if (request.released && (soaks || !request.image.isEmpty())) {
            throw new IllegalArgumentException(
                    "--released plays scenarios in processes: leave out --image and --soak");
        }
        return request;
    }

    private boolean shapesScenarios() {
        return !scenarios.isEmpty() || rounds > 0 || nodes != 3 || brief || !image.isEmpty();
    }

    @Option(names = "--soak")
    void setSoak(String value) {
        soak = SoakOptions.parseLength(value);
    }

    @Option(names = "--all")
    void setAll(boolean given) {
        scenarios = Catalog.all();
    }

    @Option(names = "--short")
    void setShort(boolean given) {
        scenarios = Catalog.SHORT.stream().map(Catalog::of).toList();
        rounds = SHORT_ROUNDS;
        brief = true;
        report = null;
    }

    @Option(names = "--scenario")
    void setScenario(String value) {
        scenarios = Stream.of(value.split(",", -1)).map(Catalog::of).toList();
    }

    @Option(names = "--rounds")
    void setRounds(String value) {
        rounds = (int) Arguments.number("--rounds", value, 1, 1_000_000);
    }

    @Option(names = "--nodes")
    void setNodes(String value) {
        nodes = (int) Arguments.number("--nodes", value, 1, MAX_NODES);
    }

    @Option(names = "--seed")
    void setSeed(String value) {
        seed = Arguments.number("--seed", value, 0, Long.MAX_VALUE);
    }

    @Option(names = "--set")
    void addSetting(String value) {
        String[] parts = value.split("=", 2);
        if (parts.length < 2) {
            throw new IllegalArgumentException("--set takes VARIABLE=VALUE");
        }
        settings.put(parts[0], parts[1]);
    }

    @Option(names = "--work")
    void setWork(Path value) {
        work = value.toAbsolutePath();
    }

    @Option(names = "--out")
    void setOut(String value) {
        report = Report.in(Path.of(value).toAbsolutePath());
    }

    @Option(names = "--no-report")
    void setNoReport(boolean given) {
        report = null;
    }
}
