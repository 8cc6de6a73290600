package io.hadron.browser;

import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageWorker;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.PipelineInfo;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A pipeline {@code fulfil} whose stage {@code charge} fails for chosen keys. */
final class Fulfilment implements AutoCloseable {
    private static final String DOCUMENTS =
            """
            kind: Namespace
            metadata: {name: NS}
            ---
            kind: Stream
            metadata: {namespace: NS, name: orders}
            ---
            kind: Stream
            metadata: {namespace: NS, name: payments}
            ---
            kind: Pipeline
            metadata: {namespace: NS, name: fulfil}
            spec:
              input: orders
              stages:
                - name: charge
                  retry: {maxAttempts: 2, backoff: {from: 10ms, to: 10ms}}
                  outputs: [{name: paid, stream: payments}]
                - {name: ship, dependencies: [charge.paid]}
            """;

    private final HadronClient client;
    private final String pipeline;
    private final Publisher publisher;
    private final List<StageWorker> workers;
    private final Map<String, StageOutcome> failures = new ConcurrentHashMap<>();

    Fulfilment(ConsoleNode node, String namespace) {
        this(node, namespace, "card-service");
    }

    Fulfilment(ConsoleNode node, String namespace, String worker) {
        node.apply(DOCUMENTS.replace("NS", namespace));
        client = node.client();
        pipeline = namespace + "/fulfil";
        publisher = client.publisher(namespace + "/orders");
        StageOutcome paid =
                StageOutcome.done().output("paid", Event.record("receipt", "paid in full"));
        workers =
                List.of(
                        client.stage(pipeline, "charge")
                                .name(worker)
                                .handle(task -> failures.getOrDefault(task.root().keyText(), paid)),
                        client.stage(pipeline, "ship").handle(_ -> StageOutcome.done()));
    }

    void publish(String key, int count) {
        for (int i = 0; i < count; i++) {
            var _ = publisher.publishAsync(Event.record(key, "{\"total\":49}"));
        }
        publisher.flush();
    }

    void fail(String key, int count, StageOutcome outcome) {
        failures.put(key, outcome);
        publish(key, count);
    }

    /** Returns when the orders have used up their attempts. */
    void park(String key, int count, String reason) {
        long parked = figures().instances().parked() + count;
        fail(key, count, StageOutcome.retryLater(reason));
        await().atMost(ConsoleNode.PATIENCE).until(() -> figures().instances().parked() == parked);
    }

    /** Lets all later attempts succeed. */
    void mend() {
        failures.clear();
    }

    void awaitDone(long count) {
        await().atMost(ConsoleNode.PATIENCE).until(() -> figures().instances().done() >= count);
    }

    String firstId() {
        return client.admin().pipelines().instances(pipeline, InstanceFilter.ALL).getFirst().id();
    }

    PipelineInfo figures() {
        return client.admin().pipelines().describe(pipeline);
    }

    @Override
    public void close() {
        workers.forEach(StageWorker::close);
        publisher.close();
    }
}
