package io.hadron.bench.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A line of the results file: one run of each side, or a failed attempt.
 *
 * @param seconds length of each side's load
 * @param runs Hadron's run, then the main peer's, then the others; empty after a failure
 * @param failure empty = none
 */
record Round(Subject row, int seconds, Origin origin, List<Run> runs, String failure) {
    Round {
        Objects.requireNonNull(origin, "origin");
        List<Contender> essential = row.load.sides.stream().filter(Contender::isEssential).toList();
        List<Run> named = new ArrayList<>();
        for (Run run : runs) {
            // Older files name the sides only by their order.
            named.add(
                    run.side() != null
                            ? run
                            : new Run(
                                    essential.get(named.size()),
                                    run.broker(),
                                    run.figure(),
                                    run.course(),
                                    run.details()));
        }
        named.sort(Comparator.comparing(run -> !essential.contains(run.side())));
        runs = List.copyOf(named);
        if (failure.isEmpty()
                ? !runs.stream().map(Run::side).toList().containsAll(essential)
                : !runs.isEmpty()) {
            throw new IllegalArgumentException("the runs do not fit the row " + row.id());
        }
    }

    Optional<Run> run(Contender side) {
        return runs.stream().filter(run -> run.side() == side).findFirst();
    }

    Round without(Contender side) {
        return new Round(
                row,
                seconds,
                origin,
                runs.stream().filter(run -> run.side() != side).toList(),
                failure);
    }
}
