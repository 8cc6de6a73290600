package io.hadron.harness.scenario;

import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.ContainerCluster;
import io.hadron.harness.cluster.Preparation;
import io.hadron.harness.cluster.ProcessCluster;
import io.hadron.harness.cluster.ReleasedBuild;
import io.hadron.harness.cluster.StartableCluster;
import io.hadron.harness.workload.Outages;
import io.hadron.harness.workload.WorkloadSpec;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;

/** One run of a scenario, with its options and findings. Not thread-safe. */
public final class Trial implements AutoCloseable {
    private final TrialOptions options;
    private final Path work;
    private final Random random;
    private final PrintStream out;
    private final Outages outages = new Outages();
    private final List<String> problems = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private long operations;
    private int missedPauses;
    private boolean kafka;

    Trial(TrialOptions options, Path work, PrintStream out) {
        this.options = options;
        this.work = work;
        this.random = new Random(options.seed());
        this.out = out;
    }

    public int rounds() {
        return options.rounds();
    }

    /** Returns whether to use short pauses. */
    public boolean isShort() {
        return options.brief();
    }

    public int nodes() {
        return options.nodes();
    }

    public long seed() {
        return options.seed();
    }

    public Random random() {
        return random;
    }

    /** Returns the trial's own directory. */
    public Path work() {
        return work;
    }

    public Outages outages() {
        return outages;
    }

    /**
     * Reports a problem if a condition does not hold.
     *
     * @param what the problem, as the report names it
     */
    public void expect(boolean holds, String what) {
        if (!holds) {
            problem(what);
        }
    }

    /** Checks a limit on the time without writes. Such a limit also depends on the machine. */
    void expectShortPause(boolean holds, String what) {
        if (!holds) {
            missedPauses++;
            problem(what);
        }
    }

    /** Reports a problem, which makes the scenario fail. */
    public void problem(String what) {
        problems.add(withoutPaths(what));
        say("PROBLEM: " + what);
    }

    /** Adds a note to the result page. */
    public void note(String what) {
        notes.add(withoutPaths(what));
        say(what);
    }

    /** Removes the path of the work directory, which does not matter in a report. */
    private String withoutPaths(String what) {
        return what.replace(work + "/", "");
    }

    /** Prints progress for the user. */
    public void say(String what) {
        out.println("  " + what);
    }

    /** Lets the load of all later stages use Kafka's Java client. */
    void speakKafka() {
        kafka = true;
    }

    boolean speaksKafka() {
        return kafka;
    }

    void operated(long count) {
        operations += count;
    }

    /** Closes an object at the end of the trial, in reverse order. */
    public <T extends AutoCloseable> T closing(T thing) {
        open.push(thing);
        return thing;
    }

    /** Starts a cluster with a workload. */
    public Stage stage(ClusterOptions cluster, WorkloadSpec spec) throws Exception {
        return stage(cluster, spec, node -> {});
    }

    /** Starts a cluster with a workload. Each node is prepared before its first start. */
    public Stage stage(ClusterOptions cluster, WorkloadSpec spec, Preparation preparation)
            throws Exception {
        return stage(this::dataOf, cluster, spec, preparation);
    }

    /** Starts a cluster with a workload, whose nodes have their data in the given directories. */
    public Stage stageOn(IntFunction<Path> disks, ClusterOptions cluster, WorkloadSpec spec)
            throws Exception {
        return stage(disks, cluster, spec, node -> {});
    }

    private Stage stage(
            IntFunction<Path> disks,
            ClusterOptions wanted,
            WorkloadSpec spec,
            Preparation preparation)
            throws Exception {
        StartableCluster cluster = start(disks, wanted, preparation);
        return closing(new Stage(this, cluster, spec)).begin();
    }

    /** Starts a cluster without a workload. */
    StartableCluster idleCluster(ClusterOptions wanted, Preparation preparation) throws Exception {
        return start(this::dataOf, wanted, preparation);
    }

    private Path dataOf(int index) {
        return work.resolve("data-" + (index + 1));
    }

    private StartableCluster start(
            IntFunction<Path> disks, ClusterOptions wanted, Preparation preparation)
            throws Exception {
        ClusterOptions all = with(wanted);
        String image = options.image();
        StartableCluster cluster =
                closing(
                        image.isEmpty()
                                ? new ProcessCluster(all, work, disks)
                                : new ContainerCluster(all, image, disks));
        cluster.preparing(node -> {
            if (options.released()) {
                node.install(ReleasedBuild.LATEST.classPath());
            }
            preparation.prepare(node);
        });
        cluster.start();
        return cluster;
    }

    /** Starts one more cluster of processes, in a folder of its own. */
    StartableCluster furtherCluster(String name, ClusterOptions wanted) throws Exception {
        var cluster =
                closing(
                        new ProcessCluster(
                                with(wanted), Files.createDirectories(work.resolve(name))));
        cluster.start();
        return cluster;
    }

    /** As {@link #furtherCluster}, with a workload. */
    Stage furtherStage(String name, ClusterOptions wanted, WorkloadSpec spec) throws Exception {
        return closing(new Stage(this, furtherCluster(name, wanted), spec)).begin();
    }

    private ClusterOptions with(ClusterOptions wanted) {
        ClusterOptions all = options.secure() ? wanted.secured() : wanted;
        for (Map.Entry<String, String> setting : options.settings().entrySet()) {
            all = all.with(setting.getKey(), setting.getValue());
        }
        return kafka ? all.withKafka() : all;
    }

    Result result(String id, long seconds) {
        return new Result(
                id, verdict(), options, operations, outages.text(), problems, notes, seconds);
    }

    private Result.Verdict verdict() {
        if (problems.size() > missedPauses) {
            return Result.Verdict.BAD;
        }
        return missedPauses > 0 ? Result.Verdict.SLOW : Result.Verdict.GOOD;
    }

    static Trial in(TrialOptions options, Path folder, PrintStream out) throws IOException {
        return new Trial(options, Files.createDirectories(folder), out);
    }

    @Override
    public void close() {
        while (!open.isEmpty()) {
            AutoCloseable thing = open.pop();
            try {
                thing.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                problem("closing " + thing.getClass().getSimpleName() + ": " + e);
            }
        }
    }
}
