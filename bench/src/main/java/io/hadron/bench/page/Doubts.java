package io.hadron.bench.page;

import io.hadron.bench.compare.Rest;
import java.util.ArrayList;
import java.util.List;

/** Finds the reasons to distrust a figure. */
final class Doubts {
    private static final double WARMING = 1.05;
    private static final double WIDE_RANGE = 2;
    private static final double BUSY_PERCENT = 15;
    private static final double COLD_SHARE = 0.8;

    private Doubts() {}

    static List<String> of(List<Round> rounds) {
        List<String> doubts = new ArrayList<>();
        List<Standing> loads = Standing.ofLoads(rounds);
        for (Subject subject : Subject.rows().toList()) {
            Standing row = Standing.of(subject, rounds);
            for (Contender side : row.sides()) {
                List<String> found = ofFigures(row, side);
                if (loads.contains(row)) {
                    found.addAll(ofLoad(row, side));
                }
                if (!found.isEmpty()) {
                    doubts.add(
                            row.name() + ", " + side.title + ": " + String.join("; ", found) + ".");
                }
            }
        }
        rounds.stream()
                .filter(round -> !round.failure().isEmpty())
                .forEach(round ->
                        doubts.add(
                                "`"
                                        + round.row().id()
                                        + "`: an attempt failed. "
                                        + round.failure()));
        return doubts;
    }

    private static List<String> ofFigures(Standing row, Contender side) {
        List<String> found = new ArrayList<>();
        List<Double> figures = row.figures(side).sorted();
        int wanted = Math.max(row.rounds().size(), row.subject().load.rounds());
        if (figures.size() < wanted) {
            found.add("only " + figures.size() + " of " + wanted + " pairs");
        }
        if (side != Contender.BARE && isWarming(row, side)) {
            found.add("still getting faster at the end");
        }
        if (figures.getLast() > WIDE_RANGE * figures.getFirst()) {
            found.add("the runs differ more than twofold");
        }
        return found;
    }

    /**
     * Returns whether the last figure is the best, and clearly better than the figure before it.
     */
    private static boolean isWarming(Standing row, Contender side) {
        List<Double> speeds =
                row.course(side).stream()
                        .map(figure -> row.subject().moreIsBetter() ? figure : 1 / figure)
                        .toList();
        return speeds.size() > 1
                && speeds.getLast() > WARMING * speeds.get(speeds.size() - 2)
                && speeds.stream().allMatch(speed -> speed <= speeds.getLast());
    }

    private static List<String> ofLoad(Standing row, Contender side) {
        List<String> found = new ArrayList<>();
        for (Detail detail : List.of(Detail.COMPILER_CPU, Detail.RESTING_CPU)) {
            double percent = row.detail(side, detail).median();
            if (percent > BUSY_PERCENT) {
                found.add(
                        (detail == Detail.COMPILER_CPU ? "the compilers" : "the resting clusters")
                                + " took "
                                + Math.round(percent)
                                + " % of a core");
            }
        }
        if (!row.detail(side, Detail.BROKER_CPU).isEmpty()
                && row.detail(side, Detail.COMPILER_CPU).isEmpty()) {
            found.add("measured with a fixed heap, and its CPU includes the compilers");
        }
        long disturbed =
                row.detail(side, Detail.OTHER_LOAD).sorted().stream()
                        .filter(percent -> percent > 100 * Rest.FOREIGN_SHARE)
                        .count();
        if (disturbed > 0) {
            found.add(
                    "other load took more than %.0f %% of the machine in %d of %d runs"
                            .formatted(100 * Rest.FOREIGN_SHARE, disturbed, row.runs(side).size()));
        }
        if (row.detail(side, Detail.DISK_READS).median()
                < COLD_SHARE * row.detail(side, Detail.COLD_READS).median()) {
            found.add("some of the cold reads may have come from memory");
        }
        return found;
    }
}
