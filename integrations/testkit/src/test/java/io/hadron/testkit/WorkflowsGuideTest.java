package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.PipelineAdmin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the order, the handlers and the recipes of the guide to workflows. */
@Timeout(120)
class WorkflowsGuideTest {
    private static final String EXAMPLE = "../../examples/orders/fulfil.yaml";
    private static final String GUIDE = "docs/guide/workflows.md";
    private static final String PIPELINE = "shop/fulfil";

    private final LocalHadron hadron = LocalHadron.start().apply(EXAMPLE);
    private final PipelineAdmin admin = hadron.admin().pipelines();
    private final List<String> calls = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        hadron.close();
    }

    @Test
    void theOrderOfTheGuideIsShippedOrRefunded() throws IOException {
        assertThat(Path.of(EXAMPLE)).hasContent(GuidesTest.blocks(GUIDE, "yaml").getFirst());
        startHandlers();
        order("plain", "tea cup");
        order("suspect", "gold");
        order("heavy", "piano");
        order("withdrawn", "piano stool");
        assertThat(values("shipments")).containsExactly("[0:tea, 1:cup]");

        publish("order.approved", "suspect");
        admin.cancel(PIPELINE, instances("withdrawn").getFirst().id());
        hadron.settle();
        hadron.advance(Duration.ofHours(1));
        assertThat(values("shipments")).containsExactly("[0:tea, 1:cup]", "[0:gold]");
        assertThat(values("refunds")).isEmpty();
        for (String key : List.of("withdrawn", "heavy")) {
            assertStates(key, "PARKED");
            admin.resolve(
                    PIPELINE,
                    instances(key).getFirst().id(),
                    "ship",
                    StageOutcome.reject("not in the books"));
            hadron.settle();
        }
        assertThat(values("refunds")).containsExactly("withdrawn: cancelled", "heavy: ship failed");
        assertStates("heavy", "COMPENSATED");
    }

    @Test
    void anEventBeforeItsInstanceIsNotKeptAndUniqueEndsWithTheInstance() throws IOException {
        hadron.applyYaml(
                Files.readString(Path.of(EXAMPLE))
                        .replace("  stages:", "  unique: key\n  stages:"));
        startHandlers();
        publish("order.approved", "a");
        order("a", "gold");
        order("a", "gold");
        hadron.advance(Duration.ofDays(2));
        assertStates("a", "PARKED");
        assertThat(admin.describe(PIPELINE).instances().unclaimed()).isOne();

        admin.retryParked(PIPELINE, "");
        publish("order.approved", "a");
        order("a", "gold");
        assertStates("a", "DONE", "WAITING");
    }

    @Test
    void goingOnAfterATimeLimit() throws IOException {
        applyRecipe("Continue after a timeout", "escalate", "charge");
        order("a", "tea");
        order("b", "tea");
        publish("order.approved", "a");
        hadron.advance(Duration.ofDays(2));

        assertThat(calls).containsExactly("charge a", "escalate b", "charge b");
        assertStates("b", "DONE");
    }

    @Test
    void approvingOrDeclining() throws IOException {
        applyRecipe("Approve or decline", "charge");
        work(
                "decide",
                task ->
                        "order.approved".equals(task.input("answer.event").type())
                                ? done("accepted", "")
                                : StageOutcome.done());
        order("a", "tea");
        order("b", "tea");
        publish("order.declined", "a");
        publish("order.approved", "b");

        assertThat(calls).containsExactly("charge b");
        assertStates("a", "DONE");
    }

    @Test
    void followingUp() throws IOException {
        applyRecipe("Sleep for a fixed time", "ship", "survey");
        order("a", "tea");
        hadron.advance(Duration.ofDays(6));
        assertThat(calls).containsExactly("ship a");
        hadron.advance(Duration.ofDays(1));
        assertThat(calls).containsExactly("ship a", "survey a");
    }

    @Test
    void undoingEachItem() throws IOException {
        applyRecipe("Undo each item", "restock", "refund");
        work("charge", task -> done("paid", "49").outputs("items", itemsOf(task.root())));
        work(
                "pick",
                task ->
                        task.index() == 0
                                ? StageOutcome.reject("sold out")
                                : done("picked", task.item().valueText()));
        order("a", "tea cup");
        order("b", "tea");

        assertThat(calls).containsExactly("restock cup", "refund a", "refund b");
    }

    @Test
    void reminding() throws IOException {
        applyRecipe("Send a reminder", "charge");
        work("remind", task -> done("sent", ""));
        List<String> keys = List.of("prompt", "late", "withdrawn", "withdrawn late");
        keys.forEach(key -> order(key, "tea"));
        publish("order.approved", "prompt");
        admin.cancel(PIPELINE, instances("withdrawn").getFirst().id());
        hadron.advance(Duration.ofDays(2));
        assertStates("withdrawn", "CANCELLED");
        admin.cancel(PIPELINE, instances("withdrawn late").getFirst().id());
        keys.forEach(key -> publish("order.approved", key));

        assertThat(calls).containsExactly("charge prompt", "charge late");
        assertStates("late", "DONE");
    }

    @Test
    void twoApprovers() throws IOException {
        applyRecipe("Require two approvers", "charge");
        order("a", "tea");
        publish("finance.approved", "a");
        publish("finance.approved", "a");
        assertThat(calls).isEmpty();
        publish("sales.approved", "a");
        assertThat(calls).containsExactly("charge a");
    }

    @Test
    void undoingParallelSteps() throws IOException {
        applyRecipe("Undo parallel steps", "unflight", "unhotel", "decline");
        work("hotel", task -> StageOutcome.reject("full"));
        order("a", "tea");
        work("flight", task -> done("booked", ""));
        hadron.settle();

        assertThat(calls).containsExactly("unflight a", "decline a");
        assertStates("a", "COMPENSATED");
    }

    @Test
    void parallelStepsEndByThemselvesUnlessAnOutcomeIsUnknown() throws IOException {
        applyRecipe("Undo parallel steps", "unflight", "unhotel", "decline");
        for (String stage : List.of("flight", "hotel")) {
            work(
                    stage,
                    task -> {
                        String script = task.root().valueText();
                        if (script.contains("silent " + stage)) {
                            throw new IllegalStateException("no response");
                        }
                        return script.contains("no " + stage)
                                ? StageOutcome.reject("full")
                                : done("booked", "");
                    });
        }
        order("a", "both");
        order("b", "no flight, no hotel");
        order("c", "no flight, silent hotel");
        hadron.advance(Duration.ofHours(1));

        assertThat(calls).containsExactly("decline b");
        assertStates("a", "DONE");
        assertStates("b", "COMPENSATED");
        assertStates("c", "PARKED");

        admin.resolve(PIPELINE, instances("c").getFirst().id(), "hotel", done("booked", ""));
        hadron.settle();
        assertThat(calls).containsExactly("decline b", "unhotel c", "decline c");
        assertStates("c", "COMPENSATED");
    }

    @Test
    void waitingUntilADate() throws IOException {
        applyRecipe("Wait until a date", "ship");
        hadron.stage("shop/fulfil", "plan")
                .handle(task -> {
                    Event alarm = Event.ofType("order.due", "{}");
                    return StageOutcome.done()
                            .output("alarm", alarm.deliverAt(deliveryDate(task.root())));
                });
        order("future", hadron.now().plus(Duration.ofDays(3)).toString());
        order("past", hadron.now().minus(Duration.ofHours(1)).toString());
        hadron.advance(Duration.ofHours(71));
        assertThat(calls).containsExactly("ship past");
        hadron.advance(Duration.ofHours(1));
        assertThat(calls).containsExactly("ship past", "ship future");
    }

    @Test
    void cancellingByAnEvent() throws IOException {
        hadron.applyYaml(
                Files.readString(Path.of(EXAMPLE))
                        .replace(
                                "  stages:", recipe("Cancel an instance").indent(2) + "  stages:"));
        work("fraud", _ -> StageOutcome.done());
        work("charge", task -> done("paid", "49").outputs("items", itemsOf(task.root())));
        work("refund", task -> done("refunded", task.input("charge.paid").valueText()));
        order("a", "tea");
        publish("order.withdrawn", "a");

        assertThat(values("refunds")).containsExactly("49");
        assertStates("a", "CANCELLED");
    }

    @Test
    void mergingTwoBranches() throws IOException {
        applyRecipe("Merge the data of two branches");
        work("route", task -> done(task.root().valueText(), ""));
        work("post", _ -> done("label", "by post"));
        work("freight", _ -> done("label", "by freight"));
        work(
                "notify",
                task -> {
                    Message label =
                            task.optionalInput("post.label")
                                    .orElseGet(() -> task.input("freight.label"));
                    calls.add(label.valueText());
                    return StageOutcome.done();
                });
        order("a", "small");
        order("b", "large");

        assertThat(calls).containsExactly("by post", "by freight");
    }

    @Test
    void startingAnotherPipeline() throws IOException {
        hadron.applyYaml(recipe("Start another pipeline"));
        work("fraud", _ -> StageOutcome.done());
        work("charge", _ -> done("paid", "49").outputs("items", List.of()));
        work("ship", _ -> StageOutcome.done().output("label", Event.ofType("order.shipped", "{}")));
        order("a", "tea");

        assertThat(admin.instances("shop/invoice", InstanceFilter.ALL.withKey("a"))).hasSize(1);
    }

    @Test
    void processingItemsInChunks() throws IOException {
        applyRecipe("Process more than 1,000 items");
        List<Event> firstRows =
                IntStream.range(0, 3)
                        .mapToObj(chunk -> Event.record(null, "" + chunk * 500))
                        .toList();
        work("split", _ -> StageOutcome.done().outputs("chunks", firstRows));
        work("work", task -> done("summary", "500 from " + task.item().valueText()));
        work(
                "report",
                task -> {
                    task.inputList("work.summary")
                            .forEach(summary -> calls.add(summary.valueText()));
                    return StageOutcome.done();
                });
        order("a", "rows");

        assertThat(calls).containsExactly("500 from 0", "500 from 500", "500 from 1000");
    }

    @Test
    void aWaitingOrderIsRevisedAndOutlivesATrim() throws IOException {
        startHandlers();
        order("a", "gold");
        String id = instances("a").getFirst().id();
        String[] place = id.split("/");
        hadron.admin()
                .trim("shop/orders", Integer.parseInt(place[0]), Long.parseLong(place[1]) + 1);
        hadron.applyYaml(Files.readString(Path.of(EXAMPLE)).replace("order.approved", "order.ok"));
        admin.abandon(PIPELINE, id);
        admin.rerunLatest(PIPELINE, id, "approval");
        publish("order.ok", "a");

        assertThat(values("shipments")).containsExactly("[0:gold]");
    }

    @Test
    void aRepeatedTriggerStartsNothingForADayEvenIfItIsReadLater() {
        startHandlers();
        Event created = Event.ofType("order.created", "tea").key("a").id("created-1");
        hadron.publish("shop/orders", created);
        admin.pause(PIPELINE);
        hadron.advance(Duration.ofHours(23));
        hadron.publish("shop/orders", created);
        hadron.advance(Duration.ofHours(2));
        admin.resume(PIPELINE);
        hadron.settle();
        assertStates("a", "DONE");

        hadron.publish("shop/orders", created);
        assertStates("a", "DONE", "DONE");
    }

    @Test
    void aNewCancelOnHoldsForAnOpenOrder() throws IOException {
        startHandlers();
        order("a", "gold");
        hadron.applyYaml(
                Files.readString(Path.of(EXAMPLE))
                        .replace("  stages:", "  cancelOn: [order.withdrawn]\n  stages:"));
        publish("order.withdrawn", "a");
        assertStates("a", "CANCELLED");
    }

    @Test
    void anOrderThatWasWithdrawnAsADeadLetterIsCancelledByItsRedrive() throws IOException {
        hadron.applyYaml(
                Files.readString(Path.of(EXAMPLE))
                        .replace(
                                "  stages:",
                                "  cancelOn: [order.withdrawn]\n  deadLetter: stock\n  stages:"));
        startHandlers();
        order("a", "gold");
        hadron.advance(Duration.ofDays(2));
        publish("order.withdrawn", "a");
        assertStates("a", "DEAD_LETTERED");
        admin.redrive(PIPELINE, instances("a").getFirst().id());
        assertStates("a", "CANCELLED");
    }

    private void startHandlers() {
        hadron.stage("shop/fulfil", "fraud")
                .handle(task ->
                        isSuspect(task.root())
                                ? StageOutcome.done()
                                        .output("suspect", Event.record(null, "a large total"))
                                : StageOutcome.done());
        hadron.stage("shop/fulfil", "charge")
                .handle(task ->
                        StageOutcome.done()
                                .output("paid", charge(task.root(), task.idempotencyKey()))
                                .outputs("items", itemsOf(task.root())));
        hadron.stage("shop/fulfil", "pick")
                .handle(task ->
                        StageOutcome.done().output("picked", pick(task.item(), task.index())));
        hadron.stage("shop/fulfil", "ship")
                .handle(task ->
                        StageOutcome.done().output("label", ship(task.inputList("pick.picked"))));
        hadron.stage("shop/fulfil", "refund")
                .handle(task -> {
                    StageTask.Cause cause = task.cause().orElseThrow();
                    String why = cause.cancelled() ? "cancelled" : cause.stage() + " failed";
                    return StageOutcome.done()
                            .output("refunded", refund(task.input("charge.paid"), why));
                });
    }

    private static boolean isSuspect(Message order) {
        return order.valueText().equals("gold");
    }

    private static Event charge(Message order, String idempotencyKey) {
        return Event.record(null, order.valueText() + " " + idempotencyKey);
    }

    private static List<Event> itemsOf(Message order) {
        return Stream.of(order.valueText().split(" "))
                .map(item -> Event.record(null, item))
                .toList();
    }

    private static Event pick(Message item, int index) {
        return Event.record(null, index + ":" + item.valueText());
    }

    private static Event ship(List<Message> picked) {
        String parcel = picked.stream().map(Message::valueText).toList().toString();
        if (parcel.contains("piano")) {
            throw new IllegalStateException("too heavy");
        }
        return Event.record(null, parcel);
    }

    private static Event refund(Message paid, String why) {
        return Event.record(null, paid.keyText() + ": " + why);
    }

    private static Instant deliveryDate(Message order) {
        return Instant.parse(order.valueText());
    }

    private static String recipe(String heading) throws IOException {
        return GuidesTest.recipe(GUIDE, heading);
    }

    /** Replaces the stages by a recipe of the guide. The named stages only note their calls. */
    private void applyRecipe(String heading, String... noted) throws IOException {
        hadron.applyYaml(
                Files.readString(Path.of(EXAMPLE)).replaceFirst("(?s)stages:.*", "stages:\n")
                        + recipe(heading).indent(4));
        for (String stage : noted) {
            work(
                    stage,
                    task -> {
                        calls.add(
                                stage
                                        + " "
                                        + (task.hasItem()
                                                ? task.item().valueText()
                                                : task.root().keyText()));
                        return StageOutcome.done();
                    });
        }
    }

    private void work(String stage, StageHandler handler) {
        hadron.stage(PIPELINE, stage).handle(handler);
    }

    private static StageOutcome.Done done(String output, String value) {
        return StageOutcome.done().output(output, Event.record(null, value));
    }

    private void order(String key, String items) {
        hadron.publish("shop/orders", Event.ofType("order.created", items).key(key));
    }

    private void publish(String type, String key) {
        hadron.publish("shop/orders", Event.ofType(type, "{}").key(key));
    }

    private List<String> values(String stream) {
        return hadron.outputs("shop/" + stream).stream().map(Message::valueText).toList();
    }

    private List<InstanceInfo> instances(String key) {
        return admin.instances(PIPELINE, InstanceFilter.ALL.withKey(key));
    }

    private void assertStates(String key, String... states) {
        assertThat(instances(key)).extracting(InstanceInfo::state).containsExactly(states);
    }
}
