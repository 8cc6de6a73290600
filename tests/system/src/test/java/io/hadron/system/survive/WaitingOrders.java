package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.cli.CliRun;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.PipelineInfo;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The user of a workflow whose orders wait for an approval, and are then shipped. */
final class WaitingOrders implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final String DOCUMENTS =
            """
            {kind: Namespace, metadata: {name: TEAM}}
            ---
            {kind: Stream, metadata: {namespace: TEAM, name: orders}, spec: {partitions: 1}}
            ---
            kind: Pipeline
            metadata: {namespace: TEAM, name: fulfil}
            spec:
              input: orders
              triggers: [created]
              unique: key
              stages:
                - {name: approval, await: {types: [approved], timeout: LIMIT}}
                - {name: ship, after: [approval]}
            """;

    final HadronClient client;
    private final String url;
    private final String team;

    WaitingOrders(RealCluster cluster, String team) {
        this.url = "hadron://" + cluster.addresses();
        this.team = team;
        this.client = cluster.connect();
    }

    CliRun say(String command) {
        return run(command, "");
    }

    void apply(String documents) {
        run("apply -f -", documents);
    }

    private CliRun run(String command, String input) {
        CliRun run = CliRun.at(url).input(input).run(command.split(" "));
        assertThat(run.code()).as("%s: %s%s", command, run.out(), run.err()).isZero();
        return run;
    }

    void define(String timeout) {
        apply(DOCUMENTS.replace("TEAM", team).replace("LIMIT", timeout));
    }

    void create(int from, int to) {
        long before = figures().started();
        publish("created", IntStream.range(from, to));
        until(now -> now.started() == before + to - from);
    }

    void publish(String type, IntStream orders) {
        publish(orders.mapToObj(order -> event(type, order)));
    }

    static Event event(String type, int order) {
        return Event.ofType(type, Integer.toString(order)).key("order-" + order);
    }

    void publish(Stream<Event> events) {
        List<HadronException> failures = new CopyOnWriteArrayList<>();
        ReceiptCallback callback = ReceiptCallback.of("", _ -> {}, failures::add);
        try (Publisher publisher = client.publisher(team + "/orders")) {
            events.forEach(event -> publisher.publish(event, callback));
            publisher.flush();
        }
        assertThat(failures).isEmpty();
    }

    /** Approves orders, and checks that exactly these are shipped, each with its own event. */
    void approve(IntStream orders) {
        List<Integer> approved = orders.boxed().toList();
        long before = figures().done();
        Set<Integer> shipped = ConcurrentHashMap.newKeySet();
        try (var _ =
                client.stage(team + "/fulfil", "ship")
                        .maxInFlight(256)
                        .handle(task -> {
                            shipped.add(
                                    Integer.valueOf(
                                            new String(
                                                    Objects.requireNonNull(task.root().value()),
                                                    StandardCharsets.UTF_8)));
                            return StageOutcome.done();
                        })) {
            publish("approved", approved.stream().mapToInt(Integer::intValue));
            until(now -> now.done() == before + approved.size());
        }
        assertThat(shipped).isEqualTo(Set.copyOf(approved));
    }

    PipelineInfo.Instances figures() {
        return until(_ -> true);
    }

    PipelineInfo.Instances until(Predicate<PipelineInfo.Instances> condition) {
        return await().atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(HadronException.class)
                .until(
                        () -> client.admin().pipelines().describe(team + "/fulfil"),
                        now -> now.unanswered().isEmpty() && condition.test(now.instances()))
                .instances();
    }

    @Override
    public void close() {
        client.close();
    }
}
