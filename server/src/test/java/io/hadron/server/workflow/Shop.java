package io.hadron.server.workflow;

import static io.hadron.client.StageOutcome.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.StageWorker;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.server.system.RunningNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * An order workflow with its own streams and workers. The value of an order is its number of items,
 * and orders whose key begins with "suspect" need an approval.
 */
final class Shop implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final AtomicInteger SHOPS = new AtomicInteger();
    private static final String ORDER =
            """
            input: NAME, triggers: [order.created], unique: key, maxParallel: 1, stages: [
              {name: fraud, outputs: [{name: suspect, optional: true}]},
              {name: approval, dependencies: [fraud.suspect],
                await: {types: [order.approved], timeout: 2d}},
              {name: charge, after: [approval], retry: {maxAttempts: 1},
                outputs: [{name: paid, stream: NAME-out}, {name: items, many: true}]},
              {name: pick, each: charge.items, outputs: [{name: picked, optional: true}]},
              {name: ship, dependencies: [pick.picked], outputs: [{name: sent, stream: NAME-out}]},
              {name: refund, onFailure: [pick, ship],
                dependencies: [charge.paid, ship.sent, pick.picked],
                outputs: [{name: back, stream: NAME-out}]}]
            """;

    final String name = "shop" + SHOPS.incrementAndGet();

    private final RunningNode node;
    private final Map<String, StageHandler> handlers = new ConcurrentHashMap<>();
    private final Queue<StageTask> tasks = new ConcurrentLinkedQueue<>();
    private final List<StageWorker> workers = new ArrayList<>();

    Shop(RunningNode node) {
        this.node = node;
        node.apply("Stream", name, "partitions: 2");
        node.apply("Stream", name + "-out", "");
        revise();
        on(
                "fraud",
                task ->
                        task.root().keyText().startsWith("suspect")
                                ? done().output("suspect", event(""))
                                : done());
        on(
                "charge",
                task ->
                        charged(
                                numbers(Integer.parseInt(task.root().valueText())).stream()
                                        .map(Shop::event)
                                        .toList()));
        on("pick", Shop::pick);
        on("ship", task -> done().output("sent", event("sent " + picked(task))));
        on("refund", task -> done().output("back", event("back " + picked(task))));
    }

    /** Applies the workflow, with pairs of a text and its replacement. */
    void revise(String... changes) {
        String spec = ORDER;
        for (int i = 0; i < changes.length; i += 2) {
            assertThat(spec).contains(changes[i]);
            spec = spec.replace(changes[i], changes[i + 1]);
        }
        node.apply("Pipeline", name, spec.replace("NAME", name));
    }

    void on(String stage, StageHandler handler) {
        handlers.put(stage, handler);
    }

    void open() {
        handlers.keySet().forEach(this::work);
    }

    void work(String... stages) {
        for (String stage : stages) {
            workers.add(
                    node.client
                            .stage(name, stage)
                            .onError((_, _) -> {})
                            .handle(task -> {
                                tasks.add(task);
                                return handlers.get(stage).handle(task);
                            }));
        }
    }

    PipelineAdmin admin() {
        return node.client.admin().pipelines();
    }

    PipelineInfo.Instances figures() {
        return admin().describe(name).instances();
    }

    /** Returns the id of the order's instance. */
    String order(String key, int items) {
        return publish(Event.ofType("order.created", Integer.toString(items)).key(key));
    }

    void approve(String key) {
        publish(Event.ofType("order.approved", "yes").key(key));
    }

    private String publish(Event event) {
        try (Publisher publisher = node.client.publisher(name)) {
            var receipt = publisher.publish(event.partition(1));
            return receipt.partition() + "/" + receipt.offset();
        }
    }

    InstanceInfo reaches(String id, String state) {
        return until(
                id, instance -> assertThat(instance.state()).as("%s", instance).isEqualTo(state));
    }

    InstanceInfo until(String id, Consumer<InstanceInfo> check) {
        soon(() -> check.accept(admin().instance(name, id)));
        return admin().instance(name, id);
    }

    List<StageTask> tasks(String stage) {
        return tasks.stream().filter(task -> task.stage().equals(stage)).toList();
    }

    List<String> outputs() {
        soon(() ->
                assertThat(admin().describe(name))
                        .matches(info -> info.unanswered().isEmpty() && info.unplaced() == 0));
        return node.records(name + "-out").stream().map(Message::valueText).toList();
    }

    static void soon(Runnable check) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(25))
                .ignoreExceptionsInstanceOf(HadronException.NotFound.class)
                .untilAsserted(check::run);
    }

    static InstanceInfo.Stage stage(InstanceInfo instance, String name) {
        return instance.stages().stream()
                .filter(stage -> stage.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    static StageOutcome.Done charged(List<Event> items) {
        return done().output("paid", event("paid")).outputs("items", items);
    }

    static StageOutcome.Done pick(StageTask task) {
        return done().output("picked", event(task.item().valueText()));
    }

    static List<String> picked(StageTask task) {
        return task.inputLists().getOrDefault("pick.picked", List.of()).stream()
                .map(Message::valueText)
                .toList();
    }

    static Event event(String value) {
        return Event.ofType("shop.result", value);
    }

    static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    @Override
    public void close() {
        workers.forEach(StageWorker::close);
        workers.clear();
    }
}
