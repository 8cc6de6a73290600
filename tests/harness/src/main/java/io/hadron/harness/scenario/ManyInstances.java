package io.hadron.harness.scenario;

import io.hadron.client.Consumer;
import io.hadron.client.DeliveryBatch;
import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.FlowLoad;
import io.hadron.harness.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * F100: a million instances wait on one partition of one node. Heap and times are reported, not
 * judged.
 */
final class ManyInstances {
    private static final String NAME = "many";
    private static final String OUT = "many-out";
    private static final int EVENT_BYTES = 1_024;
    private static final int SAMPLE = 5_000;
    private static final int LOOKUPS = 500;
    private static final int CONSUMED = 300_000;
    private static final int PASSES = 3;
    private static final String STREAMS =
            """
            {kind: Stream, metadata: {name: many}}
            ---
            {kind: Stream, metadata: {name: many-out}}
            """;
    private static final String PIPELINE =
            """
            kind: Pipeline
            metadata: {name: many}
            spec:
              input: many
              start: first
              maxParallel: 1000000
              stages: [{name: work, outputs: [{name: result, stream: many-out}]}]
            """;

    private final Trial trial;
    private final Stage stage;
    private final PipelineAdmin admin;
    private final PipelineWatch watch;
    private final CrowdedNode crowded;
    private final int count;

    /** The offset of each event. */
    private final int[] offsets;

    private int groups;

    private ManyInstances(Trial trial) throws Exception {
        this.trial = trial;
        count = trial.isShort() ? 100_000 : 1_000_000;
        stage =
                trial.stage(
                                ClusterOptions.direct(1),
                                WorkloadSpec.USUAL.withRate(50).withoutGroup(),
                                node -> node.heap(CrowdedNode.HEAP_MIB))
                        .expectingErrors();
        admin = stage.client().admin().pipelines();
        watch = new PipelineWatch(stage.cluster(), stage.client(), NAME, CrowdedNode.PATIENCE);
        crowded = new CrowdedNode(trial, stage.cluster().node(0), watch);
        stage.apply(STREAMS);
        offsets =
                crowded.fill(
                        NAME,
                        count,
                        id -> Event.ofType("many.wanted", value(id)).key("key-" + id).id(id));
    }

    static void play(Trial trial) throws Exception {
        new ManyInstances(trial).run();
    }

    private void run() throws Exception {
        Node node = stage.cluster().node(0);
        double without = consumeRate();
        long empty = node.liveHeap();
        long began = System.nanoTime();
        stage.apply(PIPELINE);
        watch.await("W3: not all events start an instance", now -> now.instances().open() >= count);
        trial.note(
                "%d instances of 1 KiB started in %.1f s"
                        .formatted(count, CrowdedNode.secondsSince(began)));
        long full = node.liveHeap();
        double with = consumeRate();
        trial.note(
                "a group consumes %.0f records/s without the instances and %.0f with them: %.2f times (goal: 0.8); the best of %d passes each"
                        .formatted(without, with, with / without, PASSES));
        crowded.restart(count);
        crowded.noteHeap(empty, full);
        IntStream.iterate(count - 1, id -> id >= 0, id -> id - count / LOOKUPS)
                .filter(id ->
                        !String.valueOf(id)
                                .equals(admin.instance(NAME, "0/" + offsets[id]).event().id()))
                .findFirst()
                .ifPresent(id ->
                        trial.problem(
                                "W2: the instance 0/"
                                        + offsets[id]
                                        + " does not have the event "
                                        + id));
        completeSample();
        trial.operated(count);
        stage.finish();
    }

    /** Returns bytes that cannot be compressed, and differ for each event. */
    private static byte[] value(int id) {
        byte[] bytes = new byte[EVENT_BYTES];
        new SplittableRandom(id).nextBytes(bytes);
        return bytes;
    }

    /** Returns the best rate of several new groups, since other processes disturb single passes. */
    private double consumeRate() {
        int wanted = Math.min(count, CONSUMED);
        double best = 0;
        for (int pass = 0; pass < PASSES; pass++) {
            String group = "many-" + groups++;
            stage.apply(
                    "{kind: Group, metadata: {name: "
                            + group
                            + "}, spec: {stream: many, start: first}}");
            try (Consumer consumer =
                    stage.client().subscription(NAME).group(group).maxInFlight(4_096).open()) {
                long began = System.nanoTime();
                int got = 0;
                while (got < wanted) {
                    DeliveryBatch batch = consumer.pollBatch(1_024, FlowRun.SOON);
                    if (batch.isEmpty()) {
                        throw new IllegalStateException("V1: the group gets no records");
                    }
                    got += batch.size();
                    batch.ackAll();
                }
                best = Math.max(best, got / CrowdedNode.secondsSince(began));
            }
            stage.client().admin().delete(List.of(new ObjectRef("Group", "default", group)), true);
        }
        return best;
    }

    private void completeSample() throws InterruptedException {
        AtomicLong wrong = new AtomicLong();
        try (var _ =
                stage.client()
                        .stage(NAME, "work")
                        .maxInFlight(64)
                        .handle(task -> {
                            int id = Integer.parseInt(String.valueOf(task.root().id()));
                            if (offsets[id] != task.root().offset()
                                    || !Arrays.equals(task.root().value(), value(id))) {
                                wrong.incrementAndGet();
                            }
                            return StageOutcome.done()
                                    .output("result", Event.ofType("many.done", task.instance()));
                        })) {
            watch.await("W5: instances do not end", now -> now.instances().done() >= SAMPLE);
        }
        PipelineInfo.Instances end =
                watch.await("W1: outputs are not placed", now -> now.unplaced() == 0).instances();
        List<String> outputs = new ArrayList<>();
        FlowLoad.read(stage.client(), OUT, output -> outputs.add(FlowLoad.instanceOf(output)));
        trial.expect(wrong.get() == 0, "W2: " + wrong + " handlers got a wrong event");
        trial.expect(
                outputs.size() == end.done() && Set.copyOf(outputs).size() == outputs.size(),
                "W1: " + outputs.size() + " outputs for " + end);
        trial.expect(
                end.open() + end.done() == count, "W3: " + count + " events have become " + end);
        trial.note(
                "%d instances all over the partition looked up, the oldest %d completed"
                        .formatted(LOOKUPS, end.done()));
    }
}
