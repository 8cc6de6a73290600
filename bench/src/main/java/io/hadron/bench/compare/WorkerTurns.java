package io.hadron.bench.compare;

import io.hadron.client.Message;
import io.hadron.client.Reader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Measures turns: their rate, and the gaps when workers come and go. */
final class WorkerTurns {
    private static final int TASKS = 8;
    private static final int TURN_MS = 20;

    private record Tick(long turn, long arrivedNanos) {}

    private final WorkerRun run;
    private final Map<String, Tick> last = new HashMap<>();
    private final Map<Long, Long> longestGapByPid = new HashMap<>();
    private final List<Double> joins = new ArrayList<>();
    private final List<Double> moves = new ArrayList<>();
    private long lastPid;

    WorkerTurns(WorkerRun run) {
        this.run = run;
    }

    private Reader ticks(int tasks, int turnMs) {
        last.clear();
        return run.source(
                "ticks-" + tasks,
                "source: ticks, parallel: 100, config: {tasks: %d, turnMs: %d}"
                        .formatted(tasks, turnMs));
    }

    /** Reads while the condition holds, and returns the number of turns. */
    private long follow(Reader reader, BooleanSupplier goesOn) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        long turns = 0;
        for (; goesOn.getAsBoolean(); turns++) {
            Message record = WorkerRun.next(reader);
            String[] words = String.valueOf(record.valueText()).split(" ");
            Tick tick = new Tick(Long.parseLong(words[0]), System.nanoTime());
            lastPid = Long.parseLong(words[1]);
            Tick before =
                    Objects.requireNonNullElse(
                            last.put(String.valueOf(record.keyText()), tick),
                            new Tick(-1, tick.arrivedNanos()));
            if (tick.turn() != before.turn() + 1) {
                throw new IllegalStateException(
                        record.keyText()
                                + ": turn "
                                + tick.turn()
                                + " follows turn "
                                + before.turn());
            }
            if (tick.arrivedNanos() - deadline > 0) {
                throw new IllegalStateException(
                        "a task or a worker has had no turn for two minutes");
            }
            longestGapByPid.merge(lastPid, tick.arrivedNanos() - before.arrivedNanos(), Math::max);
        }
        return turns;
    }

    private double turnsPerSecond(Reader reader, int seconds) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        return (double) follow(reader, () -> System.nanoTime() - end < 0) / seconds;
    }

    void rates() throws IOException {
        try (Child worker = run.worker("w", 64)) {
            rate(64, 60, 5_000);
            rate(1, 8, 1_000);
        }
    }

    private void rate(int tasks, int warmSeconds, int bar) {
        try (Reader reader = ticks(tasks, 0)) {
            turnsPerSecond(reader, warmSeconds);
            run.findings()
                    .add(
                            "turns a second, tasks: " + tasks,
                            Stream.generate(() -> turnsPerSecond(reader, 3))
                                    .limit(run.rounds())
                                    .toList(),
                            new Bar.ValueAtLeast(bar));
        }
        run.delete("Connector", "ticks-" + tasks);
    }

    /**
     * The longest wait of any task in milliseconds, from the change until each task has had a turn
     * after it.
     */
    private double gapMs(Reader reader, Runnable change) {
        longestGapByPid.clear();
        CompletableFuture<Void> changed = CompletableFuture.runAsync(change);
        follow(reader, () -> !changed.isDone());
        changed.join();
        long settled = System.nanoTime() + TimeUnit.SECONDS.toNanos(2);
        follow(
                reader,
                () -> last.values().stream().anyMatch(tick -> tick.arrivedNanos() - settled < 0));
        return longestGapMs();
    }

    private double longestGapMs() {
        return Collections.max(longestGapByPid.values()) / 1e6 - TURN_MS;
    }

    void changes() throws IOException {
        try (Child staying = run.worker("staying", 2 * TASKS);
                Reader reader = ticks(TASKS, TURN_MS)) {
            turnsPerSecond(reader, 5);
            run.findings()
                    .add(
                            "longest pause of a task without a change, ms",
                            Stream.generate(() -> gapMs(reader, () -> {}))
                                    .limit(run.rounds())
                                    .toList());
            run.findings()
                    .add(
                            "longest pause when a worker leaves, ms",
                            endings(reader, Child::close),
                            new Bar.ValueAtMost(100));
            run.findings()
                    .add(
                            "takeover after kill -9, ms",
                            endings(reader, Child::kill),
                            new Bar.ValueAtMost(1_000));
            run.findings()
                    .add(
                            "takeover after a freeze, ms",
                            endings(
                                    reader,
                                    worker ->
                                            KafkaLauncher.run(
                                                    List.of(
                                                            "sh",
                                                            "-c",
                                                            "kill -STOP " + worker.pid()))),
                            new Bar.ValueAtMost(12_000));
            run.findings()
                    .add(
                            "a worker joins: longest pause of other tasks, ms",
                            joins,
                            new Bar.ValueAtMost(100));
            run.findings().add("a worker joins: with the tasks that move to it, ms", moves);
        }
    }

    /** In each round a worker joins, works, and ends in the given way. */
    private List<Double> endings(Reader reader, Consumer<Child> ending) {
        List<Double> gaps = new ArrayList<>();
        for (int round = 0; round < run.rounds(); round++) {
            FutureTask<Child> start = new FutureTask<>(() -> run.worker("w" + joins.size(), TASKS));
            moves.add(gapMs(reader, start));
            Child worker = start.resultNow();
            longestGapByPid.remove(worker.pid());
            joins.add(longestGapMs());
            try {
                follow(reader, () -> lastPid != worker.pid());
                gaps.add(gapMs(reader, () -> ending.accept(worker)));
            } finally {
                worker.kill();
            }
        }
        return gaps;
    }
}
