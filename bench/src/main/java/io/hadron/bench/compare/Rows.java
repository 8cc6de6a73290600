package io.hadron.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Converts measurements to the lines of a report. */
final class Rows {
    private final List<Step> steps;
    private final List<Series> measured;
    private final List<Row> rows = new ArrayList<>();

    private Rows(List<Session> sessions, List<Series> measured) {
        this.steps = sessions.stream().flatMap(session -> session.steps().stream()).toList();
        this.measured = measured;
    }

    /**
     * Returns the steady figures, then those of brokers that have just started, then CPU time and
     * memory in the steady state.
     */
    static List<Row> of(List<Session> sessions, List<Series> measured) {
        Rows all = new Rows(sessions, measured);
        all.steps.forEach(all::addGoals);
        costOfTransactions(all.rows).ifPresent(all.rows::add);
        all.steps.forEach(all::addFirstMinute);
        all.addCost("broker CPU", "s/million", Step::cpu, Measurement::brokerCpuSecondsPerMillion);
        all.addCost(
                "client CPU",
                "s/million",
                _ -> new Bar.None(),
                m -> m.result().clientCpuSecondsPerMillion());
        all.addCost(
                "all CPU",
                "s/million",
                _ -> new Bar.None(),
                m -> m.brokerCpuSecondsPerMillion() + m.result().clientCpuSecondsPerMillion());
        all.addCost("broker RSS", "MiB", _ -> new Bar.None(), Measurement::brokerMib);
        return all.rows;
    }

    /** A broker other than Kafka gets a line only if it was measured. */
    private void addGoals(Step step) {
        for (Step.Goal goal : step.goals()) {
            ToDoubleFunction<Measurement> figure = m -> goal.metric().of(m.result());
            Samples other = samples(steady(step, goal.other()), figure);
            if (goal.other() == Side.KAFKA || !other.isEmpty()) {
                rows.add(
                        new Row(
                                id(step, goal),
                                step.title(),
                                goal.metric().unit(),
                                samples(steady(step, Side.HADRON), figure),
                                other,
                                goal.bar(),
                                goal.other()));
            }
        }
    }

    private static String id(Step step, Step.Goal goal) {
        if (goal.equals(step.goals().getFirst())) {
            return step.id();
        }
        Enum<?> difference = goal.other() == Side.KAFKA ? goal.metric() : goal.other();
        return step.id() + "-" + difference.name().toLowerCase(Locale.ROOT);
    }

    private void addFirstMinute(Step step) {
        ToDoubleFunction<Measurement> figure = m -> step.metric().of(m.result());
        Samples hadron = samples(first(step, Side.HADRON), figure);
        if (!hadron.isEmpty()) {
            rows.add(
                    new Row(
                            "first-minute-" + step.id(),
                            "first minute: " + step.title(),
                            step.metric().unit(),
                            hadron,
                            samples(first(step, Side.KAFKA), figure),
                            new Bar.None()));
        }
    }

    private void addCost(
            String name,
            String unit,
            Function<Step, Bar> bar,
            ToDoubleFunction<Measurement> figure) {
        for (Step step : steps) {
            rows.add(
                    new Row(
                            name.replace(' ', '-') + "-" + step.id(),
                            name + ": " + step.title(),
                            unit,
                            samples(steady(step, Side.HADRON), figure),
                            samples(steady(step, Side.KAFKA), figure),
                            bar.apply(step)));
        }
    }

    private List<Measurement> steady(Step step, Side side) {
        return series(step, side).stream().map(Series::steady).toList();
    }

    private List<Measurement> first(Step step, Side side) {
        return series(step, side).stream().filter(Series::fresh).map(Series::first).toList();
    }

    private List<Series> series(Step step, Side side) {
        return measured.stream()
                .filter(s -> s.first().step().equals(step.id()) && s.first().side() == side)
                .toList();
    }

    /** Disturbed runs count only if there are no others. */
    private static Samples samples(List<Measurement> runs, ToDoubleFunction<Measurement> figure) {
        List<Measurement> clean = runs.stream().filter(m -> !m.spoiled()).toList();
        return Samples.of(clean.isEmpty() ? runs : clean, figure);
    }

    /** Compares Hadron with itself, if both measurements were made. */
    private static Optional<Row> costOfTransactions(List<Row> rows) {
        List<Row> pair =
                rows.stream().filter(row -> row.id().startsWith(TransactionSteps.BULK)).toList();
        return pair.size() < 2
                ? Optional.empty()
                : Optional.of(
                        new Row(
                                "tx-bulk-cost",
                                "transactions of 1,000 records, against Hadron without them",
                                pair.getFirst().unit(),
                                pair.getFirst().hadron(),
                                pair.getLast().hadron(),
                                new Bar.RatioAtLeast(0.8),
                                Side.HADRON));
    }
}
