package io.hadron.simulation;

import io.hadron.history.Observation;
import io.hadron.simulation.world.CrashPoint;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Points of one kind that the runs of a mode must reach.
 *
 * @param kind a plural noun, such as {@code crash points}
 */
record Goals(String kind, List<String> names) {

    static Goals of(String kind, Enum<?>... points) {
        return new Goals(kind, Stream.of(points).map(Enum::name).toList());
    }

    static Goals crashPoints(List<CrashPoint> points) {
        return new Goals("crash points", points.stream().map(Enum::name).toList());
    }

    static Goals situations(Enum<?>... situations) {
        return of("situations", situations);
    }

    /** Returns the names of all points that a run has reached, of any kind. */
    static Set<String> reachedBy(SimulationResult run) {
        Set<String> reached = new TreeSet<>();
        run.crashed().forEach(point -> reached.add(point.name()));
        Work.doneIn(run).forEach(work -> reached.add(work.name()));
        for (Observation observation : run.history()) {
            if (observation instanceof Observation.Reached rare) {
                reached.add(rare.path());
            }
        }
        return reached;
    }

    String score(Set<String> reached) {
        long count = names.stream().filter(reached::contains).count();
        return count + " of " + names.size() + " " + kind;
    }
}
