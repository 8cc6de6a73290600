package io.hadron.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The tests that every mode of the simulator has. {@code -Dhadron.simulation.seeds=N} and {@code
 * -Dhadron.simulation.from=S} choose another range of seeds. The pinned seeds alone must reach all
 * goals, so the check of the coverage does not depend on that range. They play on spaced streams,
 * while each seed of the range draws its kind of offsets.
 *
 * <p>The ranges are short, because each build plays the same seeds. The campaigns play new ones.
 */
abstract class SimulatedMode {
    private static final String SEARCH = "hadron.simulation.search";
    private static final int SEARCHED_SEEDS = 500;

    private final String name;
    private final SimulationOptions options;
    private final int quickSeeds;
    private final int wholeSeeds;

    SimulatedMode(String name, SimulationOptions options, int quickSeeds, int wholeSeeds) {
        this.name = name;
        this.options = options;
        this.quickSeeds = quickSeeds;
        this.wholeSeeds = wholeSeeds;
    }

    abstract List<Goals> goals();

    /** Returns seeds that together reach all goals, the shortest run first. */
    abstract List<Integer> pinned();

    /** Returns how many seeds are played twice. */
    int replays() {
        return 1;
    }

    /** Checks the sums over the range of seeds. */
    void checkTotals(SeedBatch batch) {}

    @Test
    void everySeedHoldsEveryPromiseAndThePinnedOnesReachEveryGoal() {
        long from = Long.getLong("hadron.simulation.from", 1);
        SeedBatch batch = playRange(from, Long.getLong("hadron.simulation.seeds", quickSeeds));

        Set<String> reached = new TreeSet<>();
        for (int seed : pinned()) {
            reached.addAll(Goals.reachedBy(play(options.withSeed(seed))));
        }
        List<String> scores = goals().stream().map(kind -> kind.score(reached)).toList();
        System.out.printf(
                "Simulated %s: %s from %s and %s reached %s%n",
                name,
                count(batch.played(), "seed"),
                from,
                count(pinned().size(), "pinned seed"),
                String.join(" and ", scores));
        checkCoverage(reached);
    }

    @Test
    @Tag("slow")
    void furtherSeedsHoldEveryPromise() {
        playRange(quickSeeds + 1L, wholeSeeds - quickSeeds);
    }

    @Test
    @Tag("slow")
    void aSeedReplaysExactly() {
        checkReplay(options.withSeed(pinned().getFirst()));
        for (int seed = 1; seed <= replays(); seed++) {
            checkReplay(options.withOffsets(null).withSeed(seed));
        }
    }

    /** Plays consecutive seeds, which must hold every promise, and checks their sums. */
    final SeedBatch playRange(long from, long seeds) {
        int threads = Runtime.getRuntime().availableProcessors();
        var batch = SeedBatch.run(options.withOffsets(null).withSeed(from), seeds, threads);
        batch.allBad().forEach(SimulatedMode::checkPromises);
        checkTotals(batch);
        return batch;
    }

    /** Plays one run, which must hold every promise. */
    static SimulationResult play(SimulationOptions options) {
        SimulationResult run = Simulation.run(options);
        checkPromises(run);
        return run;
    }

    private static void checkPromises(SimulationResult run) {
        String command = run.options().commandLine();
        assertThat(run.problems()).as("%s%n%s", command, run.mixture()).isEmpty();
    }

    private void checkReplay(SimulationOptions run) {
        assertThat(Simulation.run(run)).as(run.commandLine()).isEqualTo(Simulation.run(run));
    }

    final void checkCoverage(Set<String> reached) {
        List<String> all = goals().stream().flatMap(kind -> kind.names().stream()).toList();
        List<String> missing = all.stream().filter(goal -> !reached.contains(goal)).toList();
        if (!missing.isEmpty()) {
            throw new AssertionError(
                    "The pinned seeds of %s miss %s. %s".formatted(name, missing, advice(all)));
        }
    }

    private String advice(List<String> goals) {
        Long searched = Long.getLong(SEARCH);
        if (searched != null) {
            return SeedSearch.advise(options, searched, goals);
        }
        return String.format(
                "A change of the simulated code can move them. This command finds new ones:%n"
                        + "mvn -q -pl tests/simulation -am test -Dtest=%s"
                        + " -Dsurefire.failIfNoSpecifiedTests=false"
                        + " -Dhadron.simulation.seeds=0 -D%s=%s",
                getClass().getSimpleName(), SEARCH, SEARCHED_SEEDS);
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
