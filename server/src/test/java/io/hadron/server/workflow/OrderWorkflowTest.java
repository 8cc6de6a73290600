package io.hadron.server.workflow;

import static io.hadron.client.StageOutcome.done;
import static io.hadron.client.StageOutcome.reject;
import static io.hadron.server.workflow.Shop.PATIENCE;
import static io.hadron.server.workflow.Shop.charged;
import static io.hadron.server.workflow.Shop.event;
import static io.hadron.server.workflow.Shop.numbers;
import static io.hadron.server.workflow.Shop.pick;
import static io.hadron.server.workflow.Shop.soon;
import static io.hadron.server.workflow.Shop.stage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.InstanceInfo.Items;
import io.hadron.client.admin.InstanceInfo.Step;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.Retried;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.pull.Offer;
import io.hadron.client.internal.pull.Puller;
import io.hadron.server.system.RunningNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Takes orders through a real node, with the Java client as worker and operator. */
@Tag("slow")
@Timeout(300)
class OrderWorkflowTest {
    private static RunningNode node;

    private final Shop shop = new Shop(node);
    private final PipelineAdmin admin = shop.admin();

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        node = new RunningNode(data, Map.of());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void itemsAreRetriedAloneAndJoinedInOrder() {
        shop.on(
                "pick",
                task -> {
                    if (task.index() == 0 && task.attempt() == 1) {
                        return StageOutcome.retryLater(Duration.ZERO);
                    }
                    return task.index() == 2 ? done() : pick(task);
                });
        shop.open();
        InstanceInfo order = shop.reaches(shop.order("a", 4), "DONE");
        assertThat(shop.outputs()).containsExactly("paid", "sent [0, 1, 3]");
        assertThat(order.stages())
                .extracting(InstanceInfo.Stage::state)
                .containsExactly("DONE", "SKIPPED", "DONE", "DONE", "DONE", "SKIPPED");
        assertThat(stage(order, "approval").detail()).contains("fraud.suspect");
        assertThat(stage(order, "charge").outputs())
                .extracting(InstanceInfo.Output::count)
                .containsExactly(null, 4);
        assertThat(order.timeline())
                .filteredOn("kind", "FAILED")
                .extracting(Step::index)
                .containsExactly(0);
        StageTask ship = shop.tasks("ship").getFirst();
        assertThat(ship.idempotencyKey()).endsWith(order.id() + "/ship");
        assertThat(ship.hasItem()).isFalse();
        assertThat(shop.tasks("pick"))
                .hasSize(5)
                .allMatch(task ->
                        task.idempotencyKey().endsWith(order.id() + "/pick/" + task.index()));
        assertThat(shop.tasks("pick").stream().map(task -> task.item().id()).distinct()).hasSize(4);
        assertThat(ship.inputList("pick.picked")).extracting(Message::id).doesNotHaveDuplicates();
    }

    @Test
    void anEarlyApprovalIsKept() {
        String id = shop.order("suspect", 0);
        shop.approve("suspect");
        shop.until(
                id,
                order -> assertThat(order.timeline()).extracting(Step::kind).contains("RECEIVED"));
        shop.open();
        assertThat(stage(shop.reaches(id, "DONE"), "approval").state()).isEqualTo("DONE");
    }

    @Test
    void waitingOrdersTakeNoPlaceButHoldTheirKeys() {
        shop.open();
        String first = shop.order("suspect-1", 1);
        String second = shop.order("suspect-2", 1);
        shop.order("suspect-1", 2);
        shop.approve("nobody");
        shop.approve("suspect-2");
        shop.reaches(second, "DONE");
        assertThat(stage(shop.reaches(first, "WAITING"), "approval").awaits())
                .containsExactly("order.approved");
        soon(() ->
                assertThat(shop.figures())
                        .extracting("started", "waiting", "duplicates", "unclaimed", "keyedOpen")
                        .containsExactly(2L, 1L, 1L, 1L, 1L));
        assertThat(admin.describe(shop.name).stages().get(1))
                .matches(wait -> wait.isWait() && wait.awaiting() == 1);
        assertThatThrownBy(() -> shop.work("approval"))
                .isInstanceOf(HadronException.NotFound.class)
                .hasMessageContaining("is a wait");

        String again = shop.order("suspect-2", 1);
        shop.reaches(again, "WAITING");
        Shop other = new Shop(node);
        String elsewhere = other.reaches(other.order("suspect-2", 1), "RUNNING").id();
        assertThat(admin.find("suspect-2").matches())
                .extracting(
                        match -> match.pipeline().replace("default/", "") + match.instance().id())
                .containsExactlyInAnyOrder(
                        other.name + elsewhere, shop.name + again, shop.name + second);
    }

    @Test
    void aTimeLimitIsRepairedByARevisionThatFits() {
        shop.revise("2d", "100ms");
        shop.open();
        String id = shop.order("suspect", 1);
        shop.reaches(id, "PARKED");
        shop.reaches(shop.order("suspect-too", 1), "PARKED");

        shop.revise("suspect", "doubt");
        assertThatThrownBy(() -> admin.retryLatest(shop.name, id))
                .isInstanceOf(HadronException.Conflict.class)
                .hasMessageContaining("fraud");
        Retried none = admin.retryParkedLatest(shop.name, "");
        assertThat(none).extracting(Retried::changed, Retried::unfit).containsExactly(0L, 2L);
        assertThat(none.unfitReason()).contains("fraud");

        shop.revise();
        assertThat(admin.retryLatest(shop.name, id)).isTrue();
        assertThat(admin.retryParkedLatest(shop.name, "approval")).isEqualTo(new Retried(1, 0, ""));
        shop.reaches(id, "WAITING");
        shop.approve("suspect");
        shop.reaches(id, "DONE");

        shop.revise("name: ship,", "name: ship, timeout: 7m,");
        assertThat(admin.rerunLatest(shop.name, id, "ship")).isEqualTo(id + "#2");
        shop.reaches(id, "DONE");
        assertThat(shop.tasks("ship").getLast().timeout()).hasMinutes(7);
        assertThat(shop.outputs()).containsExactly("paid", "sent [0]", "sent [0]");
    }

    @Test
    void aListHasUpToAThousandItems() {
        shop.open();
        shop.reaches(shop.order("none", 0), "DONE");
        assertThat(shop.tasks("ship").getFirst().inputList("pick.picked")).isEmpty();
        shop.reaches(shop.order("most", 1_000), "DONE");
        assertParks(shop.order("more", 1_001), "1001 records; a list has at most 1000");
        assertThat(shop.outputs())
                .containsExactly("paid", "sent []", "paid", "sent " + numbers(1_000));
    }

    @Test
    void wrongOutputsFailTheAttemptWithTheirReason() {
        StageOutcome.Done paid = done().output("paid", event(""));
        Map<String, StageOutcome> wrong =
                Map.of(
                        "limits.maxBatch",
                                charged(Collections.nCopies(20, event("x".repeat(900_000)))),
                        "but got [paid]", paid,
                        "but got [paid, items, more]",
                                charged(List.of()).outputs("more", List.of()),
                        "items is a list", paid.output("items", event("")),
                        "paid is a single record", done().outputs("paid", List.of(event(""))));
        shop.on("charge", task -> wrong.get(task.root().keyText()));
        shop.open();
        wrong.keySet().forEach(reason -> assertParks(shop.order(reason, 0), reason));
        assertThat(admin.compensateParked(shop.name, "charge")).isEqualTo(5);
        // The handler has run, so the cancel waits until somebody knows that nothing was charged.
        for (var order : admin.instances(shop.name, InstanceFilter.ALL)) {
            assertThat(order.state()).isEqualTo("PARKED");
            admin.resolve(shop.name, order.id(), "charge", StageOutcome.reject("not charged"));
        }
        soon(() -> assertThat(shop.figures().cancelled()).isEqualTo(5));
        assertThat(shop.outputs()).isEmpty();
    }

    @Test
    void aJoinOfSixteenMegabytesReachesBothKindsOfWorker() {
        shop.revise(
                "picked, optional",
                "picked, many: true}, {name: rest, many",
                "dependencies: [pick.picked]",
                "dependencies: [pick.picked, pick.rest]");
        List<Event> part = Collections.nCopies(250, Event.record(null, "x".repeat(8_250)));
        shop.on("pick", _ -> done().outputs("picked", part).outputs("rest", part));
        // The order's key is too large to be inherited.
        List<Event> items = numbers(4).stream().map(Shop::event).toList();
        shop.on("charge", _ -> done().output("paid", event("").key("k")).outputs("items", items));
        shop.on("ship", _ -> done().output("sent", event("pushed").key("k")));
        shop.work("fraud", "charge", "pick");
        String id = shop.order("k".repeat(900_000), 4);
        try (Puller<StageTask> puller =
                        ClientTools.pullTasks(
                                node.client.stage(shop.name, "ship"), new AnyMemory());
                Offer<StageTask> offer = puller.pull(1, PATIENCE).join().getFirst()) {
            assertThat(offer.bytes()).isGreaterThan(16 << 20);
            assertThat(offer.content().inputList("pick.rest")).hasSize(1_000);
        }
        shop.work("ship");
        shop.reaches(id, "DONE");
        assertThat(shop.tasks("ship").getFirst().inputLists().values())
                .hasSize(2)
                .allSatisfy(list ->
                        assertThat(list)
                                .hasSize(1_000)
                                .allMatch(record -> record.value().length == 8_250));
    }

    @Test
    void pulledItemsKeepTheirIndex() {
        shop.work("fraud", "charge", "ship");
        String id = shop.order("a", 2);
        try (Puller<StageTask> puller =
                ClientTools.pullTasks(node.client.stage(shop.name, "pick"), new AnyMemory())) {
            for (int i = 0; i < 2; i++) {
                try (Offer<StageTask> offer = puller.pull(1, PATIENCE).join().getFirst()) {
                    offer.take(PATIENCE).join().complete(pick(offer.content())).join();
                }
            }
        }
        shop.reaches(id, "DONE");
        assertThat(shop.tasks("ship").getFirst().inputList("pick.picked"))
                .extracting(record -> record.id().replaceAll("@.*", "=") + record.valueText())
                .containsExactly(id + "/pick/0.picked=0", id + "/pick/1.picked=1");
    }

    @Test
    void aRefundGetsTheCauseAndWhatWasDone() {
        shop.on("pick", task -> task.index() == 1 ? reject("sold out") : pick(task));
        shop.open();
        InstanceInfo order = shop.reaches(shop.order("a", 3), "COMPENSATED");
        assertThat(order.ended()).isNotNull();
        assertThat(stage(order, "ship").state()).isEqualTo("STOPPED");
        StageTask refund = shop.tasks("refund").getFirst();
        assertThat(refund.cause()).contains(new StageTask.Cause("pick", "sold out"));
        assertThat(refund.inputs()).containsOnlyKeys("charge.paid");
        assertThatThrownBy(() -> refund.input("ship.sent")).hasMessageContaining("is absent");
        assertThat(shop.outputs()).containsExactly("paid", "back [0, 2]");
        assertThat(shop.figures().compensated()).isEqualTo(1);
    }

    @Test
    void aCancellationRefundsTheChargeThatWasRunning() {
        CountDownLatch cancelled = new CountDownLatch(1);
        shop.on(
                "charge",
                _ -> {
                    cancelled.await();
                    return charged(List.of(event("0")));
                });
        shop.open();
        String id = shop.order("a", 1);
        soon(() -> assertThat(shop.tasks("charge")).isNotEmpty());
        admin.compensate(shop.name, id);
        InstanceInfo meanwhile = admin.instance(shop.name, id);
        cancelled.countDown();
        assertThat(meanwhile).matches(order -> order.cancelling() && order.ended() == null);
        shop.reaches(id, "CANCELLED");
        assertThat(shop.tasks("refund").getFirst().cause().orElseThrow().cancelled()).isTrue();
        assertThat(shop.tasks("pick")).isEmpty();
        assertThat(shop.outputs()).containsExactly("paid", "back []");
    }

    @Test
    void waitsAndParkedItemsOutlastARestart() throws Exception {
        shop.revise("onFailure: [pick, ship]", "onFailure: [ship]");
        shop.on("pick", task -> task.index() == 1 ? reject("sold out") : pick(task));
        shop.open();
        String waiting = shop.order("suspect", 0);
        String parked = shop.order("a", 3);
        shop.reaches(waiting, "WAITING");
        shop.reaches(parked, "PARKED");
        shop.close();
        node.restart();

        assertThat(stage(shop.reaches(parked, "PARKED"), "pick").items())
                .isEqualTo(new Items(3, 2, 1));
        shop.on("pick", Shop::pick);
        shop.open();
        shop.admin().retry(shop.name, parked);
        shop.reaches(parked, "DONE");
        shop.order("suspect", 5);
        shop.approve("suspect");
        shop.reaches(waiting, "DONE");
        assertThat(shop.figures().duplicates()).isEqualTo(1);
        assertThat(shop.tasks("pick"))
                .extracting(StageTask::index)
                .containsExactlyInAnyOrder(0, 1, 2, 1);
        assertThat(shop.outputs()).containsExactly("paid", "sent [0, 1, 2]", "paid", "sent []");
    }

    private void assertParks(String id, String reason) {
        assertThat(shop.reaches(id, "PARKED").timeline())
                .anyMatch(step -> step.text().contains(reason));
    }
}
