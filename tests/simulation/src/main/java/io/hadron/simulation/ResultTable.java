package io.hadron.simulation;

import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.CrashPoint;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Creates the page of simulator results: the verdict over many seeds, and the first seed that finds
 * each planted bug.
 */
final class ResultTable {

    /** Every planted bug must be found within this many seeds. */
    static final long SEEDS_PER_BUG = 3_000;

    private ResultTable() {}

    /** The options that are best for finding a planted bug. */
    static SimulationOptions options(PlantedBug bug) {
        var options = SimulationOptions.seed(1).withBug(bug);
        return switch (bug) {
            // Shows only when a replica set changes, and most often with spare nodes.
            case R4_RECOVERS_FROM_NEW_SET -> options.withNodes(5);
            // A single producer appends nothing while it waits for an answer.
            case SILENT_TERM_START -> options.withClients(1);
            // On a single node both logs are written together, which hides the bug.
            case REPORT_DEAD_LETTERS_EARLY -> options;
            // One node is enough for these, and its runs are shorter.
            case BACK_OFF_FORGOTTEN,
                    PARKED_COUNT_AS_RUNNING,
                    THINNING_MOVES_OFFSET,
                    TOMBSTONE_TIME_IGNORED,
                    THINNED_IS_GAP ->
                    options.withNodes(1);
            // A leader must lose a record that it has written.
            case OUTPUT_BEFORE_COMMIT -> options.withNodes(3);
            // Two clocks must outvote the third.
            case OWN_CLOCK_DECIDES -> options.withNodes(3);
            // A replica must be away.
            case TOMBSTONES_BY_TIMER -> options.withNodes(3);
            default -> bug.needsCluster() ? options : options.withNodes(1);
        };
    }

    /** Whether the run broke one of the promises that this bug is expected to break. */
    static boolean isSeenIn(PlantedBug bug, SimulationResult result) {
        return result.broken().stream().anyMatch(bug::breaks);
    }

    /** The first seed that finds the bug, or -1. */
    static long firstSeed(PlantedBug bug) {
        for (long seed = 1; seed <= SEEDS_PER_BUG; seed++) {
            if (isSeenIn(bug, Simulation.run(options(bug).withSeed(seed)))) {
                return seed;
            }
        }
        return -1;
    }

    /**
     * The finished page.
     *
     * @param good whether every promise held and every planted bug was found
     */
    record Result(String text, boolean good) {}

    static Result measure(
            SimulationOptions first, long seeds, int threads, Consumer<SeedBatch> progress) {
        var batch = SeedBatch.run(first, seeds, threads, false, progress);
        var page = new StringBuilder("# Simulator results\n\n");
        page.append("Made by `./hadron simulate --table --seeds ").append(seeds).append("`.\n\n");
        page.append(figures(batch, first.seed(), seeds, threads));
        page.append("\n| planted bug | found by seed |\n|---|---|\n");
        boolean good = batch.firstBad() == null;
        for (PlantedBug bug : PlantedBug.values()) {
            if (bug != PlantedBug.NONE) {
                long seed = firstSeed(bug);
                good &= seed > 0;
                row(page, "`" + bug + "`", seed < 0 ? "not found" : Long.toString(seed));
            }
        }
        return new Result(page.toString(), good);
    }

    /** The table for the seeds without a planted bug. */
    static String figures(SeedBatch batch, long from, long seeds, int threads) {
        var page = new StringBuilder("| what | result |\n|---|---|\n");
        SimulationResult bad = batch.firstBad();
        row(page, "seeds", from + " to " + (from + seeds - 1));
        row(page, "seeds played", Long.toString(batch.played()));
        row(
                page,
                "verdict",
                bad == null
                        ? "every promise held"
                        : "seed " + bad.options().seed() + " breaks " + bad.problems().getFirst());
        row(page, "events", Long.toString(batch.events()));
        row(page, "processes started", Long.toString(batch.lives()));
        row(page, "nodes that joined, that left for good", batch.joined() + ", " + batch.left());
        row(page, "terms", Long.toString(batch.terms()));
        row(
                page,
                "points at which processes died",
                batch.crashed().size() + " of " + CrashPoint.values().length);
        row(
                page,
                "seeds per minute, " + threads + " threads",
                String.format(Locale.ROOT, "%.0f", batch.perMinute()));
        return page.toString();
    }

    private static void row(StringBuilder page, String name, String value) {
        page.append("| ").append(name).append(" | ").append(value).append(" |\n");
    }
}
