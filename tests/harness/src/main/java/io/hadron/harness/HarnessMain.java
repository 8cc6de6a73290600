package io.hadron.harness;

import io.hadron.harness.scenario.Catalog;
import io.hadron.harness.scenario.Lengths;
import io.hadron.harness.scenario.Player;
import io.hadron.harness.scenario.Result;
import io.hadron.harness.scenario.Scenario;
import io.hadron.harness.scenario.TrialOptions;
import io.hadron.harness.soak.Soak;
import io.hadron.harness.soak.SoakOptions;
import io.hadron.harness.soak.result.SoakReport;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The command {@code ./hadron harness}: runs test scenarios on real nodes and writes their results.
 */
public final class HarnessMain {
    private static final int OK = 0;
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final int LOOKS_AT_EXIT = 20;
    private static final String USAGE_TEXT =
            """
            usage: hadron harness --all | --short | --scenario F01[,F06...] | --list
                     [--rounds N] [--nodes N] [--seed S] [--brief] [--secure] [--released] [--set VARIABLE=VALUE] [--image NAME] [--work DIR] [--out DIR | --no-report]
                   hadron harness --soak TIME [--seed S] [--set VARIABLE=VALUE] [--work DIR] [--out DIR | --no-report]
                   hadron harness --soak-report DIR
              --all        all scenarios, with the full number of rounds
              --short      a few scenarios in about three minutes, without result pages
              --list       list all scenarios, and why some cannot run on this machine
              --soak TIME  all loads at once under random faults and an upgrade, for a time such as 10m or 2h
              --soak-report DIR
                           judge the stored soak.tsv of a directory again, and write its page and chart
              --brief      shorter pauses
              --secure     nodes require TLS and tokens
              --released   nodes run the latest released version, to see that a scenario finds its fault
              --set        an environment variable of every node; may be repeated
              --image NAME run nodes in containers of this image instead of processes
              --out DIR    directory for the result pages and their table (default: target/harness)\
            """;

    private HarnessMain() {}

    public static void main(String[] args) throws IOException {
        // A signal to this process alone would leave its nodes running.
        Runtime.getRuntime().addShutdownHook(new Thread(HarnessMain::killDescendants));
        System.exit(run(args, System.out, System.err));
    }

    static int run(String[] args, PrintStream out, PrintStream err) throws IOException {
        HarnessRequest request;
        try {
            request = HarnessRequest.parse(args);
        } catch (IllegalArgumentException e) {
            err.println("harness: " + e.getMessage() + "; see hadron harness --help");
            return USAGE;
        }
        if (request.help) {
            out.println(USAGE_TEXT);
            return OK;
        }
        if (request.list) {
            Catalog.all().forEach(scenario -> out.println(line(scenario)));
            out.println("all scenarios take " + Lengths.total(Catalog.all()));
            return OK;
        }
        if (request.soakReport != null) {
            return reportSoak(request.soakReport, out, err);
        }
        return request.soak == null ? play(request, out) : soak(request, request.soak, out, err);
    }

    private static int soak(
            HarnessRequest request, Duration length, PrintStream out, PrintStream err) {
        String obstacle = Soak.obstacle();
        if (obstacle != null) {
            err.println("harness: the soak " + obstacle);
            return FAILED;
        }
        try {
            Path work =
                    request.work == null
                            ? Files.createTempDirectory("hadron-soak")
                            : Files.createTempDirectory(
                                    Files.createDirectories(request.work), "soak");
            Path results = request.report == null ? work : request.report.folder();
            var options = new SoakOptions(length, request.seed, request.settings, work, results);
            return Soak.run(options, out) ? OK : FAILED;
        } catch (IOException e) {
            err.println("harness: the soak cannot write its files: " + e);
            return FAILED;
        }
    }

    private static int reportSoak(Path folder, PrintStream out, PrintStream err) {
        try {
            return SoakReport.write(folder, out) ? OK : FAILED;
        } catch (IOException e) {
            err.println("harness: " + e.getMessage());
            return USAGE;
        }
    }

    /** Looks several times, because other threads may still start processes. */
    private static void killDescendants() {
        for (int look = 0; look < LOOKS_AT_EXIT; look++) {
            List<ProcessHandle> left = ProcessHandle.current().descendants().toList();
            if (left.isEmpty()) {
                return;
            }
            left.forEach(ProcessHandle::destroyForcibly);
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        }
    }

    private static int play(HarnessRequest request, PrintStream out) throws IOException {
        Path work =
                request.work == null ? Files.createTempDirectory("hadron-harness") : request.work;
        out.println("seed " + request.seed + ", work directory " + work);
        var player = new Player(work, out);
        int bad = 0;
        int slow = 0;
        int played = 0;
        for (Scenario scenario : request.scenarios) {
            int rounds = request.rounds > 0 ? request.rounds : scenario.rounds();
            Result result =
                    player.play(
                            scenario,
                            new TrialOptions(
                                    rounds,
                                    request.nodes,
                                    request.brief,
                                    request.seed,
                                    request.image,
                                    request.settings,
                                    request.secure,
                                    request.released));
            if (result.verdict() != Result.Verdict.SKIPPED) {
                played++;
            }
            if (result.verdict() == Result.Verdict.BAD) {
                bad++;
            } else if (result.verdict() == Result.Verdict.SLOW) {
                slow++;
            }
            if (request.report != null) {
                request.report.write(scenario, result);
            }
        }
        out.printf(
                "%d scenarios played, %d bad, %d not played, %d with a missed pause%n",
                played, bad, request.scenarios.size() - played, slow);
        return bad + slow == 0 ? OK : FAILED;
    }

    private static String line(Scenario scenario) {
        String obstacle = scenario.obstacle();
        return "%s  %s [%s]%s"
                .formatted(
                        scenario.id(),
                        scenario.what(),
                        scenario.checks(),
                        obstacle == null ? "" : "\n     cannot run here: " + obstacle);
    }
}
