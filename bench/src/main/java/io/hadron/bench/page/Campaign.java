package io.hadron.bench.page;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Measures the missing rounds of the rows of one load, and saves each round at once. */
record Campaign(Results results, Origin origin, Plan plan, List<Subject> rows) {
    private static final int ATTEMPTS = 2;

    /** Measures sides. Each method throws if it fails. */
    interface Runner {
        /**
         * Does the slow work before the first round, so that the runs of a round are close in time.
         */
        default void prepare(Load load, Contender side) {}

        Sample run(Load load, Contender side);

        /** Checks the records of all rounds. */
        default void finish(Load load, Contender side) {}
    }

    /** Returns whether a round is missing. */
    boolean isOpen() {
        return !open().isEmpty();
    }

    /**
     * A side that fails twice in a row is left out. If the row needs that side, its remaining
     * rounds are left out.
     */
    void complete(Runner runner) throws IOException {
        int saved = results.rounds().size();
        List<Contender> sides = new ArrayList<>(plan.sides(load()));
        boolean sound = each(sides, side -> runner.prepare(load(), side));
        int done = rows.stream().mapToInt(this::done).min().orElseThrow();
        for (int round = done + 1; sound && round <= plan.rounds(load()); round++) {
            System.err.printf(
                    "%s: round %d of %d%n", rows.getFirst().id(), round, plan.rounds(load()));
            Map<Contender, Sample> samples = new EnumMap<>(Contender.class);
            sound =
                    each(
                            round % 2 == 0 ? sides.reversed() : sides,
                            side -> samples.put(side, runner.run(load(), side)));
            if (sound) {
                save(samples);
            }
        }
        for (Contender side : sides) {
            try {
                runner.finish(load(), side);
            } catch (RuntimeException e) {
                results.retract(saved, side);
                fail(rows.getFirst(), side, reason(e));
            }
        }
    }

    /** Removes the sides for which a step fails. Returns false at the first essential one. */
    private boolean each(List<Contender> sides, Consumer<Contender> step) throws IOException {
        for (Contender side : List.copyOf(sides)) {
            if (!attempt(side, step)) {
                sides.remove(side);
                if (side.isEssential()) {
                    return false;
                }
            }
        }
        return true;
    }

    /** A failure stays on the page, even if the next attempt succeeds. */
    private boolean attempt(Contender side, Consumer<Contender> step) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                step.accept(side);
                return true;
            } catch (RuntimeException e) {
                fail(rows.getFirst(), side, reason(e));
            }
        }
        return false;
    }

    private void save(Map<Contender, Sample> samples) throws IOException {
        for (Subject row : open()) {
            List<Run> runs = new ArrayList<>();
            boolean whole = true;
            for (var sample : samples.entrySet()) {
                Contender side = sample.getKey();
                Optional<Run> run = sample.getValue().run(row, side);
                if (run.isPresent()) {
                    runs.add(run.get());
                    System.err.printf(
                            "  %s, %s: %s%n",
                            row.id(), side.title, row.figure.text(run.get().figure()));
                } else if (side.isEssential()) {
                    whole = false;
                    fail(row, side, "no figure for " + row.figure.title);
                }
            }
            if (whole) {
                results.add(new Round(row, plan.seconds(load()), origin, runs, ""));
            }
        }
    }

    private void fail(Subject row, Contender side, String reason) throws IOException {
        String failure = side.title + ": " + reason;
        System.err.println("  FAILED " + failure);
        results.add(
                new Round(
                        row,
                        plan.seconds(load()),
                        origin,
                        List.of(),
                        failure.lines().findFirst().orElseThrow()));
    }

    private static String reason(RuntimeException e) {
        return Objects.toString(e.getMessage(), e.toString());
    }

    private List<Subject> open() {
        return rows.stream().filter(row -> done(row) < plan.rounds(load())).toList();
    }

    private int done(Subject row) {
        return results.of(row).rounds().size();
    }

    Load load() {
        return rows.getFirst().load;
    }
}
