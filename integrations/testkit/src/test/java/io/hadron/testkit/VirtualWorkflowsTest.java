package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No test here polls: a workflow is at rest when a call of the testkit returns. */
class VirtualWorkflowsTest extends LocalTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final String WAIT = "{name: w, await: {types: [ok], timeout: 2d}}";

    private final List<String> calls = new CopyOnWriteArrayList<>();

    /** A settle that took a wait for a running handler would overrun the test's time. */
    @BeforeEach
    void neverGiveUp() {
        hadron.patience(DAY);
    }

    private void stages(String... stages) {
        pipeline("triggers: [go], unique: key, maxParallel: 2, stages: " + List.of(stages));
    }

    private String send(String type, String key) {
        return "0/" + hadron.publish("in", Event.ofType(type, "{}").key(key)).offset();
    }

    private void note(String stage, Function<StageTask, String> text) {
        work(
                stage,
                task -> {
                    calls.add(text.apply(task));
                    return StageOutcome.done();
                });
    }

    @Test
    void sleepsAndLimitsEndInTheirOrderAndOnTime() {
        stages(
                "{name: nap, await: {timeout: 30d}}",
                "{name: remind, after: [nap]}",
                "{name: w, after: [remind], await: {types: [ok], timeout: 2d}}",
                "{name: expire, onFailure: [w]}");
        Instant start = hadron.now();
        for (String stage : List.of("remind", "expire")) {
            note(
                    stage,
                    _ ->
                            stage
                                    + " "
                                    + Duration.between(start, hadron.now())
                                            .truncatedTo(ChronoUnit.SECONDS));
        }
        String id = send("go", "k");

        hadron.advance(Duration.ofDays(3_650));

        assertThat(calls).containsExactly("remind PT720H", "expire PT768H");
        assertThat(state(id)).isEqualTo("COMPENSATED");
    }

    @Test
    void waitingTakesNoTurnsOfTheBroker() {
        LocalNode node = LocalNode.start();
        try (LocalHadron quiet = new LocalHadron(node)) {
            quiet.applyYaml("{kind: Stream, metadata: {name: in}}")
                    .applyYaml(
                            "{kind: Pipeline, metadata: {name: p}, spec: {input: in, triggers: [go], stages: ["
                                    + WAIT
                                    + "]}}");
            String id = "0/" + quiet.publish("in", Event.ofType("go", "{}").key("k")).offset();
            long before = node.shard().whenIdle(node.shard()::actions);

            quiet.advance(Duration.ofDays(2));

            assertThat(quiet.admin().pipelines().instance("p", id).state()).isEqualTo("PARKED");
            assertThat(node.shard().whenIdle(node.shard()::actions) - before).isLessThan(500);
        }
    }

    @Test
    void anEventEndsItsWaitBeyondMaxParallelUntilTheLastSecond() {
        stages(WAIT, "{name: a, dependencies: [w.event]}");
        note("a", task -> "approved " + task.input("w.event").keyText());
        List<String> ids = Stream.of("1", "2", "3").map(key -> send("go", key)).toList();
        send("go", "3");
        hadron.advance(Duration.ofDays(2).minusSeconds(1));

        send("ok", "3");

        assertThat(calls).containsExactly("approved 3");
        assertThat(admin.find("3").matches()).hasSize(1);
        assertThat(ids).map(this::state).containsExactly("WAITING", "WAITING", "DONE");
        hadron.advance(Duration.ofSeconds(1));
        assertThat(ids).map(this::state).containsExactly("PARKED", "PARKED", "DONE");
    }

    @Test
    void earlyAndDelayedEventsFollowTheClock() {
        stages(
                "{name: nap, await: {timeout: 1d}}",
                "{name: w, after: [nap], await: {types: [ok]}}");
        List<String> ids = List.of(send("go", "early"), send("go", "delayed"));
        send("ok", "early");
        hadron.publish(
                "in", Event.ofType("ok", "{}").key("delayed").deliverAfter(Duration.ofDays(2)));

        hadron.advance(DAY);
        assertThat(ids).map(this::state).containsExactly("DONE", "WAITING");
        hadron.advance(DAY);
        assertThat(ids).map(this::state).containsOnly("DONE");
    }

    @Test
    void aPauseExpiresNoWaitWhoseEventIsThere() {
        stages(WAIT);
        List<String> ids = List.of(send("go", "1"), send("go", "2"));
        admin.pause("p");
        send("ok", "1");
        hadron.advance(Duration.ofDays(365));

        admin.resume("p");

        assertThat(ids).map(this::state).containsExactly("DONE", "PARKED");
    }

    @Test
    void aJoinFollowsTheLongestListAndItsRetriedItem() {
        stages(
                "{name: a, outputs: [{name: all, many: true}, {name: rare, optional: true}]}",
                "{name: branch, dependencies: [a.rare]}",
                "{name: b, each: a.all, outputs: [{name: o, stream: out}]}",
                "{name: join, after: [branch], dependencies: [b.o]}");
        List<String> items = IntStream.range(0, 1_000).mapToObj(Integer::toString).toList();
        work(
                "a",
                _ ->
                        StageOutcome.done()
                                .outputs(
                                        "all",
                                        items.stream()
                                                .map(each -> Event.record(null, each))
                                                .toList()));
        work(
                "b",
                task ->
                        task.index() == 7 && task.attempt() == 1
                                ? StageOutcome.retryLater(DAY)
                                : output(String.valueOf(task.item().valueText())));
        note(
                "join",
                task -> task.inputList("b.o").stream().map(Message::valueText).toList().toString());

        send("go", "k");
        assertThat(values("out")).hasSize(999);
        assertThat(calls).isEmpty();

        hadron.advance(DAY);
        assertThat(calls).containsExactly(items.toString());
    }

    @Test
    void aCancelledWaitIsCompensatedOnce() {
        stages(
                "{name: a, outputs: [{name: o}]}",
                "{name: w, after: [a], await: {types: [ok], timeout: 2d}}",
                "{name: undo, onFailure: [w], dependencies: [a.o]}");
        work("a", _ -> output("receipt"));
        note(
                "undo",
                task ->
                        task.input("a.o").valueText()
                                + " "
                                + task.cause().orElseThrow().cancelled());
        String id = send("go", "k");

        admin.compensate("p", id);

        assertThat(state(id)).isEqualTo("CANCELLED");
        hadron.advance(Duration.ofDays(3));
        assertThat(calls).containsExactly("receipt true");
    }

    @Test
    void repairsUseTheLimitOfTheLatestRevision() {
        stages(WAIT);
        List<String> ids = List.of(send("go", "retried"), send("go", "rerun"));
        send("ok", "rerun");
        hadron.advance(Duration.ofDays(2));
        stages(WAIT.replace("2d", "5d"));

        admin.retryLatest("p", ids.get(0));
        admin.rerunLatest("p", ids.get(1), "w");

        hadron.advance(Duration.ofDays(4));
        assertThat(ids).map(this::state).containsOnly("WAITING");
        hadron.advance(DAY);
        assertThat(ids).map(this::state).containsOnly("PARKED");
    }
}
