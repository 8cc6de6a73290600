package io.hadron.cli.demo;

import static io.hadron.cli.demo.DemoRegion.STEPS;

import io.hadron.cli.pipeline.Timeline;
import io.hadron.cli.session.Session;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.operations.Deadline;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.link.Mirroring;
import io.hadron.operations.link.Promotion;
import io.hadron.operations.link.PromotionResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One run of the region demo: orders begin in the cluster eu, and end in the cluster us. */
final class RegionRun {
    private static final List<String> ORDERS =
            IntStream.rangeClosed(1, 100).mapToObj(i -> "order-" + i).toList();
    private static final List<String> EARLY = ORDERS.subList(0, 40);
    private static final List<String> WAITING = ORDERS.subList(EARLY.size(), ORDERS.size());
    private static final String LINK = "eu";
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final long POLL_MS = 50;

    private final Session session;
    private final DemoRegion eu;
    private final DemoRegion us;

    /** The calls of one handler in each region, and the number of orders that they were for. */
    record Step(String step, int eu, int us, long orders) {}

    record Tally(int orders, List<Step> steps, int payments, int shipments, boolean right) {}

    RegionRun(Session session, DemoRegion eu, DemoRegion us) {
        this.session = session;
        this.eu = eu;
        this.us = us;
    }

    Tally run() throws IOException, InterruptedException {
        prepare();
        takeOrders();
        loseRegion();
        finishOrders();
        return tally();
    }

    private void prepare() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(RegionRun.class.getResourceAsStream("region.yaml"))) {
            String documents = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            var _ = eu.admin().apply(ChangeSet.of("region.yaml", documents));
            session.say("\n" + documents.substring(documents.indexOf("kind: Pipeline")));
        }
        String link =
                "{kind: Link, metadata: {name: %s}, spec: {url: \"%s\"}}"
                        .formatted(LINK, eu.node().url());
        var _ = us.admin().apply(ChangeSet.of("eu.yaml", link));
        session.say("us$ hadron link mirror eu '*'");
        var order = new Mirroring.Order(LINK, List.of("*"), "default", false, false, false);
        var _ = session.finish(Mirroring.apply(us, order, false, _ -> {}));
    }

    private void takeOrders() throws InterruptedException {
        eu.startServices();
        eu.publish("order.created", ORDERS);
        await("the orders wait in eu", () -> eu.pipeline().instances().waiting() == ORDERS.size());
        eu.publish("order.approved", EARLY);
        await("eu tracks its shipments", () -> eu.calls("tracking").size() >= EARLY.size());
        session.say(
                "\nIn eu, %d orders are charged. %d of them are approved and shipped, and %d wait."
                        .formatted(ORDERS.size(), EARLY.size(), WAITING.size()));
    }

    private void loseRegion() throws InterruptedException {
        eu.stopServices();
        session.say(
                "Waiting for the copy in us. Work of the last seconds before an outage would repeat, with the same idempotency keys.");
        await("the copy is up to date", () -> Boolean.FALSE.equals(promote(true).json().mayLose()));
        session.say("\n$ kill -9 " + eu.node().pid() + "    # eu is gone");
        eu.node().kill();
        session.say("us$ hadron link promote eu --accept-loss --yes");
        Report<PromotionResult> promotion = promote(false);
        if (!promotion.json().promoted()) {
            throw OperationFailure.failed(
                    "the mirrors were not promoted: " + String.join(" ", promotion.notes()),
                    "see the nodes' logs");
        }
        session.say("Promoted " + String.join(", ", promotion.json().streams()) + ".");
    }

    private Report<PromotionResult> promote(boolean dryRun) {
        return Promotion.run(us, new Promotion.Order(LINK, List.of(), true, dryRun), _ -> {});
    }

    private void finishOrders() throws InterruptedException {
        session.say("us$ hadron pipeline resume fulfil    # a forced promotion pauses it");
        us.admin().pipelines().resume(DemoRegion.PIPELINE);
        us.startServices();
        await("the orders wait in us", () -> us.pipeline().instances().waiting() == WAITING.size());
        session.say("\nThe " + WAITING.size() + " orders now wait in us, and are approved there.");
        us.publish("order.approved", WAITING);
        await(
                "us ships and tracks the orders",
                () ->
                        us.calls("tracking").containsAll(WAITING)
                                && us.pipeline().instances().open() == 0);
        us.stopServices();
        PipelineAdmin admin = us.admin().pipelines();
        var last = InstanceFilter.ALL.withKey(WAITING.getLast());
        String id = admin.instances(DemoRegion.PIPELINE, last).getFirst().id();
        session.say("\nus$ hadron pipeline show fulfil " + id);
        session.say(
                Timeline.text(
                        DemoRegion.PIPELINE,
                        admin.instance(DemoRegion.PIPELINE, id),
                        us.pipeline()));
    }

    private Tally tally() {
        List<String> payments = us.keys("payments");
        List<String> shipments = us.keys("shipments");
        return new Tally(
                ORDERS.size(),
                STEPS.stream().map(this::step).toList(),
                payments.size(),
                shipments.size(),
                Stream.concat(STEPS.stream().map(this::allCalls), Stream.of(payments, shipments))
                        .allMatch(RegionRun::hasEachOrderOnce));
    }

    private Step step(String name) {
        return new Step(
                name,
                eu.calls(name).size(),
                us.calls(name).size(),
                allCalls(name).stream().distinct().count());
    }

    private List<String> allCalls(String step) {
        return Stream.concat(eu.calls(step).stream(), us.calls(step).stream()).toList();
    }

    private static boolean hasEachOrderOnce(List<String> orders) {
        return orders.size() == ORDERS.size() && orders.containsAll(ORDERS);
    }

    private static void await(String goal, BooleanSupplier reached) throws InterruptedException {
        Deadline deadline = Deadline.after(PATIENCE);
        while (!reached.getAsBoolean()) {
            if (deadline.isOver()) {
                throw OperationFailure.failed(
                        "gave up waiting until " + goal, "see the nodes' logs");
            }
            Thread.sleep(POLL_MS);
        }
    }
}
