package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceOverview;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rounds, children, end events and limits, on virtual time. */
class VirtualLoopsTest extends LocalTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final String AGAIN = "outputs: [{name: o, optional: true}]";

    private final List<StageTask> tasks = new CopyOnWriteArrayList<>();

    private void stages(String rules, String... stages) {
        hadron.patience(DAY);
        pipeline("triggers: [go], " + rules + " stages: " + List.of(stages));
    }

    private void child(String input, String rules, String... stages) {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: c}, spec: {input: %s, triggers: [never], %s stages: %s}}"
                        .formatted(input, rules, List.of(stages)));
    }

    private String send(String type, String key) {
        return "0/" + hadron.publish("in", Event.ofType(type, "{}").key(key)).offset();
    }

    private void note(String stage, StageHandler handler) {
        work(
                stage,
                task -> {
                    tasks.add(task);
                    return handler.handle(task);
                });
    }

    @Test
    void eachRoundHasItsKeyAndTheOutputOfTheRoundBefore() {
        stages("", "{name: a, uses: [a.o], " + AGAIN + ", repeat: {with: o, max: 9}}");
        note("a", task -> task.round() < 3 ? output("r" + task.round()) : StageOutcome.done());

        assertThat(state(send("go", "k"))).isEqualTo("DONE");
        assertThat(tasks).map(StageTask::round).containsExactly(1, 2, 3);
        assertThat(tasks).map(StageTask::idempotencyKey).doesNotHaveDuplicates();
        assertThat(tasks)
                .map(task -> task.optionalInput("a.o").map(Message::valueText).orElse(""))
                .containsExactly("", "r1", "r2");
    }

    @Test
    void aLoopParksAtItsMaxAndARetryGrantsAsManyAgain() {
        stages("", "{name: a, " + AGAIN + ", repeat: {with: o, max: 2}}");
        note("a", _ -> output("more"));
        String id = send("go", "k");

        assertThat(state(id)).isEqualTo("PARKED");
        assertThat(tasks).hasSize(2);
        admin.retry("p", id);
        assertThat(state(id)).isEqualTo("PARKED");
        assertThat(tasks).map(StageTask::round).containsExactly(1, 2, 3, 4);
        assertThat(admin.overview("p", id).rounds()).containsEntry("a", 4);
    }

    @Test
    void aCancellingEventStopsTheNextRoundAndTheEndIsOneEvent() {
        stages(
                "cancelOn: [stop], events: {stream: letters},",
                "{name: pause, await: {timeout: 30d}}",
                "{name: a, after: [pause], "
                        + AGAIN
                        + ", repeat: {with: o, from: pause, max: 99}}");
        note("a", _ -> output("more"));
        String id = send("go", "k");
        hadron.advance(Duration.ofDays(70));
        send("stop", "k");
        hadron.advance(Duration.ofDays(70));

        assertThat(state(id)).isEqualTo("CANCELLED");
        assertThat(tasks).hasSize(2);
        assertThat(hadron.outputs("letters")).map(Message::type).containsExactly("p.cancelled");
    }

    @Test
    void aChildCompletesItsCallWithItsResult() {
        child("out", "returns: [x.o],", "{name: x, outputs: [{name: o}]}");
        stages(
                "",
                "{name: plan, outputs: [{name: items, many: true}]}",
                "{name: each, call: c, each: plan.items}",
                "{name: sum, dependencies: [each.o]}");
        work(
                "plan",
                _ ->
                        StageOutcome.done()
                                .outputs(
                                        "items",
                                        List.of(Event.record("a", "1"), Event.record("b", "2"))));
        hadron.stage("c", "x").handle(task -> output(task.root().valueText() + "!"));
        note("sum", _ -> StageOutcome.done());

        assertThat(state(send("go", "k"))).isEqualTo("DONE");
        assertThat(tasks.getFirst().inputList("each.o"))
                .map(Message::valueText)
                .containsExactly("1!", "2!");
    }

    @Test
    void aCancelledParentCancelsItsChild() {
        child("in", "", "{name: x, await: {timeout: 9d}}");
        stages("", "{name: a, call: c}");
        String id = send("go", "k");
        assertThat(state(id)).isEqualTo("WAITING");
        String child = admin.instances("c", InstanceFilter.ALL).getFirst().id();
        assertThat(admin.overview("c", child).caller().id()).isEqualTo(id);
        assertThat(admin.overview("p", id).calls().get("a").children())
                .map(InstanceOverview.Link::id)
                .containsExactly(child);

        admin.cancel("p", id);
        hadron.settle();

        assertThat(admin.instance("c", child).state()).isEqualTo("CANCELLED");
    }

    private static final String[] ORDER = {
        "{name: a, call: c}",
        "{name: ship, dependencies: [a.o]}",
        "{name: undo, onFailure: [a, ship], uses: [a.o]}"
    };

    private String childOf(String id) {
        hadron.settle();
        return admin.overview("p", id).calls().get("a").children().getFirst().id();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{name: y}", "{name: y, after: [x]}"})
    void aCancelledCallerGetsTheResultOfItsChildsRunningHandler(String other) {
        child("out", "returns: [x.o],", "{name: x, outputs: [{name: o}]}", other);
        stages("", ORDER);
        note("undo", _ -> StageOutcome.done());
        hadron.stage("c", "x")
                .handle(task -> {
                    admin.cancelKey("p", "k", true);
                    await().atMost(Duration.ofSeconds(30))
                            .until(() -> {
                                task.extend(DAY);
                                return task.cancelling();
                            });
                    return output("charged");
                });

        assertThat(state(send("go", "k"))).isEqualTo("CANCELLED");

        assertThat(tasks).map(task -> task.input("a.o").valueText()).containsExactly("charged");
    }

    @Test
    void aChildsUnknownOutcomeParksItsCallerWhoseRetryRepeatsTheKey() {
        child(
                "out",
                "returns: [x.o], deadLetter: letters,",
                "{name: x, retry: {maxAttempts: 1, onUnknown: fail}, outputs: [{name: o}]}");
        stages("", ORDER);
        List<String> keys = new CopyOnWriteArrayList<>();
        hadron.stage("c", "x")
                .onError((_, _) -> {})
                .handle(task -> {
                    keys.add(task.idempotencyKey());
                    if (keys.size() == 1) {
                        throw new IllegalStateException("no answer");
                    }
                    return output("charged");
                });
        note("ship", _ -> StageOutcome.done());
        note("undo", _ -> StageOutcome.done());
        String id = send("go", "k");

        assertThat(state(id)).isEqualTo("PARKED");
        assertThat(admin.instance("p", id).stages().getFirst().detail())
                .contains("may have done its work");
        assertThatThrownBy(() -> admin.redrive("c", childOf(id)))
                .hasMessageContaining("its caller p " + id);
        admin.retry("p", id);
        assertThat(state(id)).isEqualTo("DONE");
        assertThat(keys).hasSize(2).containsOnly(keys.getFirst());
        assertThat(tasks).map(StageTask::stage).containsExactly("ship");
    }

    @Test
    void aRejectingChildFailsItsCallDefinitely() {
        child("out", "returns: [x.o], deadLetter: letters,", "{name: x, outputs: [{name: o}]}");
        stages("", ORDER);
        hadron.stage("c", "x").handle(_ -> StageOutcome.reject("declined"));
        note("undo", _ -> StageOutcome.done());

        assertThat(state(send("go", "k"))).isEqualTo("COMPENSATED");
        assertThat(tasks.getFirst().causeUncertain()).isFalse();
        assertThat(tasks.getFirst().cause().orElseThrow().reason()).contains("declined");
    }

    @Test
    void theItemsOfAListHaveTheTenantOfTheirCaller() {
        child("in", "tenants: {maxParallel: 1},", "{name: x}");
        stages(
                "tenants: {maxParallel: 9},",
                "{name: plan, outputs: [{name: items, many: true}]}",
                "{name: a, call: c, each: plan.items}");
        work(
                "plan",
                _ ->
                        StageOutcome.done()
                                .outputs("items", Collections.nCopies(3, Event.record(null, ""))));
        send("go", "big");
        send("go", "small");
        hadron.settle();

        assertThat(admin.describe("c").instances().running()).isEqualTo(2);
    }

    @Test
    void anApprovalOfTheOldDraftDoesNotApproveTheNextOne() {
        stages(
                "",
                "{name: draft, await: {timeout: 1d}}",
                "{name: w, after: [draft], await: {types: [ok]}}",
                "{name: a, after: [w], " + AGAIN + ", repeat: {with: o, from: draft, max: 9}}");
        note("a", _ -> output("again"));
        String id = send("go", "k");
        send("ok", "k");
        hadron.advance(Duration.ofHours(25));

        send("ok", "k");
        hadron.advance(DAY);

        assertThat(tasks).hasSize(1);
        assertThat(state(id)).isEqualTo("WAITING");
        assertThat(admin.describe("p").instances().unclaimed()).isOne();
    }

    @Test
    void theTimeoutCancelsAndHistoryTimeRemoves() {
        stages(
                "timeout: 2d, historyTime: 3d,",
                "{name: w, await: {types: [ok]}}",
                "{name: undo, onFailure: [w]}");
        note("undo", _ -> StageOutcome.done());
        String id = send("go", "k");

        hadron.advance(Duration.ofDays(3));
        assertThat(state(id)).isEqualTo("CANCELLED");
        hadron.advance(Duration.ofDays(3));
        assertThat(admin.instances("p", InstanceFilter.ALL)).isEmpty();
        assertThat(tasks.getFirst().cause().orElseThrow().reason()).contains("timeout");
    }

    @Test
    void aRateSpreadsTheStarts() {
        stages("", "{name: a, limit: {rate: 2}}");
        List<Instant> starts = new CopyOnWriteArrayList<>();
        note(
                "a",
                _ -> {
                    starts.add(hadron.now());
                    return StageOutcome.done();
                });
        for (int i = 0; i < 30; i++) {
            send("go", "k" + i);
        }

        hadron.advance(Duration.ofSeconds(5));

        assertThat(admin.overview("p").heldBack()).containsKey("a");
        hadron.advance(Duration.ofSeconds(12));
        assertThat(starts).hasSize(30);
        assertThat(Duration.between(starts.getFirst(), starts.getLast()))
                .isBetween(Duration.ofSeconds(14), Duration.ofSeconds(15));
    }

    @Test
    void aCallerShowsAParkedChildOrGrandchildUntilItIsRetried() {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: g}, spec: {input: letters, stages: [{name: x}, {name: w, after: [x], await: {timeout: 9d}}]}}");
        child("out", "", "{name: m, call: g}");
        stages("", "{name: a, call: c}");
        hadron.stage("g", "x")
                .handle(task -> {
                    tasks.add(task);
                    return tasks.size() == 1
                            ? StageOutcome.reject("declined")
                            : StageOutcome.done();
                });
        String id = send("go", "k");
        String child = childOf(id);
        String grandchild = tasks.getFirst().instance();

        assertThat(admin.instance("c", child).stages().getFirst().detail())
                .isEqualTo("its child default/g " + grandchild + " is parked");
        assertThat(admin.instance("p", id).stages().getFirst().detail())
                .isEqualTo("its child default/c " + child + " waits for a parked child");

        admin.retry("g", grandchild);

        assertThat(state(id)).isEqualTo("WAITING");
        assertThat(admin.instance("p", id).stages().getFirst().detail()).isEmpty();
    }
}
