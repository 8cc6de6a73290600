package io.hadron.harness.scenario;

import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.harness.cluster.Node;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/** The steps that F100 and F107 share: one node is filled with instances, and killed. */
record CrowdedNode(Trial trial, Node node, PipelineWatch watch) {
    static final int HEAP_MIB = 1_024;
    static final Duration PATIENCE = Duration.ofMinutes(10);

    /** Publishes events, and returns their offsets. The broker takes offsets too. */
    int[] fill(String stream, int count, IntFunction<Event> events) {
        int[] offsets = new int[count];
        AtomicLong failed = new AtomicLong();

        try (Publisher publisher =
                watch.client()
                        .publisher(
                                stream,
                                PublisherOptions.defaults().withDeliveryTimeout(PATIENCE))) {
            for (int i = 0; i < count; i++) {
                int id = i;
                publisher.publish(
                        events.apply(id),
                        ReceiptCallback.of(
                                stream,
                                receipt -> offsets[id] = (int) receipt.offset(),
                                _ -> failed.incrementAndGet()));
            }
            publisher.flush();
        }
        if (failed.get() > 0) {
            throw new IllegalStateException(failed + " events were not stored");
        }
        return offsets;
    }

    /** Kills and starts the node in each round. All instances must still be open. */
    void restart(int count) throws Exception {
        for (int round = 0; round < trial.rounds(); round++) {
            node.kill();
            long began = System.nanoTime();
            node.start();
            double ready = secondsSince(began);
            PipelineInfo first = watch.figures();
            trial.note(
                    "after kill -9 the node is ready in %.1f s, and the pipeline answers in %.1f s (goal: 10 s)"
                            .formatted(ready, secondsSince(began)));
            trial.expect(
                    first.instances().open() == count && first.instances().started() == count,
                    "W3: after the restart there are " + first.instances());
        }
    }

    void noteHeap(long empty, long full) throws Exception {
        trial.note(
                "live heap after a collection: %d MB without the instances, %d MB with them, %d MB after the restart (goal: 400 MB)"
                        .formatted(
                                empty / 1_000_000, full / 1_000_000, node.liveHeap() / 1_000_000));
    }

    static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
