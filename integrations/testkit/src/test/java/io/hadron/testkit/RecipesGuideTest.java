package io.hadron.testkit;

import static io.hadron.client.StageOutcome.done;
import static io.hadron.testkit.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.PipelineAdmin;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the recipes for loops, calls and limits, with the documents of their page. */
@Tag("slow")
@Timeout(120)
class RecipesGuideTest {
    private static final String GUIDE = "docs/guide/recipes.md";

    private final LocalHadron hadron = LocalHadron.start().patience(Duration.ofDays(1));
    private final PipelineAdmin admin = hadron.admin().pipelines();
    private final Instant begin = hadron.now();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final AtomicBoolean failed = new AtomicBoolean();

    private record Reply(boolean wantsTool, String text) {}

    @AfterEach
    void close() {
        hadron.close();
    }

    @Test
    void pollingUntilDone() throws IOException {
        apply("Poll until done");
        hadron.stage("export", "poll")
                .handle(task ->
                        isReady(task.root()) ? done() : StageOutcome.later(Duration.ofSeconds(30)));
        note("export", "download", _ -> "after " + minutes());
        publish("export.requested", "a", "20");
        hadron.advance(Duration.ofMinutes(30));

        assertThat(calls).containsExactly("after 20");
    }

    @Test
    void pollingInSeveralSteps() throws IOException {
        apply("Poll in several steps");
        give("render", "fetch", "status", task -> isReady(task.root()) ? "ready" : "busy");
        hadron.stage("render", "check")
                .handle(task ->
                        task.input("fetch.status").valueText().equals("ready")
                                ? done()
                                : done().output("pending", text("")));
        note("render", "download", _ -> "after " + minutes());
        publish("render.requested", "a", "3");
        hadron.advance(Duration.ofMinutes(10));

        assertThat(calls).containsExactly("after 3");
    }

    private void bill() throws IOException {
        apply("Bill every month");
        hadron.stage("subscription", "charge")
                .handle(task -> {
                    charge(task.root(), task.idempotencyKey());
                    return done();
                });
        hadron.stage("subscription", "renew").handle(_ -> done().output("again", text("")));
    }

    @ParameterizedTest
    @CsvSource({"refused, 0", "unanswered, 1"})
    void aCancellationAfterAFailedChargeMakesNoNewOne(String failure, int charges)
            throws IOException {
        bill();
        publish("subscription.started", "a", failure);
        publish("subscription.cancelled", "a", "");
        hadron.advance(Duration.ofDays(70));

        assertThat(failed).isTrue();
        assertThat(calls.stream().distinct()).hasSize(charges);
        assertThat(states("subscription")).containsExactly("CANCELLED");
    }

    @Test
    void billingEveryMonth() throws IOException {
        bill();
        publish("subscription.started", "a", "");
        hadron.advance(Duration.ofDays(70));
        publish("subscription.cancelled", "a", "");
        hadron.advance(Duration.ofDays(70));

        assertThat(calls).hasSize(3).doesNotHaveDuplicates();
        assertThat(states("subscription")).containsExactly("CANCELLED");
    }

    @Test
    void theLoopOfTheGuideReportsItsEnd() throws IOException {
        List<String> blocks = GuidesTest.blocks("docs/guide/loops.md", "yaml");
        hadron.applyYaml("{kind: Stream, metadata: {name: outcomes}}")
                .applyYaml(blocks.getFirst() + blocks.get(1).indent(2));

        assertThat(review()).containsExactly("tea, shorter");
        Message end = hadron.outputs("outcomes").getFirst();
        assertThat(end.type()).isEqualTo("article.done");
        assertThat(end.valueText())
                .contains(
                        "\"outputs\":{\"decide.final\":{\"key\":\"a\",\"value\":\"tea, shorter\"}}");
    }

    private List<String> review() {
        hadron.stage("article", "draft")
                .handle(task ->
                        done().output(
                                        "text",
                                        write(task.root(), task.optionalInput("decide.again"))));
        hadron.stage("article", "decide")
                .handle(task -> {
                    Message verdict = task.input("verdict.event");
                    return "review.approved".equals(verdict.type())
                            ? done().output("final", text(task.input("draft.text").valueText()))
                            : done().output("again", text(verdict.valueText()));
                });
        note("article", "publish", task -> task.input("decide.final").valueText());
        publish("article.requested", "a", "tea");
        publish("review.returned", "a", "shorter");
        publish("review.approved", "a", "");
        return calls;
    }

    @Test
    void anAgentOfFiveHundredTurns() throws IOException {
        apply("Run an agent's tool loop");
        hadron.stage("agent", "think")
                .handle(task -> {
                    String chat = task.optionalInput("act.chat").orElse(task.root()).valueText();
                    Reply reply = askModel(chat);
                    return reply.wantsTool()
                            ? done().output("request", text(chat + "\n" + reply.text()))
                            : done().output("answer", text(reply.text()));
                });
        hadron.stage("agent", "act")
                .handle(task -> {
                    String chat = task.input("think.request").valueText();
                    return done().output(
                                    "chat",
                                    text(chat + "\n" + runTool(chat, task.idempotencyKey())));
                });
        publish("question.asked", "a", "why?");

        assertThat(calls).hasSize(499).doesNotHaveDuplicates();
        assertThat(states("agent")).containsExactly("DONE");
    }

    @Test
    void collectingEventsInACart() throws IOException {
        apply("Collect events in a cart");
        publish("cart.added", "a", "tea");
        publish("cart.opened", "a", "");
        publish("cart.added", "a", "cup");
        publish("cart.added", "a", "pot");
        publish("cart.closed", "a", "");
        hadron.stage("cart", "update")
                .handle(task -> {
                    String items =
                            task.optionalInput("update.items").map(Message::valueText).orElse("");
                    Message event = task.input("next.event");
                    return "cart.closed".equals(event.type())
                            ? done().output("order", text(items))
                            : done().output("items", text(items + event.valueText() + "\n"));
                });
        note("cart", "checkout", task -> task.input("update.order").valueText());
        hadron.settle();

        assertThat(calls).containsExactly("tea\ncup\npot\n");
    }

    @Test
    void movingATimer() throws IOException {
        apply("Move a timer");
        hadron.stage("session", "extend").handle(_ -> done().output("again", text("")));
        note("session", "close", _ -> "after " + minutes());
        publish("session.opened", "a", "");
        for (int i = 0; i < 2; i++) {
            hadron.advance(Duration.ofMinutes(20));
            publish("session.used", "a", "");
        }
        hadron.advance(Duration.ofHours(1));

        assertThat(calls).containsExactly("after 70");
    }

    @Test
    void callingAChild() throws IOException {
        apply("Call a child workflow");
        hadron.stage("payment", "authorize")
                .handle(task ->
                        task.root().valueText().equals("stolen")
                                ? StageOutcome.reject("no")
                                : done());
        give("payment", "capture", "receipt", task -> "paid by " + task.root().valueText());
        note("payment", "flag", _ -> "flagged");
        note("order", "confirm", task -> task.input("pay.receipt").valueText());
        note("order", "decline", task -> "declined " + task.root().keyText());
        publish("order.created", "a", "card");
        publish("order.created", "b", "stolen");

        assertThat(calls).containsExactly("paid by card", "flagged", "declined b");
        assertThat(states("order")).containsExactlyInAnyOrder("DONE", "COMPENSATED");
    }

    @Test
    void severalStepsForEachItem() throws IOException {
        apply("Run several steps for each item");
        hadron.stage("shipment", "plan")
                .handle(task ->
                        done().outputs(
                                        "parcels",
                                        parcelIds(task.root()).stream()
                                                .map(id -> Event.record(id, "{}"))
                                                .toList()));
        give("delivery", "print", "label", task -> "to " + task.root().keyText());
        note(
                "shipment",
                "notify",
                task ->
                        task.inputList("deliver.label").stream()
                                .map(Message::valueText)
                                .toList()
                                .toString());
        publish("shipment.requested", "a", "p1 p2");
        publish("parcel.delivered", "p2", "");
        assertThat(calls).isEmpty();
        publish("parcel.delivered", "p1", "");

        assertThat(calls).containsExactly("[to p1, to p2]");
    }

    @Test
    void totallingManyChildren() throws IOException {
        apply("Total the results of many children");
        hadron.stage("report", "split").handle(_ -> done().outputs("shops", numbers(100)));
        give("sales", "add", "amount", task -> task.root().valueText());
        hadron.stage("report", "total")
                .handle(task -> {
                    long sum =
                            task.inputList("count.amount").stream()
                                    .mapToLong(m -> Long.parseLong(m.valueText()))
                                    .sum();
                    return done().output("sum", text(Long.toString(sum)));
                });
        publish("report.requested", "a", "");

        String id = admin.instances("report", InstanceFilter.ALL).getFirst().id();
        assertThat(admin.values("report", id))
                .filteredOn(value -> value.name().equals("total.sum"))
                .map(value -> Objects.requireNonNull(value.record()).valueText())
                .containsExactly("5050");
    }

    @Test
    void boundingTheItemsInFlight() throws IOException {
        apply("Bound the items in flight");
        Semaphore converted = new Semaphore(0);
        hadron.stage("album", "list").handle(_ -> done().outputs("files", numbers(12)));
        hadron.stage("album", "convert")
                .maxInFlight(64)
                .handle(task -> {
                    calls.add(task.item().valueText());
                    converted.acquireUninterruptibly();
                    return done();
                });
        try {
            hadron.patience(Duration.ofMillis(100));
            publish("album.uploaded", "a", "");
            await().until(() -> calls.size() >= 5);
            hadron.advance(Duration.ofSeconds(5));
            assertThat(calls).hasSize(5);
        } finally {
            converted.release(12);
        }
        await().until(() -> states("album").equals(List.of("DONE")));
    }

    @Test
    void aDeadline() throws IOException {
        apply("Set a deadline");
        give("booking", "reserve", "seat", _ -> "7a");
        note(
                "booking",
                "release",
                task -> task.input("reserve.seat").valueText() + " after " + minutes());
        publish("booking.requested", "a", "");
        hadron.advance(Duration.ofDays(3));

        assertThat(calls).containsExactly("7a after " + Duration.ofDays(2).toMinutes());
        assertThat(hadron.outputs("outcomes"))
                .map(Message::type)
                .containsExactly("booking.cancelled");
    }

    @Test
    void keepingToARate() throws IOException {
        apply("Keep to an API's rate");
        IntStream.range(0, 30).forEach(i -> publish("sms.requested", "k" + i, ""));
        note("sms", "send", task -> task.root().keyText());
        hadron.advance(Duration.ofSeconds(10));
        assertThat(calls).hasSizeBetween(15, 21);
        hadron.advance(Duration.ofSeconds(10));
        assertThat(calls).hasSize(30);
    }

    @Test
    void fairShares() throws IOException {
        apply("Give tenants fair shares");
        for (int i = 0; i <= 60; i++) {
            String tenant = i < 60 ? "large" : "small";
            hadron.publish(
                    "events",
                    Event.ofType("import.requested", tenant)
                            .key("one partition")
                            .header("tenant", tenant));
        }
        hadron.stage("import", "load")
                .maxInFlight(1)
                .handle(task -> {
                    calls.add(task.root().valueText());
                    return done();
                });
        hadron.settle();

        assertThat(calls).hasSize(61);
        assertThat(calls.indexOf("small")).isLessThan(6);
    }

    /** Applies the page's stream, and the documents below a heading. */
    private void apply(String heading) throws IOException {
        hadron.applyYaml(GuidesTest.blocks(GUIDE, "yaml").getFirst())
                .applyYaml(GuidesTest.recipe(GUIDE, heading));
    }

    private void note(String pipeline, String stage, Function<StageTask, String> call) {
        hadron.stage(pipeline, stage)
                .handle(task -> {
                    calls.add(call.apply(task));
                    return done();
                });
    }

    private void give(
            String pipeline, String stage, String output, Function<StageTask, String> value) {
        hadron.stage(pipeline, stage)
                .handle(task -> done().output(output, text(value.apply(task))));
    }

    private void publish(String type, String key, String value) {
        hadron.publish("events", Event.ofType(type, value).key(key));
    }

    private List<String> states(String pipeline) {
        return admin.instances(pipeline, InstanceFilter.ALL).stream()
                .map(InstanceInfo::state)
                .toList();
    }

    private long minutes() {
        return Duration.between(begin, hadron.now()).toMinutes();
    }

    private boolean isReady(Message request) {
        return minutes() >= Long.parseLong(request.valueText());
    }

    private void charge(Message customer, String idempotencyKey) {
        // The event's value says how the provider fails the first call.
        String failure = failed.getAndSet(true) ? "" : customer.valueText();
        if (!failure.equals("refused")) {
            calls.add(customer.keyText() + " " + idempotencyKey);
        }
        if (!failure.isEmpty()) {
            throw new IllegalStateException("the call was " + failure);
        }
    }

    private String runTool(String chat, String idempotencyKey) {
        calls.add(idempotencyKey);
        return "" + chat.length();
    }

    private static Reply askModel(String chat) {
        return new Reply(chat.lines().count() < 2 * 499, "look");
    }

    private static Event write(Message request, Optional<Message> comment) {
        return text(request.valueText() + comment.map(m -> ", " + m.valueText()).orElse(""));
    }

    private static List<String> parcelIds(Message shipment) {
        return List.of(shipment.valueText().split(" "));
    }

    private static List<Event> numbers(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> text("" + i)).toList();
    }

    private static Event text(String value) {
        return Event.record(null, value);
    }
}
