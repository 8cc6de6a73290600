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
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.pipeline.PipelineJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** One run of the pipeline demo. */
final class OrderRun {
    private static final String PIPELINE = "shop/fulfil";
    private static final List<String> OUTPUTS =
            List.of("shop/stock", "shop/payments", "shop/shipments");
    private static final long PATIENCE_SECONDS = 120;
    private static final long POLL_MS = 20;

    /** The card service fails once for every so many orders, and for some until it is repaired. */
    private static final int FAILS_ONCE = 50;

    private static final int FAILS_ALWAYS = 1_000;

    private final Session session;
    private final DemoNode node;
    private final List<DemoInput.Line> flights;
    private final AtomicLong calls = new AtomicLong();
    private volatile boolean repaired;

    OrderRun(Session session, DemoNode node, List<DemoInput.Line> flights) {
        this.session = session;
        this.node = node;
        this.flights = flights;
    }

    /** Returns whether every step of every order happened once. */
    boolean run(Path documents) throws IOException, InterruptedException {
        try (HadronClient hadron =
                        HadronClient.builder(node.url()).name("demo").onNotice(_ -> {}).connect();
                Publisher orders = hadron.publisher(apply(hadron, documents))) {
            PipelineAdmin admin = hadron.admin().pipelines();
            work(hadron, "reserve", task -> done(task, "reserved", "seat.reserved"));
            work(hadron, "charge", this::charge);
            work(hadron, "ship", task -> done(task, "label", "ticket.shipped"));
            for (int i = 0; i < flights.size(); i++) {
                var _ =
                        orders.publishAsync(
                                Event.ofType("order.created", flights.get(i).value())
                                        .key(flights.get(i).key())
                                        .id(i));
            }
            orders.flush();
            session.say(
                    "Published "
                            + Figures.count(flights.size())
                            + " orders; three workers reserve, charge and ship them.");
            await(admin, now -> now.instances().done() >= flights.size() / 4);
            node.kill();
            session.say(
                    "kill -9 of the node, after "
                            + Figures.count(calls.get())
                            + " calls of handlers.");
            node.restart();
            PipelineInfo stuck =
                    await(
                            admin,
                            now ->
                                    now.instances().done() + now.instances().parked()
                                                    == flights.size()
                                            && now.instances().running() == 0);
            session.say("\n$ hadron pipeline list\n" + PipelineText.of(PipelineJson.of(stuck)));
            String id = admin.instances(PIPELINE, InstanceFilter.PARKED).getFirst().id();
            session.say(
                    "$ hadron pipeline show "
                            + PIPELINE
                            + " "
                            + id
                            + "\n"
                            + Timeline.text(PIPELINE, admin.instance(PIPELINE, id), stuck));
            repaired = true;
            session.say(
                    "The card service is repaired.\n$ hadron pipeline retry "
                            + PIPELINE
                            + " --parked\n"
                            + admin.retryParked(PIPELINE, "")
                            + " retried.\n");
            var _ =
                    await(
                            admin,
                            now -> now.instances().done() == flights.size() && now.unplaced() == 0);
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

    private void work(HadronClient hadron, String stage, StageHandler handler) {
        var _ =
                hadron.stage(PIPELINE, stage)
                        .name(stage + "-service")
                        .onError((_, _) -> {})
                        .handle(task -> {
                            calls.incrementAndGet();
                            return handler.handle(task);
                        });
    }

    private StageOutcome charge(StageTask task) {
        int order = Integer.parseInt(String.valueOf(task.root().id()));
        boolean fails =
                order % FAILS_ALWAYS == 0
                        ? !repaired
                        : order % FAILS_ONCE == 0 && task.attempt() == 1;
        return fails
                ? StageOutcome.retryLater("card service: 503")
                : done(task, "paid", "order.paid");
    }

    private static StageOutcome done(StageTask task, String output, String type) {
        return StageOutcome.done()
                .output(output, Event.ofType(type, "{\"order\":" + task.root().id() + "}"));
    }

    private static PipelineInfo await(PipelineAdmin admin, Predicate<PipelineInfo> reached)
            throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        PipelineInfo now = admin.describe(PIPELINE);
        while (!now.unanswered().isEmpty() || !reached.test(now)) {
            if (System.nanoTime() - deadline > 0) {
                throw OperationFailure.failed(
                        "the pipeline does not finish:\n" + PipelineText.of(PipelineJson.of(now)),
                        "see the node's log");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            now = admin.describe(PIPELINE);
        }
        return now;
    }

    private boolean check(HadronClient hadron) {
        ObjectNode result =
                Json.object().put("orders", flights.size()).put("handlerCalls", calls.get());
        StringBuilder text = new StringBuilder();
        boolean right = true;
        for (String stream : OUTPUTS) {
            Set<String> orders = new HashSet<>();
            long records = 0;
            try (Reader reader = hadron.reader(stream).from(StartAt.first()).open()) {
                while (!reader.caughtUp()) {
                    Message message = reader.poll(Duration.ofMillis(POLL_MS));
                    if (message != null) {
                        orders.add(String.valueOf(message.valueText()));
                        records++;
                    }
                }
            }
            right &= records == flights.size() && orders.size() == flights.size();
            result.putObject(stream).put("records", records).put("orders", orders.size());
            text.append(
                    String.format(
                            Locale.ROOT,
                            "%-16s%,d records for %,d orders%n",
                            stream,
                            records,
                            orders.size()));
        }
        String verdict =
                right
                        ? "Every step happened once, in "
                                + Figures.count(calls.get())
                                + " calls of handlers.\n"
                        : "WRONG: steps are missing or repeated.\n";
        session.output().object(result.put("right", right), _ -> text + verdict);
        return right;
    }
}
