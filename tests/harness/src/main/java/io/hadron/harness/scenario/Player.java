package io.hadron.harness.scenario;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;

/** Runs scenarios one after the other. */
public final class Player {
    private final Path work;
    private final PrintStream out;

    /**
     * Creates a player.
     *
     * @param work directory for the data of nodes and disks
     */
    public Player(Path work, PrintStream out) {
        this.work = work;
        this.out = out;
    }

    public Result play(Scenario scenario, TrialOptions options) throws IOException {
        out.println(scenario.id() + ": " + scenario.what());
        String obstacle = Catalog.obstacle(scenario, options);
        Scenario.Script script = scenario.script();
        if (obstacle != null || script == null) {
            out.println("  not run: " + obstacle);
            return Result.skipped(scenario, String.valueOf(obstacle));
        }
        long began = System.nanoTime();
        Path folder = work.resolve(scenario.id() + "-" + options.seed());
        Result result;
        Trial trial = Trial.in(options, folder, out);
        try (trial) {
            script.play(trial);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            trial.problem("interrupted");
        } catch (Exception | AssertionError e) {
            var text = new StringWriter();
            e.printStackTrace(new PrintWriter(text));
            trial.problem("the scenario failed: " + text);
        }
        result =
                trial.result(
                        scenario.id(), Duration.ofNanos(System.nanoTime() - began).toSeconds());
        out.println(
                "  %s: %d operations, outage %s, %d s"
                        .formatted(
                                result.verdict() == Result.Verdict.GOOD
                                        ? "good"
                                        : result.verdict().word() + ", see " + folder,
                                result.operations(),
                                result.outage(),
                                result.seconds()));
        return result;
    }
}
