package io.hadron.browser;

import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.StageWorker;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A workflow {@code fulfil} with every construct. The key chooses the path: {@code suspect} needs
 * an approval, an item of {@code sold-out} cannot be picked, and {@code unsent} waits to be
 * shipped.
 */
final class OrderWorkflow implements AutoCloseable {
    private static final String DOCUMENTS =
            """
            {kind: Namespace, metadata: {name: NS}}
            ---
            {kind: Stream, metadata: {namespace: NS, name: orders}}
            ---
            {kind: Stream, metadata: {namespace: NS, name: payments}}
            ---
            kind: Pipeline
            metadata: {namespace: NS, name: fulfil}
            spec:
              input: orders
              triggers: [order.created]
              unique: key
              stages:
                - {name: fraud, outputs: [{name: suspect, optional: true}]}
                - name: approval
                  dependencies: [fraud.suspect]
                  await: {types: [order.approved], timeout: LIMIT}
                - name: charge
                  after: [approval]
                  outputs: [{name: paid, stream: payments}, {name: items, many: true}]
                - {name: pick, each: charge.items}
                - {name: ship, after: [pick], retry: {onUnknown: fail}}
                - {name: refund, onFailure: [pick, ship], dependencies: [charge.paid]}
            """;

    private final ConsoleNode node;
    private final String namespace;
    private final List<StageWorker> workers;

    OrderWorkflow(ConsoleNode node, String namespace, String approvalLimit) {
        this.node = node;
        this.namespace = namespace;
        limitApproval(approvalLimit);
        workers =
                Stream.of("fraud", "charge", "pick", "ship", "refund")
                        .map(stage ->
                                node.client()
                                        .stage(namespace + "/fulfil", stage)
                                        .name(stage + "-service")
                                        .handle(task -> work(stage, task)))
                        .toList();
    }

    private static StageOutcome work(String stage, StageTask task) {
        Event record = Event.record("any", "{}");
        StageOutcome.Done done = StageOutcome.done();
        if (stage.equals("charge")) {
            return done.output("paid", record).outputs("items", List.of(record, record, record));
        }
        return switch (stage + " " + task.root().keyText()) {
            case "fraud suspect" -> done.output("suspect", record);
            case "pick sold-out" -> task.index() == 1 ? StageOutcome.reject("empty shelf") : done;
            case "ship unsent" -> new StageOutcome.RetryLater(Duration.ofHours(3), "no truck");
            default -> done;
        };
    }

    void limitApproval(String limit) {
        node.apply(DOCUMENTS.replace("NS", namespace).replace("LIMIT", limit));
    }

    void publish(String type, String key) {
        node.http(
                "POST",
                "/streams/%s/orders/records?type=%s&key=%s".formatted(namespace, type, key),
                "{}");
    }

    /** Returns when the key's row in the list of instances has the text. */
    void awaitRow(String key, String text) {
        String route = "/pipelines/" + namespace + "/fulfil/instances?key=" + key;
        await().atMost(ConsoleNode.PATIENCE)
                .until(() -> node.http("GET", route, "").contains(text));
    }

    @Override
    public void close() {
        workers.forEach(StageWorker::close);
    }
}
