package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceOverview;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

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
        assertThat(admin.overview("p", id).rounds()).containsEntry("a", 5);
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

    @Test
    void theTimeoutCancelsAndHistoryTimeRemoves() {
        stages("timeout: 2d, historyTime: 3d,", "{name: w, await: {types: [ok]}}");
        String id = send("go", "k");

        hadron.advance(Duration.ofDays(3));
        assertThat(state(id)).isEqualTo("CANCELLED");
        hadron.advance(Duration.ofDays(3));
        assertThat(admin.instances("p", InstanceFilter.ALL)).isEmpty();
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
}
