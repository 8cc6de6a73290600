package io.hadron.harness.scenario;

import io.hadron.client.admin.PipelineInfo;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.ClusterView;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.Flow;
import io.hadron.harness.workload.FlowLoad;
import io.hadron.harness.workload.WorkloadSpec;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A cluster with a pipeline and its workers, and the steps that the scenarios of pipelines share.
 */
final class FlowRun {
    static final Duration SOON = Duration.ofSeconds(90);
    static final int MAX_PROBLEMS = 10;

    final Trial trial;
    final Stage stage;
    final FlowLoad load;
    private final Duration timeout;
    private final int attempts;

    /** Starts three nodes, the diamond and its workers. */
    FlowRun(Trial trial, ClusterOptions cluster, int sideReplicas, Duration timeout, int attempts)
            throws Exception {
        this.trial = trial;
        this.timeout = timeout;
        this.attempts = attempts;
        stage =
                trial.stage(cluster, WorkloadSpec.USUAL.withRate(50).withoutGroup())
                        .expectingErrors();
        stage.apply(Flow.streams(sideReplicas));
        load = trial.closing(new FlowLoad(stage.cluster().contact()));
        apply(Flow.DIAMOND);
    }

    void apply(Flow flow) {
        stage.apply(flow.ddl(timeout, attempts));
        load.follow(flow);
    }

    /**
     * Waits until the figures of the pipeline meet a condition, and returns them. Ends the scenario
     * otherwise.
     */
    PipelineInfo await(String otherwise, Predicate<PipelineInfo> reached)
            throws InterruptedException {
        AtomicReference<@Nullable PipelineInfo> last = new AtomicReference<>();
        boolean met =
                Stage.await(
                        SOON,
                        () -> {
                            PipelineInfo now = load.figures();
                            last.set(now);
                            return now != null && reached.test(now);
                        });
        if (!met) {
            throw new IllegalStateException(otherwise + ": " + last.get());
        }
        return Objects.requireNonNull(last.get());
    }

    /** Waits until more instances have ended. */
    void awaitMoving() throws InterruptedException {
        long before = await("V1: the pipeline does not answer", _ -> true).instances().done();
        await("V1: instances do not end", now -> now.instances().done() >= before + 50);
    }

    /** Waits until all instances have ended, and their outputs are in the streams. */
    void awaitEnded() throws InterruptedException {
        await(
                "W5: not all instances end",
                now -> now.lag() + now.instances().open() + now.unplaced() == 0);
    }

    /** Returns the leader of a partition. */
    Node leader(String stream, int partition) throws InterruptedException {
        int[] index = {ClusterView.NOBODY};
        if (!Stage.await(
                SOON,
                () -> (index[0] = stage.view().leader(stream, partition)) != ClusterView.NOBODY)) {
            throw new IllegalStateException("no node leads " + stream);
        }
        return stage.cluster().node(index[0]);
    }

    void heal() throws Exception {
        stage.heal(false);
        stage.awaitWhole();
    }

    /** Lets all instances end, and checks everything. */
    void finish() throws Exception {
        load.stop();
        try {
            awaitEnded();
        } catch (IllegalStateException e) {
            trial.problem(String.valueOf(e.getMessage())); // the checker names the instances
        }
        List<String> problems = load.judge();
        problems.stream().limit(MAX_PROBLEMS).forEach(trial::problem);
        if (!problems.isEmpty()) {
            Files.write(trial.work().resolve("pipeline-history.txt"), load.lines());
        }
        trial.operated(load.operations());
        trial.note(load.summary());
        load.close();
        stage.finish();
    }
}
