package io.hadron.bench.compare;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Runs sessions with all brokers in turns. */
final class Comparison {
    private static final int ATTEMPTS = 3;

    /**
     * Settings of a comparison.
     *
     * @param rounds measured runs of each broker
     * @param loads most loads of a step in one run
     * @param patienceSeconds longest wait for other processes before a session, in seconds
     * @param warmPages whether to touch the free memory before loads
     * @param work directory for data and logs
     */
    record Settings(int rounds, int loads, long patienceSeconds, boolean warmPages, Path work) {}

    private final Settings settings;
    private final List<Launcher> launchers;
    private final Consumer<String> progress;
    private final List<Series> measured = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    Comparison(Settings settings, List<Launcher> launchers, Consumer<String> progress) {
        this.settings = settings;
        this.launchers = List.copyOf(launchers);
        this.progress = progress;
    }

    /** Runs all sessions. */
    void run(List<Session> sessions) {
        try (WarmPages memory = WarmPages.in(settings.work(), settings.warmPages())) {
            for (Session session : sessions) {
                new Rounds(0, settings.rounds(), Rounds.Order.FIXED)
                        .run(launchers, (side, round) -> round(session, round + 1, side, memory))
                        .forEach(ofSide -> ofSide.forEach(measured::addAll));
            }
            if (memory.isLost()) {
                problems.add(
                        "this machine drops its page cache, which slows Kafka down; see --cold-pages");
            }
        }
    }

    List<Series> measured() {
        return List.copyOf(measured);
    }

    /**
     * Returns all problems: failed runs, missing records, and disturbed runs that were used
     * nevertheless.
     */
    List<String> problems() {
        return List.copyOf(problems);
    }

    private List<Series> round(Session session, int round, Launcher launcher, WarmPages memory) {
        List<Step> steps = session.steps(launcher.side());
        if (steps.isEmpty()) {
            return List.of();
        }
        List<Series> done = new ArrayList<>();
        Path dir = Directories.fresh(settings.work(), session.id() + "-" + launcher.side());
        if (!steps.stream().allMatch(step -> step.metric().isLatency())) {
            memory.touch();
        }
        Rest.trim(settings.work().getRoot().toString());
        if (settings.patienceSeconds() > 0) {
            Rest.ofMachine(settings.patienceSeconds());
        }
        boolean fsync = session.fsync(launcher.side());
        try (Broker broker = launcher.start(dir, fsync);
                LoadRunner runner = new LoadRunner(launcher, broker, fsync, dir, memory)) {
            for (Step step : steps) {
                done.add(
                        Series.run(
                                step.metric(),
                                settings.loads(),
                                step.equals(steps.getFirst()),
                                () -> load(runner, step, round)));
            }
        } catch (RuntimeException e) {
            String problem = "%s, %s: %s".formatted(session.id(), launcher.side(), e.getMessage());
            progress.accept("FAILED " + problem);
            problems.add(problem);
        }
        Directories.delete(dir);
        return done;
    }

    private Measurement load(LoadRunner runner, Step step, int round) {
        Measurement result = measure(runner, step);
        progress.accept(line(round, result));
        note(result);
        return result;
    }

    private Measurement measure(LoadRunner runner, Step step) {
        Measurement best = runner.run(step);
        // Without patience, disturbed runs count, for experiments on a busy machine.
        int attempts = settings.patienceSeconds() == 0 ? 1 : ATTEMPTS;
        for (int i = 1; i < attempts && best.spoiled(); i++) {
            progress.accept(
                    String.format(
                            Locale.ROOT,
                            "  other processes used %.0f%% of the machine: repeating the run",
                            best.otherShare() * 100));
            Rest.ofMachine(settings.patienceSeconds());
            Measurement next = runner.run(step);
            best = next.otherShare() < best.otherShare() ? next : best;
        }
        return best;
    }

    private void note(Measurement result) {
        if (result.spoiled()) {
            problems.add(
                    String.format(
                            Locale.ROOT,
                            "%s, %s: other processes used %.0f%% of the machine",
                            result.step(),
                            result.side(),
                            result.otherShare() * 100));
        }
        if (!result.result().sound()) {
            problems.add(
                    "%s, %s: %s; errors: %d %s"
                            .formatted(
                                    result.step(),
                                    result.side(),
                                    result.result().arrival(),
                                    result.result().errors(),
                                    result.result().firstError()));
        }
    }

    private static String line(int round, Measurement m) {
        return String.format(
                Locale.ROOT,
                "%s %-28s %-8s %6.1f MiB/s %,9.0f rec/s p50 %6.2f p99 %7.2f ms client %5.2f broker %5.2f CPU"
                        + " s/M %5.0f MiB others %2.0f%%",
                "run " + round,
                m.step(),
                m.side(),
                m.result().mibPerSecond(),
                m.result().recordsPerSecond(),
                m.result().latency().p50(),
                m.result().latency().p99(),
                m.result().clientCpuSecondsPerMillion(),
                m.brokerCpuSecondsPerMillion(),
                m.brokerMib(),
                m.otherShare() * 100);
    }
}
