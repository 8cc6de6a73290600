package io.hadron.harness.scenario;

import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.workload.Flow;
import io.hadron.harness.workload.FlowLoad;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * F83: a stage returns results that must not be committed. Its instances are parked, survive a
 * kill, and end after a retry.
 */
final class BadResults {
    private static final List<String> KINDS =
            List.of("undeclared", "missing", "oversize", "huge", "throws", "rejects");
    private static final int ATTEMPTS = 3;

    private final FlowRun run;
    private volatile boolean repaired;

    private BadResults(Trial trial) throws Exception {
        run = new FlowRun(trial, ClusterOptions.direct(3), 3, Duration.ofMinutes(1), ATTEMPTS);
        run.load.behave(this::handle);
    }

    static void play(Trial trial) throws Exception {
        var scenario = new BadResults(trial);
        for (int round = 0; round < trial.rounds(); round++) {
            scenario.round(trial);
        }
        scenario.run.finish();
    }

    private void round(Trial trial) throws Exception {
        repaired = false;
        PipelineAdmin admin = run.stage.client().admin().pipelines();
        Map<String, String> kinds = new LinkedHashMap<>();
        for (String kind : KINDS) {
            kinds.put(run.load.publish(kind, kind), kind);
            run.load.publish(kind, "plain");
            run.load.publish("healthy", "plain");
        }
        String doomed = run.load.publish("cancelled", "throws");
        awaitParked();
        run.leader(Flow.INPUT, trial.random().nextInt(3)).kill();
        awaitParked();
        run.heal();
        kinds.forEach((id, kind) -> {
            InstanceInfo instance = admin.instance(Flow.PIPELINE, id);
            InstanceInfo.Stage left =
                    instance.stages().stream()
                            .filter(stage -> stage.name().equals("left"))
                            .findFirst()
                            .orElseThrow();
            // A handler that has returned has had its effect, so only one that throws runs again.
            trial.expect(
                    left.state().equals("PARKED")
                            && left.attempts() == (kind.equals("throws") ? ATTEMPTS : 1),
                    "W5: the result '" + kind + "' has left its stage as " + left);
        });
        run.load.cancel(doomed);
        repaired = true;
        long retried = admin.retryParked(Flow.PIPELINE, "");
        trial.expect(
                retried == KINDS.size(),
                "W5: " + retried + " instances were retried, not " + KINDS.size());
        run.awaitEnded();
    }

    /** Only the parked instances stay open, and one instance behind each of their keys. */
    private void awaitParked() throws InterruptedException {
        run.await(
                "W5: bad results do not park exactly their instances",
                now ->
                        now.lag() == 0
                                && now.instances().parked() == KINDS.size() + 1
                                && now.instances().open() == 2L * KINDS.size() + 1);
    }

    private StageOutcome handle(StageTask task, String call, StageOutcome.Done usual) {
        String kind = FlowLoad.word(task);
        if (repaired || !task.stage().equals("left") || !KINDS.contains(kind)) {
            return usual;
        }
        run.load.mustBeRefused(call);
        // One output is always valid, and must not appear either.
        var half =
                new StageOutcome.Done(
                        Map.of("one", FlowLoad.output(task, "one", call, "")), usual.notices());
        return switch (kind) {
            case "undeclared" -> usual.output("extra", FlowLoad.output(task, "extra", call, ""));
            case "missing" -> half;
            // Only the broker knows the limit of the stream.
            case "oversize" ->
                    half.output("two", FlowLoad.output(task, "two", call, "x".repeat(300 << 10)));
            case "huge" ->
                    half.output("two", FlowLoad.output(task, "two", call, "x".repeat(5 << 20)));
            case "rejects" -> StageOutcome.reject("planned");
            default -> throw new IllegalStateException("planned");
        };
    }
}
