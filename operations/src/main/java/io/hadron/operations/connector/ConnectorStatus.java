package io.hadron.operations.connector;

import io.hadron.core.model.SourceCheck;
import io.hadron.core.model.WorkSpec;
import io.hadron.operations.Figures;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Report;
import io.hadron.operations.worker.Heard;
import io.hadron.operations.worker.Selector;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Joins the stored figures of a connector with the workers' reports. It does no I/O. */
final class ConnectorStatus {

    private static final long LONG_TURN_MS = 30_000;
    private static final List<String> MEASURED = List.of("kafka", "kinesis", "sqs", "rabbitmq");

    private record Lag(long records, @Nullable Long ms, @Nullable String error) {}

    private final Document connector;
    private final Stored stored;
    private final List<Heard> live;
    private final List<Heard> matching;
    private final List<Heard> able;
    private final List<TaskRow> tasks;

    ConnectorStatus(Document connector, Stored stored, List<Heard> workers) {
        this.connector = connector;
        this.stored = stored;
        live = workers.stream().filter(Heard::isAlive).toList();
        matching =
                live.stream()
                        .filter(worker -> Selector.matches(connector, worker.report()))
                        .toList();
        able =
                matching.stream()
                        .filter(worker ->
                                work(connector, worker.report())
                                        .noneMatch(work -> work.health() == Report.Health.REFUSED))
                        .toList();
        Stream<TaskRow> running =
                able.stream()
                        .flatMap(worker ->
                                work(connector, worker.report())
                                        .flatMap(work -> work.tasks().stream())
                                        .map(task -> TaskRow.running(worker.name(), task)));
        Map<String, TaskRow> worst = new LinkedHashMap<>();
        Stream.concat(running, stored.tasks().stream())
                .sorted(Comparator.comparing(TaskRow::phase))
                .forEachOrdered(task -> worst.putIfAbsent(task.id(), task));
        tasks = List.copyOf(worst.values());
    }

    static Stream<Report.Work> work(Document connector, Report report) {
        return report.work().stream().filter(work -> work.id() == connector.id());
    }

    private Stream<Report.Work> work() {
        return matching.stream().flatMap(worker -> work(connector, worker.report()));
    }

    ConnectorState state() {
        if (connector.spec().mirror() != null) {
            return ConnectorState.FOLLOWING;
        }
        if (stored.paused()) {
            return ConnectorState.PAUSED;
        }
        if (able.isEmpty()) {
            return ConnectorState.HALTED;
        }
        if (stored.counts().parked() > 0 || reported(Report.Health.PARKED).isPresent()) {
            return ConnectorState.PARKED;
        }
        return failure().isPresent() ? ConnectorState.RETRYING : ConnectorState.RUNNING;
    }

    private Optional<String> reported(Report.Health health) {
        return work().filter(work -> work.health() == health).map(Report.Work::error).findFirst();
    }

    private Optional<String> ofTasks(ConnectorTask.Phase phase) {
        return tasks.stream()
                .filter(task -> task.phase() == phase)
                .map(TaskRow::namedError)
                .findFirst();
    }

    private Optional<String> failure() {
        return ofTasks(ConnectorTask.Phase.RETRYING).or(() -> reported(Report.Health.RETRYING));
    }

    private Optional<String> error() {
        return reported(Report.Health.REFUSED)
                .filter(_ -> able.isEmpty())
                .or(() -> reported(Report.Health.PARKED))
                .or(() -> ofTasks(ConnectorTask.Phase.PARKED))
                .or(this::failure);
    }

    /** Returns the cause of waiting, with advice; empty = none. */
    String waitsFor() {
        return switch (state()) {
            case FOLLOWING ->
                    "It follows the source of a link, and runs after hadron link promote.";
            case PAUSED -> "It is paused. Resume it: " + order("resume");
            case HALTED -> whyHalted();
            // One old parked record must not hide an outage.
            case PARKED ->
                    failure()
                                    .map(cause ->
                                            "Other work fails, and is tried again: " + cause + " ")
                                    .orElse("")
                            + whyParked();
            case RETRYING -> "It backs off after a failure, and tries again by itself.";
            case RUNNING -> stored.obstacle().isEmpty() ? whySlow() : stored.obstacle();
        };
    }

    private String whyHalted() {
        if (SourceCheck.stops(connector.spec())) {
            return SourceCheck.advice(connector.namespace() + "/" + connector.name());
        }
        if (!matching.isEmpty()) {
            return "Worker " + matching.getFirst().name() + " cannot run it: " + error().orElse("");
        }
        return (live.isEmpty()
                        ? "No worker is running in its namespace."
                        : "No live worker has the labels " + connector.spec().workers() + ".")
                + " Start one: "
                + Selector.command(connector);
    }

    private String whyParked() {
        if (reported(Report.Health.PARKED).isPresent()) {
            return "It cannot work as it is set up. Mend the cause; it tries again within a minute.";
        }
        return connector.spec().stage() == null
                ? "Parked work waits for an operator. Mend the cause, then run: " + order("retry")
                : "Its stage has parked instances. See: " + parkedInstances(connector);
    }

    static String parkedInstances(Document handler) {
        return "hadron pipeline instances "
                + handler.namespace()
                + "/"
                + handler.spec().pipeline()
                + " --parked --stage "
                + handler.spec().stageName();
    }

    private String whySlow() {
        List<Report> taking =
                able.stream()
                        .map(Heard::report)
                        .filter(report -> report.state() == Report.State.ALIVE)
                        .toList();
        if (taking.isEmpty()) {
            boolean low =
                    able.stream()
                            .anyMatch(worker -> worker.report().state() == Report.State.LOW_MEMORY);
            return (low ? "Its workers are low on memory." : "Its workers are stopping.")
                    + " Start another: "
                    + Selector.command(connector);
        }
        boolean caughtUp = connector.spec().source() == null && stored.counts().lag() == 0;
        // Even far below the rate, the first call after a rest waits briefly for its permit.
        if (!caughtUp
                && able.stream()
                        .anyMatch(worker ->
                                throttledMs(worker.report()) - throttledMs(worker.earlier())
                                        > worker.spanMs() / 4)) {
            return "A rate limit holds it back. To go faster, raise the rate of the connector or its account.";
        }
        List<Report.Running> turns = work().flatMap(work -> work.tasks().stream()).toList();
        for (Report.Running turn : turns) {
            if (turn.runningMs() > LONG_TURN_MS) {
                return "The turn of "
                        + turn.id()
                        + " has run for "
                        + Figures.age(turn.runningMs())
                        + ". If it hangs, spec.timeout ends it.";
            }
        }
        boolean queued =
                !tasks.isEmpty() && (turns.isEmpty() || stored.counts().lag() > turns.size());
        return queued && taking.stream().allMatch(report -> report.running() >= report.slots())
                ? "No slot is free. Wait, or start another worker: " + Selector.command(connector)
                : "";
    }

    private long throttledMs(Report report) {
        return work(connector, report).mapToLong(Report.Work::throttledMs).sum();
    }

    private String order(String verb) {
        return "hadron connector " + verb + " " + connector.namespace() + "/" + connector.name();
    }

    ConnectorRow row(@Nullable Unparked unparked) {
        // Only workers count for listeners and the outbox, and a new leader restarts a group's
        // count.
        long records =
                Math.max(stored.counts().records(), work().mapToLong(Report.Work::records).sum());
        long lastMs =
                work().mapToLong(Report.Work::lastProgressMs)
                        .reduce(stored.lastProgressMs(), Math::max);
        Map<String, Long> counters = new TreeMap<>();
        work().forEach(work ->
                work.counters().forEach((name, count) -> counters.merge(name, count, Long::sum)));
        List<ConnectorTask> shown = tasks.stream().map(TaskRow::shown).toList();
        String error = error().orElse(null);
        String waitsFor = TaskRow.orNull(waitsFor());
        String note =
                work().map(Report.Work::note)
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse(null);
        Lag lag = lag();
        WorkSpec spec = connector.spec();
        return new ConnectorRow(
                connector.namespace(),
                connector.name(),
                state(),
                able.stream().map(Heard::name).toList(),
                records,
                lag.records(),
                stored.counts().parked(),
                lastMs == 0 ? null : Instant.ofEpochMilli(lastMs),
                work().mapToLong(Report.Work::throttledMs).sum(),
                error,
                lag.error(),
                lag.ms(),
                shown,
                waitsFor,
                stored.skipped(),
                note,
                counters,
                spec.get("source"),
                spec.get("sink"),
                spec.get("stage"),
                spec.get("input"),
                spec.get("output"),
                spec.get("account"),
                unparked,
                Selector.commandIn(connector, waitsFor),
                Skipping.badRecords(shown, error, note).findFirst().orElse(null));
    }

    /** Each worker measures the whole input, so the newest good measurement counts. */
    private Lag lag() {
        record Measured(Report.Unread unread, long ageMs) {}
        Optional<Report.Unread> best =
                able.stream()
                        .flatMap(worker ->
                                work(connector, worker.report())
                                        .flatMap(work -> Stream.ofNullable(work.unread()))
                                        .map(unread ->
                                                new Measured(
                                                        unread,
                                                        unread.sinceMs() + worker.silentMs())))
                        .min(
                                Comparator.comparing(
                                                (Measured each) -> !each.unread().error().isEmpty())
                                        .thenComparingLong(Measured::ageMs))
                        .map(Measured::unread);
        if (best.isEmpty()) {
            boolean measured = MEASURED.stream().anyMatch(connector.spec()::hasSource);
            return new Lag(
                    stored.counts().lag(),
                    null,
                    measured ? "No live worker has measured the input." : null);
        }
        Report.Unread unread = best.get();
        return unread.error().isEmpty()
                ? new Lag(unread.records(), unread.waitedMs() < 0 ? null : unread.waitedMs(), null)
                : new Lag(stored.counts().lag(), null, unread.error());
    }
}
