package io.hadron.bench.waiting;

import io.hadron.bench.load.BulkPublish;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.PipelineInfo;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;

/** A workflow on one partition, whose orders wait for their approval. */
final class Orders implements AutoCloseable {
    private static final String DOCUMENTS =
            """
            {kind: Stream, metadata: {name: orders}, spec: {partitions: 1}}
            ---
            kind: Pipeline
            metadata: {name: fulfil}
            spec:
              input: orders
              start: first
              triggers: [order.created]
              unique: key
              stages:
                - {name: approval, await: {types: [order.approved], timeout: 7d}}
            """;
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final HadronClient client;

    Orders(String url) {
        client = HadronClient.connect(url);
    }

    void define() {
        client.admin().apply(ChangeSet.of("bench", DOCUMENTS));
    }

    /**
     * Creates the orders from one number up to, but without, another. Waits for their instances.
     */
    void create(int from, int to) {
        long before = figures().waiting();
        publish("order.created", from, to);
        await(PipelineInfo.Instances::waiting, before + to - from);
    }

    /** Approves an order, and waits until this many are done. */
    void approve(int order, long done) {
        publish("order.approved", order, order + 1);
        await(PipelineInfo.Instances::done, done);
    }

    PipelineInfo.Instances figures() {
        return await(PipelineInfo.Instances::open, 0);
    }

    private void publish(String type, int from, int to) {
        BulkPublish.send(
                client,
                "orders",
                to - from,
                i -> Event.ofType(type, "{}").key("order-" + (from + i)));
    }

    private PipelineInfo.Instances await(
            ToLongFunction<PipelineInfo.Instances> figure, long least) {
        long begun = System.nanoTime();
        while (true) {
            PipelineInfo now = client.admin().pipelines().describe("fulfil");
            if (now.unanswered().isEmpty() && figure.applyAsLong(now.instances()) >= least) {
                return now.instances();
            }
            if (System.nanoTime() - begun > PATIENCE_NANOS) {
                throw new IllegalStateException(
                        "the pipeline does not reach " + least + " instances: " + now);
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
