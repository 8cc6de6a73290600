package io.hadron.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds a few short runs that together reach all goals of a mode. */
final class SeedSearch {
    /** The cost of a run is its number of events, which is the same on every machine. */
    record Candidate(long seed, long events, Set<String> reached) {}

    private SeedSearch() {}

    /** Plays the seeds from 1 on, up to ten times as many for a rare goal. Says which to pin. */
    static String advise(SimulationOptions options, long seeds, List<String> goals) {
        List<Candidate> candidates = new ArrayList<>();
        Set<String> missing = new TreeSet<>(goals);
        for (long seed = 1; seed <= (missing.isEmpty() ? seeds : 10 * seeds); seed++) {
            SimulationResult run = SimulatedMode.play(options.withSeed(seed));
            candidates.add(new Candidate(seed, run.figures().events(), Goals.reachedBy(run)));
            missing.removeAll(candidates.getLast().reached());
        }
        return missing.isEmpty()
                ? "Pin the seeds " + cover(goals, candidates) + "."
                : "No seed up to " + candidates.size() + " reaches " + missing + ".";
    }

    /** Returns seeds of which none can be spared, the shortest run first. */
    static List<Long> cover(List<String> goals, List<Candidate> candidates) {
        List<Candidate> chosen = new ArrayList<>();
        while (!missing(goals, chosen).equals(missing(goals, candidates))) {
            Set<String> open = missing(goals, chosen);
            chosen.add(
                    Collections.max(
                            candidates, Comparator.comparingDouble(run -> gain(run, open))));
        }
        chosen.sort(Comparator.comparingLong(Candidate::events));
        for (Candidate run : List.copyOf(chosen).reversed()) {
            List<Candidate> others = chosen.stream().filter(other -> !other.equals(run)).toList();
            if (missing(goals, others).equals(missing(goals, chosen))) {
                chosen.remove(run);
            }
        }
        return chosen.stream().map(Candidate::seed).toList();
    }

    private static double gain(Candidate run, Set<String> open) {
        return (double) run.reached().stream().filter(open::contains).count() / run.events();
    }

    private static Set<String> missing(List<String> goals, List<Candidate> runs) {
        Set<String> missing = new TreeSet<>(goals);
        runs.forEach(run -> missing.removeAll(run.reached()));
        return missing;
    }
}
