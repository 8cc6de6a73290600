package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Time limits as branches, early and cancelling events, and unknown outcomes, on virtual time. */
class VirtualOutcomesTest extends LocalTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final List<StageTask> tasks = new CopyOnWriteArrayList<>();

    private void stages(String rules, String... stages) {
        // A settle that took a parked or waiting stage for a running one would overrun the test.
        hadron.patience(DAY);
        pipeline("triggers: [go], " + rules + " stages: " + List.of(stages));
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

    private static StageOutcome crash(StageTask task) {
        throw new IllegalStateException("no answer for " + task.idempotencyKey());
    }

    @Test
    void branchesOfATimeLimitMeetWithTheirData() {
        stages(
                "",
                "{name: pay, await: {types: [ok], timeout: 7d, onTimeout: continue}}",
                "{name: remind, dependencies: [pay.timeout], outputs: [{name: o}]}",
                "{name: close, uses: [pay.event, remind.o]}");
        work("remind", _ -> output("sent"));
        note("close", _ -> StageOutcome.done());
        List<String> ids = List.of(send("go", "prompt"), send("go", "late"));
        send("ok", "prompt");

        hadron.advance(Duration.ofDays(7));

        assertThat(ids).map(this::state).containsOnly("DONE");
        assertThat(tasks)
                .map(task -> task.optionalInput("pay.event").isPresent())
                .containsExactly(true, false);
        assertThat(tasks)
                .map(task -> task.optionalInput("remind.o").isPresent())
                .containsExactly(false, true);
        assertThat(Duration.between(hadron.now(), tasks.getLast().deadline()))
                .isCloseTo(tasks.getLast().timeout(), Duration.ofSeconds(1));
    }

    @Test
    void anEarlyEventIsKeptForItsTime() {
        stages("earlyEvents: 10m,", "{name: w, await: {types: [ok]}}");
        send("ok", "kept");
        send("ok", "expired");

        hadron.advance(Duration.ofMinutes(9));
        assertThat(state(send("go", "kept"))).isEqualTo("DONE");
        hadron.advance(Duration.ofMinutes(2));
        assertThat(state(send("go", "expired"))).isEqualTo("WAITING");
    }

    @Test
    void aCancellingEventFindsOutWhetherTheChargeHappened() {
        stages(
                "cancelOn: [stop],",
                "{name: charge, outputs: [{name: o}]}",
                "{name: ship, after: [charge]}",
                "{name: refund, onFailure: [ship], dependencies: [charge.o]}");
        note("charge", task -> task.cancelling() ? output("receipt") : crash(task));
        note("refund", _ -> StageOutcome.done());
        String id = send("go", "k");

        send("stop", "k");
        hadron.advance(DAY);

        assertThat(state(id)).isEqualTo("CANCELLED");
        assertThat(tasks).map(StageTask::stage).containsExactly("charge", "charge", "refund");
        assertThat(tasks.get(1).idempotencyKey()).isEqualTo(tasks.get(0).idempotencyKey());
    }

    @Test
    void anExtensionTellsARunningHandlerOfACancellation() {
        stages("", "{name: a}", "{name: undo, onFailure: [a]}");
        List<Boolean> seen = new CopyOnWriteArrayList<>();
        work(
                "a",
                task -> {
                    seen.add(task.cancelling());
                    admin.compensate("p", task.instance());
                    task.extend(DAY);
                    seen.add(task.cancelling());
                    return StageOutcome.done();
                });

        send("go", "k");

        assertThat(seen).containsExactly(false, true);
    }

    @Test
    void anUncertainCauseHasTheKeyOfItsItem() {
        stages(
                "",
                "{name: a, outputs: [{name: all, many: true}]}",
                "{name: b, each: a.all, retry: {maxAttempts: 1, onUnknown: fail}}",
                "{name: undo, onFailure: [b]}");
        Event item = Event.record(null, "v");
        work("a", _ -> StageOutcome.done().outputs("all", List.of(item, item)));
        note("b", task -> task.index() == 1 ? crash(task) : StageOutcome.done());
        note("undo", _ -> StageOutcome.done());

        send("go", "k");

        assertThat(tasks.getLast().causeUncertain()).isTrue();
        assertThat(tasks.getLast().causeIdempotencyKey())
                .isEqualTo(
                        tasks.stream()
                                .filter(task -> task.index() == 1)
                                .map(StageTask::idempotencyKey)
                                .findAny());
    }

    @Test
    void anUnknownOutcomeWaitsForItsResolution() {
        stages(
                "",
                "{name: ship, outputs: [{name: o, stream: out}]}",
                "{name: refund, onFailure: [ship]}");
        work("ship", VirtualOutcomesTest::crash);
        note("refund", _ -> StageOutcome.done());
        List<String> ids = List.of(send("go", "shipped"), send("go", "lost"));
        hadron.advance(DAY);
        assertThat(ids).map(this::state).containsOnly("PARKED");

        admin.resolve("p", ids.get(0), "ship", output("label"));
        admin.resolve("p", ids.get(1), "ship", StageOutcome.reject("never left"));

        assertThat(ids).map(this::state).containsExactly("DONE", "COMPENSATED");
        assertThat(values("out")).containsExactly("label");
        assertThat(tasks).map(StageTask::causeUncertain).containsExactly(false);
    }
}
