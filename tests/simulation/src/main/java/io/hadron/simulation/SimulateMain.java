package io.hadron.simulation;

import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.FaultKind;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The command {@code ./hadron simulate}. Runs seeds and stops at the first bad one. Prints the
 * settings of that run and the command that replays it, and shrinks the run on request.
 */
public final class SimulateMain {

    private static final int OK = 0;
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final int MOST_NAMED_SEEDS = 10;
    private static final String USAGE_LINE =
            "usage: hadron simulate [--seeds N] [--from S] [--millis M] [--nodes N] [--clients N]"
                    + " [--transactions] [--outbox] [--pipelines] [--compaction] [--kafka] [--mirror] [--workflows] [--schedules] [--ledger] [--disasters] [--loops] [--heal] [--dormant] [--tier] [--torn] [--bulk]"
                    + " [--offsets dense|spaced] [--without KIND,KIND] [--bug NAME] [--threads N] [--all] [--history] [--shrink] | --table";

    private SimulateMain() {}

    public static void main(String[] args) {
        System.exit(run(args, System.out, System.err));
    }

    static int run(String[] args, PrintStream out, PrintStream err) {
        SimulateRequest request;
        try {
            request = SimulateRequest.parse(args);
        } catch (IllegalArgumentException e) {
            err.println("simulate: " + e.getMessage() + "; see hadron simulate --help");
            return USAGE;
        }
        if (request.help) {
            out.println(USAGE_LINE);
            out.println("bugs: " + names(PlantedBug.values()));
            out.println("kinds: " + names(FaultKind.values()));
            return OK;
        }
        if (request.table) {
            var page =
                    ResultTable.measure(
                            request.options,
                            request.seeds,
                            request.threads,
                            progress(request, err));
            out.print(page.text());
            return page.good() ? OK : FAILED;
        }
        return run(request, out, err);
    }

    private static Consumer<SeedBatch> progress(SimulateRequest request, PrintStream err) {
        return batch ->
                err.printf(
                        Locale.ROOT,
                        "%d of %d seeds played, %d bad%s%n",
                        batch.played(),
                        request.seeds,
                        batch.allBad().size(),
                        batch.allBad().stream()
                                .limit(MOST_NAMED_SEEDS)
                                .map(bad -> "; seed " + bad.options().seed())
                                .collect(Collectors.joining()));
    }

    private static int run(SimulateRequest request, PrintStream out, PrintStream err) {
        var batch =
                SeedBatch.run(
                        request.options,
                        request.seeds,
                        request.threads,
                        request.all,
                        progress(request, err));
        SimulationResult bad = batch.firstBad();
        if (request.history) {
            Simulation.run(request.options).history().forEach(out::println);
        }
        if (bad != null) {
            batch.allBad().forEach(result -> report(result, out));
            if (request.shrink) {
                out.println();
                out.println("shrinking ...");
                report(Shrinker.shrink(bad), out);
            }
            out.printf(
                    Locale.ROOT,
                    "%d of %d seeds played, %d bad%n",
                    batch.played(),
                    request.seeds,
                    batch.allBad().size());
            return FAILED;
        }
        out.printf(
                Locale.ROOT,
                "%d seeds from %d: good. %d events, %d processes, %d terms, %.1f s, %.0f seeds per minute%n",
                request.seeds,
                request.options.seed(),
                batch.events(),
                batch.lives(),
                batch.terms(),
                batch.seconds(),
                batch.perMinute());
        return OK;
    }

    private static void report(SimulationResult bad, PrintStream out) {
        out.println("seed " + bad.options().seed() + " breaks:");
        bad.problems().stream().limit(20).forEach(problem -> out.println("  " + problem));
        out.println("expands to: " + bad.mixture());
        out.println("replay: " + bad.options().commandLine());
    }

    private static String names(Enum<?>[] values) {
        return Arrays.stream(values).map(Enum::name).collect(Collectors.joining(" "));
    }
}
