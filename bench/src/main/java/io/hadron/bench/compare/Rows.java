package io.hadron.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Converts measurements to the lines of a report. */
final class Rows {
    private Rows() {}

    /**
     * Returns first the values that the steps compare, then the CPU time of brokers and clients,
     * then the brokers' memory.
     *
     * @param cpu condition for the broker's CPU time when it acknowledges without fsync
     */
    static List<Row> of(List<Session> sessions, List<Measurement> measured, Bar cpu) {
        List<Row> rows = new ArrayList<>();
        List<Row> brokerCpu = new ArrayList<>();
        List<Row> clientCpu = new ArrayList<>();
        List<Row> memory = new ArrayList<>();
        for (Session session : sessions) {
            for (Step step : session.steps()) {
                rows.add(
                        row(
                                step,
                                "",
                                step.metric().unit(),
                                step.bar(),
                                m -> step.metric().of(m.result()),
                                measured));
                againstNats(step, measured).ifPresent(rows::add);
                boolean held =
                        session.durability() == Session.Durability.NEITHER
                                && step.metric() == Metric.MIB_PER_SECOND
                                && step.id().startsWith("produce");
                brokerCpu.add(
                        row(
                                step,
                                "broker CPU: ",
                                "s/million",
                                held ? cpu : new Bar.None(),
                                Measurement::brokerCpuSecondsPerMillion,
                                measured));
                clientCpu.add(
                        row(
                                step,
                                "client CPU: ",
                                "s/million",
                                new Bar.None(),
                                m -> m.result().clientCpuSecondsPerMillion(),
                                measured));
                memory.add(
                        row(
                                step,
                                "broker RSS: ",
                                "MiB",
                                new Bar.None(),
                                Measurement::brokerMib,
                                measured));
            }
        }
        costOfTransactions(rows).ifPresent(rows::add);
        rows.addAll(brokerCpu);
        rows.addAll(clientCpu);
        rows.addAll(memory);
        return rows;
    }

    /** Returns the comparison with NATS; empty = NATS was not measured. */
    private static Optional<Row> againstNats(Step step, List<Measurement> measured) {
        Samples nats = samples(step, Side.NATS, m -> step.metric().of(m.result()), measured);
        if (step.nats() == null || nats.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Row(
                        step.id() + "-nats",
                        step.nats().title(),
                        step.metric().unit(),
                        samples(step, Side.HADRON, m -> step.metric().of(m.result()), measured),
                        nats,
                        step.nats().bar(),
                        Side.NATS));
    }

    private static Row row(
            Step step,
            String prefix,
            String unit,
            Bar bar,
            ToDoubleFunction<Measurement> figure,
            List<Measurement> measured) {
        String id =
                prefix.isEmpty()
                        ? step.id()
                        : prefix.replace(": ", "-").replace(' ', '-') + step.id();
        return new Row(
                id,
                prefix + step.title(),
                unit,
                samples(step, Side.HADRON, figure, measured),
                samples(step, Side.KAFKA, figure, measured),
                bar);
    }

    /** Returns the values of a step. Disturbed runs count only if there are no others. */
    private static Samples samples(
            Step step, Side side, ToDoubleFunction<Measurement> figure, List<Measurement> all) {
        List<Measurement> mine =
                all.stream().filter(m -> m.step().equals(step.id()) && m.side() == side).toList();
        List<Measurement> clean = mine.stream().filter(m -> !m.spoiled()).toList();
        return new Samples(
                (clean.isEmpty() ? mine : clean)
                        .stream().map(m -> figure.applyAsDouble(m)).toList());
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
