package io.hadron.cli.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.pipeline.PipelineText;
import io.hadron.cli.pipeline.Timeline;
import io.hadron.cli.session.Session;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.pipeline.PipelineStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** One run of the pipeline demo. */
final class OrderRun {
    static final String PIPELINE = "shop/fulfil";
    private static final long PATIENCE_SECONDS = 120;
    private static final long POLL_MS = 20;

    private final Session session;
    private final DemoNode node;
    private final List<DemoInput.Line> flights;
    private final List<TicketOrder> orders;
    private final TicketServices services = new TicketServices();

    OrderRun(Session session, DemoNode node, List<DemoInput.Line> flights) {
        this.session = session;
        this.node = node;
        this.flights = flights;
        this.orders = IntStream.range(0, flights.size()).mapToObj(TicketOrder::new).toList();
    }

    /** Returns whether each order was shipped or refunded, once. */
    boolean run(Path documents) throws IOException, InterruptedException {
        try (HadronClient hadron =
                        HadronClient.builder(node.url()).name("demo").onNotice(_ -> {}).connect();
                Publisher input = hadron.publisher(apply(hadron, documents))) {
            PipelineAdmin admin = hadron.admin().pipelines();
            services.start(hadron);
            publish(input);
            await(admin, now -> now.instances().done() >= orders.size() / 4);
            node.kill();
            session.say(
                    "kill -9 of the node, after "
                            + Figures.count(services.calls())
                            + " calls of handlers.");
            node.restart();
            release(admin, input);
            PipelineInfo end = await(admin, now -> now.instances().open() + now.unplaced() == 0);
            showFirst(admin, InstanceFilter.ALL.withKey(TicketOrder.EVENTFUL.key()), end);
            return check(hadron);
        }
    }

    /** Applies the documents, and returns the pipeline's input. */
    private static String apply(HadronClient hadron, Path documents) throws IOException {
        var _ =
                hadron.admin()
                        .apply(ChangeSet.of(documents.toString(), Files.readString(documents)));
        return "shop/orders";
    }

    private void publish(Publisher input) {
        for (TicketOrder order : orders) {
            Event created = Event.ofType("order.created", flights.get(order.number()).value());
            var _ = input.publishAsync(created.key(order.key()).id(order.number()));
            if (order.isApprovedEarly()) {
                approve(input, order);
            }
        }
        input.flush();
        long early = orders.stream().filter(TicketOrder::isApprovedEarly).count();
        session.say(
                "Published "
                        + Figures.count(orders.size())
                        + " orders, and "
                        + Figures.count(early)
                        + " approvals that come before their wait.");
    }

    private static void approve(Publisher input, TicketOrder order) {
        var _ = input.publishAsync(Event.ofType("order.approved", "{}").key(order.key()));
    }

    /** Shows the orders that need a person, then retries or approves them. */
    private void release(PipelineAdmin admin, Publisher input) throws InterruptedException {
        List<TicketOrder> late = orders.stream().filter(TicketOrder::isApprovedLate).toList();
        PipelineInfo stuck =
                await(
                        admin,
                        now ->
                                now.instances().started() == orders.size()
                                        && now.instances().waiting() == late.size()
                                        && now.instances().open()
                                                == late.size() + now.instances().parked());
        session.say("\n$ hadron pipeline list\n" + PipelineText.of(PipelineStatus.of(stuck)));
        showFirst(admin, InstanceFilter.PARKED, stuck);
        services.repairCards();
        session.say(
                "The card service is repaired.\n$ hadron pipeline retry "
                        + PIPELINE
                        + " --parked\n"
                        + admin.retryParked(PIPELINE, "")
                        + " retried.\n");
        late.forEach(order -> approve(input, order));
        input.flush();
        session.say("Approved the " + Figures.count(late.size()) + " waiting orders.\n");
    }

    private void showFirst(PipelineAdmin admin, InstanceFilter filter, PipelineInfo figures) {
        var found = admin.instances(PIPELINE, filter);
        if (!found.isEmpty()) {
            String id = found.getFirst().id();
            session.say("$ hadron pipeline show " + PIPELINE + " " + id);
            session.say(Timeline.text(PIPELINE, admin.instance(PIPELINE, id), figures));
        }
    }

    private static PipelineInfo await(PipelineAdmin admin, Predicate<PipelineInfo> reached)
            throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        PipelineInfo now = admin.describe(PIPELINE);
        while (!now.unanswered().isEmpty() || !reached.test(now)) {
            if (System.nanoTime() - deadline > 0) {
                throw OperationFailure.failed(
                        "the pipeline does not finish:\n" + PipelineText.of(PipelineStatus.of(now)),
                        "see the node's log");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            now = admin.describe(PIPELINE);
        }
        return now;
    }

    private boolean check(HadronClient hadron) {
        ObjectNode result =
                Json.object().put("orders", orders.size()).put("handlerCalls", services.calls());
        StringBuilder text = new StringBuilder();
        boolean right = true;
        for (OrderStream stream : OrderStream.values()) {
            List<String> values = read(hadron, stream.path());
            long served = stream.ordersIn(orders, values);
            right &= stream.isRight(orders, values);
            result.putObject(stream.path()).put("records", values.size()).put("orders", served);
            text.append(
                    String.format(
                            Locale.ROOT,
                            "%-16s%,d records for %,d orders%n",
                            stream.path(),
                            values.size(),
                            served));
        }
        String verdict =
                right
                        ? "Every step happened once, in "
                                + Figures.count(services.calls())
                                + " calls of handlers: each order was shipped or refunded.\n"
                        : "WRONG: steps are missing or repeated.\n";
        session.output().object(result.put("right", right), _ -> text + verdict);
        return right;
    }

    private static List<String> read(HadronClient hadron, String stream) {
        List<String> values = new ArrayList<>();
        try (Reader reader = hadron.reader(stream).from(StartAt.first()).open()) {
            while (!reader.caughtUp()) {
                Message message = reader.poll(Duration.ofMillis(POLL_MS));
                if (message != null) {
                    values.add(message.valueText());
                }
            }
        }
        return values;
    }
}
