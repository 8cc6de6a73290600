package io.hadron.harness.scenario;

import io.hadron.client.Consumer;
import io.hadron.client.DeliveryBatch;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.FlowLoad;
import io.hadron.harness.workload.WorkloadSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * F100: a million instances wait on one partition of one node. Heap and times are reported, not
 * judged.
 */
final class ManyInstances {
    private static final String NAME = "many";
    private static final String OUT = "many-out";
    private static final int EVENT_BYTES = 1_024;
    private static final int HEAP_MIB = 1_024;
    private static final int SAMPLE = 5_000;
    private static final int LOOKUPS = 500;
    private static final int CONSUMED = 300_000;
    private static final int PASSES = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(10);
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
    private final int count;

    /** The offset of each event, from its receipt. The broker takes offsets too. */
    private final int[] offsets;

    private int groups;

    private ManyInstances(Trial trial) throws Exception {
        this.trial = trial;
        count = trial.isShort() ? 100_000 : 1_000_000;
        offsets = new int[count];
        stage =
                trial.stage(
                                ClusterOptions.direct(1),
                                WorkloadSpec.USUAL.withRate(50).withoutGroup(),
                                node -> node.heap(HEAP_MIB))
                        .expectingErrors();
        admin = stage.client().admin().pipelines();
    }

    static void play(Trial trial) throws Exception {
        new ManyInstances(trial).run();
    }

    private void run() throws Exception {
        Node node = stage.cluster().node(0);
        stage.apply(STREAMS);
        fill();
        double without = consumeRate();
        long empty = node.liveHeap();
        long began = System.nanoTime();
        stage.apply(PIPELINE);
        await("W3: not all events start an instance", now -> now.instances().open() >= count);
        trial.note("%d instances of 1 KiB started in %.1f s".formatted(count, secondsSince(began)));
        long full = node.liveHeap();
        double with = consumeRate();
        trial.note(
                "a group consumes %.0f records/s without the instances and %.0f with them: %.2f times (goal: 0.8); the best of %d passes each"
                        .formatted(without, with, with / without, PASSES));
        for (int round = 0; round < trial.rounds(); round++) {
            node.kill();
            began = System.nanoTime();
            node.start();
            double ready = secondsSince(began);
            PipelineInfo first = await("V1: the pipeline does not answer", _ -> true);
            trial.note(
                    "after kill -9 the node is ready in %.1f s, and the pipeline answers in %.1f s (goal: 10 s)"
                            .formatted(ready, secondsSince(began)));
            trial.expect(
                    first.instances().open() == count && first.instances().started() == count,
                    "W3: after the restart there are " + first.instances());
        }
        trial.note(
                "live heap after a collection: %d MB without the instances, %d MB with them, %d MB after the restart (goal: 400 MB)"
                        .formatted(
                                empty / 1_000_000, full / 1_000_000, node.liveHeap() / 1_000_000));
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

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    /** Returns bytes that cannot be compressed, and differ for each event. */
    private static byte[] value(int id) {
        byte[] bytes = new byte[EVENT_BYTES];
        new SplittableRandom(id).nextBytes(bytes);
        return bytes;
    }

    private void fill() {
        AtomicLong failed = new AtomicLong();

        try (Publisher publisher =
                stage.client()
                        .publisher(
                                NAME, PublisherOptions.defaults().withDeliveryTimeout(PATIENCE))) {
            for (int i = 0; i < count; i++) {
                int id = i;
                publisher.publish(
                        Event.ofType("many.wanted", value(id)).key("key-" + id).id(id),
                        ReceiptCallback.of(
                                NAME,
                                receipt -> offsets[id] = (int) receipt.offset(),
                                _ -> failed.incrementAndGet()));
            }
            publisher.flush();
        }
        if (failed.get() > 0) {
            throw new IllegalStateException(failed + " events were not stored");
        }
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
                best = Math.max(best, got / secondsSince(began));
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
            await("W5: instances do not end", now -> now.instances().done() >= SAMPLE);
        }
        PipelineInfo.Instances end =
                await("W1: outputs are not placed", now -> now.unplaced() == 0).instances();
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

    private PipelineInfo await(String otherwise, Predicate<PipelineInfo> reached)
            throws InterruptedException {
        AtomicReference<@Nullable PipelineInfo> last = new AtomicReference<>();
        boolean met =
                Stage.await(
                        PATIENCE,
                        () -> {
                            try {
                                PipelineInfo now = admin.describe(NAME);
                                last.set(now);
                                return now.unanswered().isEmpty() && reached.test(now);
                            } catch (HadronException e) {
                                return false; // the node is starting
                            }
                        });
        if (!met) {
            throw new IllegalStateException(otherwise + ": " + last.get());
        }
        return Objects.requireNonNull(last.get());
    }
}
